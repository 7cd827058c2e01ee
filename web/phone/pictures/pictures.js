// Pictures of options and slides. A ballot only reserves their space (`data-image`, see paper.js), so it works without this module
// and without the images. A slide's image is fetched only when somebody asks for it.

import { el, setAttr, setShown, setText, svg } from '../../shared/dom.js';
import { createImage, setImage } from '../../shared/images.js';
import { decorateSlide } from './slide_picture.js';
import { openViewer } from './viewer.js';

export { words } from '#words/phone/pictures';

/** @typedef {import('../phone.js').Context} Context */
/** @typedef {import('../../shared/wire.js').Item} Item */

const MAGNIFIER = 'M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM15.5 15.5 21 21M7.500 10.500h6M10.500 7.500v6';

/** What is on the screen. @type {{main: HTMLElement, context: Context, item: Item|null}|null} */
let current = null;

const enlarge = el('button', {
  class: 'button button-quiet',
  type: 'button',
  'data-action': 'enlarge',
  onclick: () => showLarge(),
});

/** @param {string|null} [first] the option to scroll to */
function showLarge(first) {
  if (!current?.item) return;
  const { i18n, session } = current.context;
  const figures = (current.item.options ?? []).flatMap(({ id, text, image }) =>
    image ? [{ image, caption: i18n.pick(text), first: id === first }] : [],
  );
  openViewer(i18n, session.code, figures, enlarge);
}

/** The magnifier is no button, because it lies inside one. Keyboards and screen readers use the button below the ballot. */
const createThumbnail = () =>
  el(
    'span',
    { class: 'thumbnail' },
    createImage('', 'lazy'),
    svg('svg', { class: 'magnifier', viewBox: '-8 -8 40 40', 'aria-hidden': 'true' }, svg('path', { d: MAGNIFIER })),
  );

/** A tap on a magnifier enlarges the picture and does not choose the option. @param {MouseEvent} event */
function onTap(event) {
  const { clientX: x, clientY: y, target } = event,
    option = /** @type {Element} */ (target).closest('[data-option]'),
    box = option?.querySelector('.magnifier')?.getBoundingClientRect();
  if (!box || event.detail === 0 || x < box.left || x > box.right || y < box.top || y > box.bottom) return;
  event.preventDefault();
  event.stopPropagation();
  showLarge(option?.getAttribute('data-option'));
}

function drawThumbnails() {
  if (!current) return;
  const { main, context, item } = current,
    images = new Map(item?.options?.flatMap(({ id, image }) => (image ? [[id, image]] : [])));
  for (const place of main.querySelectorAll('[data-option] :is(.option-text, .bar-text, .row-text)')) {
    const image = images.get(place.closest('[data-option]')?.getAttribute('data-option') ?? ''),
      old = place.querySelector('.thumbnail');
    setAttr(place, 'data-image', !!image);
    // A reused row must not show the previous option's picture while the new one loads.
    const is_current = old?.getAttribute('data-hash') === image?.small;
    if (!is_current) old?.remove();
    if (!image) continue;
    const thumbnail = old && is_current ? old : place.appendChild(createThumbnail());
    setAttr(thumbnail, 'data-hash', image.small);
    setImage(thumbnail.children[0], context.session.code, image, 'small', context.i18n.pick(image.alt).text);
  }
  const list = main.querySelector('.paper, .preview, .figure');
  if (images.size === 0 || !list) return enlarge.remove();
  if (list.nextElementSibling !== enlarge) list.after(enlarge);
  setShown(enlarge, !list.hasAttribute('hidden'));
  setText(enlarge, context.i18n.t('pictures_enlarge'));
}

/** @type {import('../extras.js').Extra['decorate']} */
export function decorate(main, context, { item }) {
  if (!context.session.heard) return; // the page itself comes without the hashes
  if (!current) {
    // Ballots and charts also redraw their rows between two updates of the page.
    new MutationObserver(drawThumbnails).observe(main, {
      subtree: true,
      childList: true,
      attributeFilter: ['data-option'],
    });
    main.addEventListener('click', onTap, { capture: true });
  }
  current = { main, context, item };
  drawThumbnails();
  decorateSlide(main, context, item);
}
