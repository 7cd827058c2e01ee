// A slide's image on the phone. In the room it loads only on a tap, because phones that followed a deck would fill the
// venue's Wi-Fi. Online participants cannot see the projector, so theirs loads at once.

import { el, setShown, setText } from '../../shared/dom.js';
import { createImage, setImage } from '../../shared/images.js';
import { openViewer } from './viewer.js';

/** @typedef {import('../phone.js').Context} Context */
/** @typedef {import('../../shared/wire.js').Item} Item */

/** @type {{view: Element, hash: string|undefined, part: ReturnType<typeof createSlidePicture>|null}|null} */
let shown = null;

/** @param {Context} context @param {Item} item @param {import('../../shared/wire.js').Image} image */
function createSlidePicture({ i18n, session }, item, image) {
  const picture = createImage('slide-image'),
    problem = el('p', { class: 'soft', role: 'status' }),
    button = el('button', { class: 'button', type: 'button', 'data-action': 'show-slide', onclick: press });
  let status = /** @type {'idle'|'loading'|'loaded'|'failed'} */ ('idle');
  picture.onload = () => update('loaded');
  picture.onerror = () => update('failed');

  function press() {
    if (status === 'loaded') return openViewer(i18n, session.code, [{ image, caption: i18n.pick(item.title) }], button);
    picture.removeAttribute('src'); // or a second attempt would not fetch it again
    setImage(picture, session.code, image, 'small', i18n.pick(image.alt ?? item.title).text);
    update('loading');
  }

  function update(next = status) {
    status = next;
    const label = { idle: 'slide_show', loading: 'late', loaded: 'slide_enlarge', failed: 'try_again' }[status];
    setShown(picture, status === 'loading' || status === 'loaded');
    setText(problem, status === 'failed' ? i18n.t('picture_missing') : '');
    setText(button, i18n.t(label));
  }

  if (session.state.you?.remote) press();
  return { root: el('div', { class: 'stack slide-picture' }, picture, problem, button), update };
}

/** @param {HTMLElement} main @param {Context} context @param {Item|null} item */
export function decorateSlide(main, context, item) {
  const view = main.querySelector('[data-view="slide"]');
  if (!view || !item) return;
  if (shown?.view !== view || shown.hash !== item.image?.small) {
    shown?.part?.root.remove();
    shown = { view, hash: item.image?.small, part: item.image ? createSlidePicture(context, item, item.image) : null };
    if (shown.part) view.append(shown.part.root);
  }
  shown.part?.update();
}
