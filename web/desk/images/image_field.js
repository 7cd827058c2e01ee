// Form controls for images: a button that uploads a file, and a field with the image, its alternative text and a remove button.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { createImage, setImage } from '../../shared/images.js';
import { whileSaving } from '../widgets/dialog.js';
import { FILE_MB_MAX, decodeFile, encodeImage } from './encode.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('../../shared/wire.js').Image} Image */
/** @typedef {import('./image_draft.js').ImageDraft} ImageDraft */
/** @typedef {{i18n: I18n, images: import('./image_store.js').ImageStore}} Context */

/** Rejects with a translated message. @param {Context} context @param {File} file @param {import('./encode.js').Use} use */
async function uploadFile({ i18n, images }, file, use) {
  if (file.size > FILE_MB_MAX * 2 ** 20) throw new Error(i18n.t('image_file_too_big', { most: FILE_MB_MAX }));
  const encoded = await decodeFile(file)
    .then((image) => encodeImage(image, use))
    .catch(() => {
      throw new Error(i18n.t('wrong_logo'));
    });
  return images.upload(encoded);
}

/**
 * The file is uploaded at once, so that a draft only has to keep its hashes. The dialog is blocked meanwhile.
 * @param {Context} context
 * @param {{use: import('./encode.js').Use, name: string, onImage: (image: Image) => void}} field `name` is the input's `data-field`
 */
export function createImagePicker(context, { use, name, onImage }) {
  const problem = el('p', { class: 'wrong', role: 'alert' });
  const input = el('input', {
    type: 'file',
    accept: 'image/*',
    hidden: true,
    'data-field': name,
    async onchange() {
      const file = input.files?.[0];
      if (file) await take(file);
      input.value = ''; // so that the same file can be chosen again
    },
  });
  const button = el('button', {
    type: 'button',
    class: 'button',
    'data-act': `${name}-choose`,
    onclick: () => input.click(),
  });

  /** @param {File} file */
  async function take(file) {
    setText(problem, '');
    setAttr(button, 'aria-busy', 'true');
    try {
      onImage(await whileSaving(button, uploadFile(context, file, use)));
    } catch (error) {
      setText(problem, /** @type {Error} */ (error).message);
    }
    setAttr(button, 'aria-busy', null);
  }

  return { input, button, problem };
}

/**
 * @param {Context} context
 * @param {object} field
 * @param {import('./encode.js').Use} field.use
 * @param {string} field.name for `data-field` and `data-act`
 * @param {boolean} [field.required] the image can be replaced but not removed
 * @param {(draft: ImageDraft) => void} field.onChange
 */
export function createImageField(context, { use, name, required = false, onChange }) {
  const { i18n, images } = context;
  /** @type {ImageDraft} */
  let shown = { image: null, alt: '' };
  const picker = createImagePicker(context, {
    use,
    name,
    onImage(image) {
      thumbnail.removeAttribute('src'); // a missing image that was uploaded again has the same URL
      onChange({ ...shown, image });
    },
  });
  const thumbnail = createImage('image-thumbnail');
  const missing = el('p', { class: 'wrong image-missing' }, i18n.t('image_missing'));
  const alt = el('input', {
    class: 'input',
    dir: 'auto',
    autocomplete: 'off',
    maxlength: 500,
    placeholder: ' ',
    'data-field': `${name}-alt`,
    oninput: () => onChange({ ...shown, alt: alt.value }),
  });
  const alt_field = el(
    'label',
    { class: 'field small' },
    el('span', null, i18n.t(use === 'logo' ? 'logo_alt' : 'image_alt')),
    alt,
  );
  const remove = el(
    'button',
    {
      type: 'button',
      class: 'button button-quiet',
      'data-act': `${name}-remove`,
      onclick() {
        picker.button.focus();
        onChange({ image: null, alt: '' });
      },
    },
    i18n.t('image_remove'),
  );
  const controls = el('div', { class: 'row' }, picker.input, picker.button, remove);
  return {
    root: el(
      'div',
      { class: 'image-field' },
      thumbnail,
      el('div', { class: 'image-controls' }, missing, alt_field, controls, picker.problem),
    ),
    /** @param {ImageDraft} draft */
    update(draft) {
      shown = draft;
      const { image } = draft;
      if (image) setImage(thumbnail, images.code, image, 'small', '');
      for (const part of [thumbnail, alt_field]) setShown(part, image !== null);
      setShown(remove, image !== null && !required);
      setText(picker.button, i18n.t(image ? 'image_replace' : 'image_choose'));
      setAttr(picker.button, 'class', image ? 'button button-quiet' : 'button');
      if (alt.value.trim() !== draft.alt.trim()) alt.value = draft.alt;
    },
  };
}
