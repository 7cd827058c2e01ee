// What belongs to the whole workshop, as fields: groups, languages, and behind "more" what few halls need. The list of workshops asks
// for them when one is made, and the desk changes them later.

import { el, setAttr, setShown } from '../../shared/dom.js';
import { LANGS, LANGUAGES } from '../../shared/i18n.js';
import { createBrandingFields } from './branding_fields.jsx';
import { createGroupRows } from './group_rows.jsx';
import { withFirst } from './head_draft.js';

/** @typedef {import('./head_draft.js').HeadDraft} HeadDraft */

/** The workshop's name. @param {HeadDraft} draft @param {() => void} onChange @param {string} [hint] */
export function createTitleField(draft, onChange, hint) {
  const title = el('input', {
    class: 'input',
    id: 'workshop-title',
    dir: 'auto',
    autocomplete: 'off',
    'data-field': 'title',
    value: draft.title,
    placeholder: hint,
    oninput: () => {
      draft.title = title.value;
      onChange();
    },
  });
  return title;
}

/**
 * @param {import('../../shared/i18n.js').I18n} i18n @param {HeadDraft} draft @param {(id: string) => boolean} isChosen a group that people are in
 * @param {() => void} onChange
 * @param {import('../images/image_store.js').ImageStore | null} [images] absent while the workshop does not exist
 */
export function createHeadFields(i18n, draft, isChosen, onChange, images = null) {
  const changed = () => {
    update();
    onChange();
  };
  const groups = createGroupRows(i18n, draft, isChosen, changed);
  const first = el(
    'select',
    {
      class: 'language',
      'data-field': 'first-language',
      onchange: () => {
        draft.languages = withFirst(first.value, draft.languages);
        draft.chosen = true;
        changed();
      },
    },
    ...LANGS.map((lang) => el('option', { value: lang, lang }, LANGUAGES[lang].name)),
  );
  const boxes = LANGS.map((lang) =>
    check(`language-${lang}`, LANGUAGES[lang].name, (on) => {
      const others = draft.languages.filter((other) => other !== lang);
      draft.languages = on ? [...others, lang] : others;
    }),
  );
  const digits = el(
    'select',
    {
      class: 'language',
      'data-field': 'digits',
      onchange: () => {
        draft.digits = digits.value;
        changed();
      },
    },
    ...['latn', 'arab'].map((value) => el('option', { value }, i18n.t(`digits_${value}`))),
  );
  const limit = el('input', {
    class: 'input input-number num',
    inputmode: 'numeric',
    autocomplete: 'off',
    size: 3,
    dir: 'ltr',
    'data-field': 'limit',
    value: draft.limit,
    oninput: () => {
      draft.limit = limit.value;
      changed();
    },
  });
  const weigh = check('weigh', i18n.t('groups_weigh'), (on) => {
    draft.weigh = on;
  });
  const required = check('required', i18n.t('groups_required'), (on) => {
    draft.required = on;
  });
  const root = el(
    'div',
    { class: 'head-fields' },
    el(
      'fieldset',
      { class: 'field' },
      el('legend', null, i18n.t('groups_field')),
      el('p', { class: 'small soft' }, i18n.t('groups_field_is')),
      groups.root,
    ),
    el(
      'fieldset',
      { class: 'field' },
      el('legend', null, i18n.t('languages_field')),
      el(
        'div',
        { class: 'row rule-row' },
        ...boxes,
        el('label', { class: 'number-field' }, el('span', null, i18n.t('language_first')), first),
      ),
    ),
    el(
      'details',
      { class: 'rule-more' },
      el('summary', { 'data-act': 'branding' }, i18n.t('letterhead')),
      createBrandingFields(i18n, draft, images, onChange),
      ...createLetterheadFields(i18n, draft, changed),
    ),
    el(
      'details',
      { class: 'rule-more' },
      el('summary', null, i18n.t('more_settings')),
      el(
        'div',
        { class: 'row rule-row' },
        weigh,
        required,
        el('label', { class: 'number-field' }, el('span', null, i18n.t('groups_limit')), limit),
        el('label', { class: 'number-field' }, el('span', null, i18n.t('digits_field')), digits),
      ),
    ),
  );

  /** @param {string} name @param {string} label @param {(on: boolean) => void} set */
  function check(name, label, set) {
    const input = el('input', {
      type: 'checkbox',
      'data-field': name,
      onchange: () => {
        set(input.checked);
        changed();
      },
    });
    return el('label', { class: 'check' }, input, el('span', null, label));
  }

  function update() {
    groups.update();
    const [wall] = draft.languages;
    first.value = wall;
    digits.value = draft.digits;
    for (const [index, lang] of LANGS.entries()) {
      const input = /** @type {HTMLInputElement} */ (boxes[index].firstElementChild);
      input.checked = draft.languages.includes(lang);
      setAttr(input, 'disabled', lang === wall); // the wall speaks it
    }
    for (const [box, on] of /** @type {const} */ ([
      [weigh, draft.weigh],
      [required, draft.required],
    ]))
      /** @type {HTMLInputElement} */ (box.firstElementChild).checked = on;
    for (const part of [weigh, required, limit.parentElement])
      setShown(
        /** @type {Element} */ (part),
        draft.groups.some(({ name }) => name.trim() !== ''),
      );
  }

  update();
  return root;
}

/**
 * What report and strategy have on their first page, and who signs them.
 * @param {import('../../shared/i18n.js').I18n} i18n @param {HeadDraft} draft @param {() => void} changed
 */
const createLetterheadFields = (i18n, draft, changed) =>
  /** @type {const} */ (['host', 'place', 'signs']).map((name) => {
    const field = el(name === 'signs' ? 'textarea' : 'input', {
      class: 'input',
      dir: 'auto',
      autocomplete: 'off',
      rows: name === 'signs' ? 3 : null,
      'data-field': name,
      oninput: () => {
        draft[name] = field.value;
        changed();
      },
    });
    field.value = draft[name] ?? '';
    return el('label', { class: 'field' }, el('span', null, i18n.t(`letterhead_${name}`)), field);
  });
