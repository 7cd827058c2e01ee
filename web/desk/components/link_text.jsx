// An address to pass on, with its button. One that has a key is not written out, because the screen may be shared.

import { CopyButton } from './button.jsx';
import { useI18n } from './context.js';

/** @param {{name: string, url: string, children?: Children}} props `name` as for CopyButton */
export function LinkText({ name, url, children }) {
  const { t } = useI18n();
  return (
    <div class="row link-text" data-url={url}>
      <bdi class="small soft ellipsis">{url.includes('#') ? t('link_has_key') : url}</bdi>
      <CopyButton name={name} text={url} />
      {children}
    </div>
  );
}

/** Whether only this computer can open it. @param {string} url */
export const isLocalOnly = (url) => /^(localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname);
