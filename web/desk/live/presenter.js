// What only the presenter sees of the current item: its images, the next slide, the speaker note, and a warning if an image is missing.

import { el, keyed, setShown, setText, setWords } from '../../shared/dom.js';
import { createImage, setImage } from '../../shared/images.js';
import { itemsInOrder } from '../../shared/store.js';
import { currentItem } from '../state/ui.js';

/** @typedef {import('../../shared/wire.js').Item} Item */

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createPresenter(desk) {
  const { i18n, images } = desk;
  const missing = el('p', { class: 'warning', role: 'status', 'data-part': 'image-missing' });
  const slides = el('div', { class: 'presenter-slides' });
  const options = el('ol', { class: 'presenter-options' });
  const note = el('p', { class: 'speaker-note', 'data-part': 'speaker-note' });
  const notes = el('div', { class: 'speaker-notes' }, el('h3', { class: 'side-title' }, i18n.t('speaker_note')), note);
  const root = el('div', { class: 'presenter' }, missing, slides, options, notes);

  /** @param {{place: string}} slide */
  const createSlide = ({ place }) =>
    el(
      'figure',
      { 'data-part': `slide-${place}` },
      el('figcaption', { class: 'side-title' }, i18n.t(`presenter_${place}`)),
      createImage('presenter-image'),
      el('p', { class: 'presenter-image presenter-title' }),
    );

  /** @param {Element} node @param {{item: Item}} slide */
  function drawSlide(node, { item }) {
    const [, image, title] = node.children,
      shown = images.isMissing(item) ? undefined : item.image;
    if (shown) setImage(image, images.code, shown, 'small', i18n.pick(shown.alt ?? item.title).text);
    else image.removeAttribute('src');
    setWords(title, i18n.pick(item.title));
    setShown(image, !!shown);
    setShown(title, !shown);
  }

  function update() {
    const item = currentItem(desk.state, desk.ui);
    if (!item) return setShown(root, false);
    const items = itemsInOrder(desk.state),
      next = items[items.indexOf(item) + 1];
    const shown = [
      ...(item.image ? [{ place: 'current', item }] : []),
      ...(next && (item.image || (item.kind !== 'vote' && next.image)) ? [{ place: 'next', item: next }] : []),
    ];
    keyed(slides, shown, ({ place }) => place, createSlide, drawSlide);
    setShown(slides, shown.length > 0);
    const is_missing = images.isMissing(item);
    // Once a vote is open, the results need the space.
    const illustrated =
      item.status === 'waiting' && !is_missing ? (item.options ?? []).filter(({ image }) => image) : [];
    keyed(
      options,
      illustrated,
      ({ id }) => id,
      () => el('li', null, createImage('image-thumbnail'), el('bdi', { class: 'small' })),
      (node, { text, image }) => {
        if (image) setImage(node.children[0], images.code, image, 'small', i18n.pick(image.alt).text);
        setWords(node.children[1], i18n.pick(text));
      },
    );
    setShown(options, illustrated.length > 0);
    setText(missing, i18n.t(item.deck ? 'image_missing_deck' : 'image_missing_item'));
    setShown(missing, is_missing);
    setWords(note, i18n.pick(item.speaker_note));
    setShown(notes, item.speaker_note !== undefined);
    return setShown(root, is_missing || shown.length + illustrated.length > 0 || item.speaker_note !== undefined);
  }

  return { root, update };
}
