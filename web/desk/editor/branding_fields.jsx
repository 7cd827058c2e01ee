// The workshop's logos and accent colour, with a preview in both themes.

import { accentPalette, applyAccent } from '../../shared/accent.js';
import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { createImage, setImage } from '../../shared/images.js';
import { createImageField, createImagePicker } from '../images/image_field.js';
import { accentOf } from './head_draft.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('../images/image_store.js').ImageStore} ImageStore */
/** @typedef {import('./head_draft.js').HeadDraft} HeadDraft */

const LOGOS_MAX = 4;
/** `--act` in tokens.css. */
const DEFAULT_ACCENT = '#0b5d66';

/**
 * @param {I18n} i18n
 * @param {HeadDraft} draft
 * @param {ImageStore | null} images null while the workshop does not exist, so that nothing can be uploaded
 * @param {() => void} onChange
 */
export function createBrandingFields(i18n, draft, images, onChange) {
  const logos = images && createLogoList({ i18n, images }, draft, changed);
  const parts = [
    ...(logos ? [logos] : []),
    createAccentField(i18n, draft, changed),
    createPreview(i18n, draft, images),
  ];

  function changed() {
    for (const part of parts) part.update();
    onChange();
  }

  for (const part of parts) part.update();
  return el(
    'div',
    { class: 'branding' },
    !logos && el('p', { class: 'small soft' }, i18n.t('logos_later')),
    ...parts.map(({ root }) => root),
  );
}

/** @param {import('../images/image_field.js').Context} context @param {HeadDraft} draft @param {() => void} changed */
function createLogoList(context, draft, changed) {
  const { i18n } = context;
  const list = el('ul', { class: 'logo-list' });
  /** @type {ReturnType<typeof createImageField>[]} by position */
  const fields = [];
  const picker = createImagePicker(context, {
    use: 'logo',
    name: 'logo',
    onImage(image) {
      draft.logos = [...draft.logos, { image, alt: '' }];
      changed();
    },
  });
  setText(picker.button, i18n.t('logo_choose'));

  // A logo inside the letterhead, as earlier releases and agenda files have it. It can only be removed.
  const inline_image = el('img', { class: 'image-thumbnail', alt: i18n.t('logo') });
  const remove_inline = el(
    'button',
    {
      type: 'button',
      class: 'button button-quiet',
      'data-act': 'letterhead-logo-remove',
      onclick() {
        draft.logo = '';
        changed();
        picker.button.focus();
      },
    },
    i18n.t('logo_remove'),
  );
  const inline = el(
    'div',
    { class: 'image-field' },
    inline_image,
    el('div', null, el('p', { class: 'small soft' }, i18n.t('logo_documents_only')), remove_inline),
  );

  /** @param {number} at */
  function createRow(at) {
    fields[at] = createImageField(context, {
      use: 'logo',
      name: `logo-${at + 1}`,
      onChange(logo) {
        draft.logos = draft.logos.map((old, index) => (index === at ? logo : old)).filter(({ image }) => image);
        changed();
        if (!logo.image) picker.button.focus();
      },
    });
    return el('li', null, fields[at].root);
  }

  return {
    root: el(
      'fieldset',
      { class: 'field plain logo-field' },
      el('legend', null, i18n.t('logos')),
      el('p', { class: 'small soft' }, i18n.t('logos_about')),
      inline,
      list,
      el('div', { class: 'row' }, picker.input, picker.button),
      picker.problem,
    ),
    update() {
      setAttr(inline_image, 'src', draft.logo || null);
      setShown(inline, !!draft.logo);
      keyed(list, [...draft.logos.keys()], String, createRow, (_, at) => fields[at].update(draft.logos[at]));
      setShown(picker.button, draft.logos.length < LOGOS_MAX);
    },
  };
}

/** @param {I18n} i18n @param {HeadDraft} draft @param {() => void} changed */
function createAccentField(i18n, draft, changed) {
  /** @param {string} accent */
  function set(accent) {
    draft.accent = accent;
    changed();
  }
  const picker = el('input', {
    type: 'color',
    class: 'accent-picker',
    'aria-label': i18n.t('accent'),
    oninput: () => set(picker.value),
  });
  const code = el('input', {
    class: 'input accent-code',
    dir: 'ltr',
    autocomplete: 'off',
    spellcheck: 'false',
    placeholder: DEFAULT_ACCENT,
    'aria-label': i18n.t('accent_code'),
    'data-field': 'accent',
    oninput: () => set(code.value),
  });
  const reset = el(
    'button',
    { type: 'button', class: 'button button-quiet', 'data-act': 'accent-reset', onclick: () => set('') },
    i18n.t('accent_reset'),
  );
  const adjusted = el('p', { class: 'small soft', role: 'status' });
  return {
    root: el(
      'fieldset',
      { class: 'field plain' },
      el('legend', null, i18n.t('accent')),
      el('div', { class: 'row' }, picker, code, reset),
      adjusted,
    ),
    update() {
      const accent = accentOf(draft.accent);
      picker.value = accent ?? DEFAULT_ACCENT;
      if (code.value !== draft.accent) code.value = draft.accent;
      const is_darkened = accent && accentPalette(accent, 'light')['--act'] !== accent;
      setText(adjusted, is_darkened ? i18n.t('accent_adjusted') : '');
    },
  };
}

/** @param {I18n} i18n @param {HeadDraft} draft @param {ImageStore | null} images */
function createPreview(i18n, draft, images) {
  const samples = /** @type {const} */ (['light', 'dark']).map((theme) => {
    const logos = el('div', { class: 'row' });
    const node = el(
      'div',
      { class: 'brand-preview', 'data-preview': theme },
      logos,
      el('b', null, i18n.t(`brand_${theme}`)),
      el('span', { class: 'brand-bar' }),
      el('span', { class: 'brand-button' }, i18n.t('brand_button')),
    );
    return { theme, logos, node };
  });
  return {
    root: el(
      'div',
      { class: 'brand-previews', role: 'img', 'aria-label': i18n.t('preview') },
      ...samples.map(({ node }) => node),
    ),
    update() {
      for (const { theme, logos, node } of samples) {
        applyAccent(node, accentOf(draft.accent), theme);
        setShown(logos, draft.logos.length > 0);
        keyed(
          logos,
          [...draft.logos.keys()],
          String,
          () => createImage(''),
          (img, at) => {
            const { image } = draft.logos[at];
            if (image && images) setImage(img, images.code, image, 'small', '');
          },
        );
      }
    },
  };
}
