// A page of a deck, full screen and letterboxed.

import { el, setAttr, setWords } from '../shared/dom.js';

/** @param {import('./stage.js').Wall} wall */
export function createDeckView({ i18n, images }) {
  const title = el('h1', { class: 'visually-hidden' });
  const root = el('article', { class: 'deck' }, title);
  return {
    root,
    /** @param {import('./scene.js').Scene} scene */
    update({ item }) {
      if (!item?.image) return;
      const { node } = images.get(item.image.full);
      setWords(title, i18n.pick(item.title));
      setAttr(node, 'class', 'deck-page');
      setAttr(node, 'alt', i18n.pick(item.image.alt ?? item.title).text);
      if (node.parentNode !== root) root.replaceChildren(title, node);
    },
  };
}
