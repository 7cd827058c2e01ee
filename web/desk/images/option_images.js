// The part of the vote form that gives each option an image.

import { el, keyed, setShown, setText } from '../../shared/dom.js';
import { imageDraft } from './image_draft.js';
import { createImageField } from './image_field.js';

/** @typedef {import('../../shared/wire.js').Option} Option */
/** @typedef {import('../editor/draft.js').Draft} Draft */

/**
 * A draft knows its images by their option's text. When one line is retyped, its image moves to the new text.
 * @param {Draft['images']} images
 * @param {string[]} before the options' texts
 * @param {string[]} after
 * @returns {Draft['images']}
 */
export function followRetyping(images, before, after) {
  const gone = before.filter((text) => !after.includes(text)),
    added = after.filter((text) => !before.includes(text));
  if (gone.length !== 1 || added.length !== 1 || !images.some(({ text }) => text === gone[0])) return images;
  return images
    .filter(({ text }) => text !== added[0])
    .map((entry) => (entry.text === gone[0] ? { ...entry, text: added[0] } : entry));
}

/**
 * @param {import('./image_field.js').Context} context
 * @param {Draft} draft
 * @param {() => void} onChange
 */
export function createOptionImages(context, draft, onChange) {
  const { i18n } = context;
  const pick = (/** @type {import('../../shared/wire.js').T | undefined} */ text) => i18n.pick(text).text;
  /** @type {Option[]} */
  let options = [];
  let is_first = true;
  /** @type {ReturnType<typeof createImageField>[]} by position */
  const fields = [];
  const list = el('ol', { class: 'option-images' });
  const root = el(
    'details',
    { class: 'rule-more', ontoggle: draw },
    el('summary', { 'data-act': 'option-images' }, i18n.t('option_images')),
    list,
  );

  /** @param {number} at */
  function createRow(at) {
    fields[at] = createImageField(context, {
      use: 'option',
      name: 'image',
      onChange(changed) {
        const text = pick(options[at].text);
        draft.images = [...draft.images.filter((entry) => entry.text !== text), { ...changed, text }];
        onChange();
      },
    });
    const name = el('bdi', { id: `option-image-${at}`, class: 'option-image-name' });
    return el('li', null, el('div', { role: 'group', 'aria-labelledby': name.id }, name, fields[at].root));
  }

  function draw() {
    keyed(list, root.open ? [...options.keys()] : [], String, createRow, (node, at) => {
      setText(/** @type {Element} */ (node.querySelector('bdi')), pick(options[at].text));
      fields[at].update(imageDraft(options[at].image, pick));
    });
  }

  return {
    root,
    /** @param {Option[]} now as they would be saved */
    update(now) {
      options = now;
      if (is_first) root.open = options.some(({ image }) => image);
      is_first = false;
      setShown(root, options.length > 0);
      draw();
    },
  };
}
