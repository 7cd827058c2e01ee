// Pictures at full size, over the page. It closes when the view behind it changes, so it never hides a vote that has opened.

import { el, setWords } from '../../shared/dom.js';
import { createImage, setImage } from '../../shared/images.js';

/**
 * @typedef {object} Figure
 * @property {import('../../shared/wire.js').Image} image
 * @property {import('../../shared/dom.js').Words} caption
 * @property {boolean} [first] the viewer opens scrolled to it
 */

/** @param {import('../../shared/i18n.js').I18n} i18n @param {string} code @param {Figure} figure */
function createFigure(i18n, code, { image, caption, first }) {
  const picture = createImage('', 'lazy'),
    name = el('bdi');
  setImage(picture, code, image, 'full', i18n.pick(image.alt).text);
  setWords(name, caption);
  return el(
    'figure',
    { 'data-first': first },
    el('figcaption', null, name),
    picture,
    el('p', { class: 'soft picture-missing' }, i18n.t('picture_missing')),
  );
}

/**
 * @param {import('../../shared/i18n.js').I18n} i18n
 * @param {string} code of the workshop
 * @param {Figure[]} figures
 * @param {HTMLElement} opener in the current view; gets the focus back
 */
export function openViewer(i18n, code, figures, opener) {
  const close = () => {
    dialog.remove();
    opener.focus({ preventScroll: true });
  };
  const button = el(
    'button',
    { class: 'button button-act', type: 'button', 'data-action': 'close-viewer', onclick: close },
    i18n.t('pictures_close'),
  );
  const label = i18n.t('pictures_title');
  const list = el(
    'div',
    { class: 'viewer-list', tabindex: 0, role: 'group', 'aria-label': label },
    ...figures.map((figure) => createFigure(i18n, code, figure)),
  );
  const dialog = el('dialog', { class: 'viewer', 'aria-label': label, onclose: close }, list, button);
  opener.closest('.view')?.append(dialog);
  // Safari before 15.4 has no modal dialogs; the style sheet covers the page there too.
  if (dialog.showModal) dialog.showModal();
  button.focus();
  list.querySelector('[data-first]')?.scrollIntoView();
}
