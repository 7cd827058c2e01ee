// An address to pass on, with its button. Its key is not written out, because the screen may be shared.

import { CopyButton } from './button.jsx';

/** @param {{name: string, url: string, children?: Children}} props `name` as for CopyButton */
export const LinkText = ({ name, url, children }) => (
  <div class="row link-text" data-url={url}>
    <bdi class="small soft ellipsis" dir="ltr">
      {url.split('#')[0]}
    </bdi>
    <CopyButton name={name} text={url} />
    {children}
  </div>
);

/** Whether only this computer can open it. @param {string} url */
export const isLocalOnly = (url) => /^(localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname);
