// Two smaller forms: a slide or an analysis, and the spelling of what is already there, in every language of the workshop.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { LANGS, LANGUAGES, direction } from '../../shared/i18n.js';
import { randomId } from '../../shared/random_id.js';
import { createBegun } from './begun.js';
import { openDialog } from '../widgets/dialog.js';
import { reworded } from './draft.js';
import { FIELDS } from '../widgets/preview.js';
import { currentItem, hasBallots } from '../state/ui.js';

/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../../shared/wire.js').Lang} Lang */
/** @typedef {import('../../shared/wire.js').Line} Line */
/** @typedef {import('../../shared/wire.js').T} T */

/** A slide or an analysis, new or to be changed. @param {Desk} desk @param {Item} [item] */
export function openSlideForm(desk, item) {
  const { i18n } = desk;
  const words = (/** @type {T | undefined} */ text) => i18n.pick(text).text;
  const id = item?.id ?? `slide-${randomId().slice(0, 8)}`;
  const begun = createBegun(['slide', desk.state.workshop?.code, item?.id].join('.'), {
    title: words(item?.title),
    note: words(item?.note),
    swot: item?.kind === 'swot',
    lines: Object.fromEntries(
      FIELDS.map((field) => [field, (item?.lines?.[field] ?? []).map((line) => words(line.text)).join('\n')]),
    ),
  });
  const { draft } = begun;
  const title = el('input', {
    class: 'input',
    id: 'slide-title',
    dir: 'auto',
    autocomplete: 'off',
    'data-field': 'title',
    placeholder: ' ',
    value: draft.title,
  });
  const note = el('textarea', {
    class: 'input',
    id: 'slide-note',
    dir: 'auto',
    rows: 4,
    placeholder: ' ',
    'data-field': 'note',
  });
  note.value = draft.note;
  const wrong = el('p', { class: 'wrong', role: 'alert' });
  const fields = FIELDS.map((field) => ({
    field,
    input: el('textarea', {
      class: 'input',
      id: `swot-${field}`,
      dir: 'auto',
      rows: 4,
      placeholder: ' ',
      'data-field': field,
    }),
  }));
  for (const { field, input } of fields) input.value = draft.lines[field];
  const board = el(
    'div',
    { class: 'board-form', hidden: !draft.swot },
    ...fields.map(({ field, input }) =>
      el('div', { class: 'field' }, el('label', { for: input.id }, i18n.t(field)), input),
    ),
  );
  const swot = el('input', {
    type: 'checkbox',
    checked: draft.swot,
    'data-act': 'toggle-swot',
    onchange: () => setShown(board, swot.checked),
  });
  const { dialog, close } = openDialog(i18n, {
    name: 'slide',
    wide: item?.kind !== 'slide',
    title: i18n.t(item ? 'edit_slide' : 'new_slide'),
    foot: wrong,
    body: [
      el('div', { class: 'field' }, el('label', { for: title.id }, i18n.t('slide_title')), title),
      el('div', { class: 'field' }, el('label', { for: note.id }, i18n.t('slide_note')), note),
      item ? null : el('label', { class: 'check' }, swot, el('span', null, i18n.t('kind_swot'))),
      board,
    ],
    answers: [{ act: 'save', label: i18n.t('save'), tone: 'act', run: submit }],
  });
  dialog.addEventListener('input', () =>
    begun.keep({
      title: title.value,
      note: note.value,
      swot: swot.checked,
      lines: { ...draft.lines, ...Object.fromEntries(fields.map(({ field, input }) => [field, input.value])) },
    }),
  );
  title.focus();

  function submit() {
    setAttr(title, 'aria-invalid', title.value.trim() === '' ? 'true' : null);
    if (title.value.trim() === '') {
      setText(wrong, i18n.t('wrong_title'));
      title.focus();
    } else send();
    return false;
  }

  async function send() {
    const what = {
      id,
      kind: swot.checked ? 'swot' : 'slide',
      title: reworded(item?.title, title.value, words),
      ...(note.value.trim() ? { note: reworded(item?.note, note.value, words) } : {}),
      ...(swot.checked
        ? {
            lines: Object.fromEntries(
              fields.map(({ field, input }) => [
                field,
                linesFrom(input.value, item?.lines?.[field] ?? [], field[0], words),
              ]),
            ),
          }
        : {}),
    };
    const before = currentItem(desk.state, desk.ui);
    const answer = await desk.ask(
      item ? { do: 'replace', item: id, what } : { do: 'add', what, ...(before ? { after: before.id } : {}) },
    );
    if (!answer.done) return setText(wrong, answer.text ?? i18n.t('no_answer'));
    begun.forget();
    close();
    desk.change({ selected: id, round: null });
  }
}

/** @param {string} text @param {Line[]} old @param {string} letter @param {(text: T) => string} words @returns {Line[]} */
function linesFrom(text, old, letter, words) {
  const texts = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  const found = texts.map((line) => old.find((each) => words(each.text) === line));
  const taken = new Set(found.map((line) => line?.id));
  let next = 0;
  return texts.map((line, index) => {
    const same = found[index];
    if (same && found.indexOf(same) === index) return same;
    do next += 1;
    while (taken.has(`${letter}${next}`));
    return { id: `${letter}${next}`, text: line };
  });
}

/** Spelling and languages of title and options; each changed text is an act of its own, and is logged. @param {Desk} desk @param {Item} item */
export function openAmendForm(desk, item) {
  const { i18n } = desk;
  const langs = languagesOf(desk, item);
  const wrong = el('p', { class: 'wrong', role: 'alert' });
  const rows = [
    { option: /** @type {string | undefined} */ (undefined), name: i18n.t('question'), text: item.title },
    ...(item.options ?? []).map((option, index) => ({
      option: /** @type {string | undefined} */ (option.id),
      name: i18n.number(index + 1),
      text: option.text,
    })),
  ].map((row) => ({
    ...row,
    inputs: langs.map((lang) => ({ lang, input: field(row.text, lang, row.name, row.option) })),
  }));
  const { close } = openDialog(i18n, {
    name: 'amend',
    wide: true,
    title: i18n.t('amend_title'),
    foot: wrong,
    body: [
      el('p', { class: 'soft' }, i18n.t(hasBallots(desk.state, item) ? 'amend_locked' : 'amend_free')),
      el(
        'table',
        { class: 'amend', 'data-languages': langs.length },
        el(
          'thead',
          null,
          el(
            'tr',
            null,
            el('td'),
            ...langs.map((lang) =>
              el('th', { scope: 'col', lang: lang || null }, lang ? LANGUAGES[lang].name : i18n.t('any_language')),
            ),
          ),
        ),
        el(
          'tbody',
          null,
          ...rows.map((row) =>
            el(
              'tr',
              null,
              el('th', { scope: 'row', class: 'num' }, row.name),
              ...row.inputs.map(({ input }) => el('td', null, input)),
            ),
          ),
        ),
      ),
    ],
    answers: [{ act: 'save', label: i18n.t('save'), tone: 'act', run: submit }],
  });

  function submit() {
    const changed = rows.filter((row) => row.inputs.some(({ input }) => input.value !== input.defaultValue));
    const bare = changed.find((row) => row.inputs.every(({ input }) => input.value.trim() === ''));
    if (bare) {
      setText(wrong, i18n.t('wrong_title'));
      bare.inputs[0].input.focus();
    } else send(changed);
    return false;
  }

  /** @param {typeof rows} changed */
  async function send(changed) {
    for (const row of changed) {
      const answer = await desk.ask({
        do: 'amend',
        item: item.id,
        ...(row.option === undefined ? {} : { option: row.option }),
        text: textFrom(row.inputs),
      });
      if (!answer.done) return setText(wrong, answer.text ?? i18n.t('no_answer'));
      for (const { input } of row.inputs) input.defaultValue = input.value;
    }
    close();
  }

  /** @param {T} text @param {Lang | ''} lang @param {string} name @param {string | undefined} option */
  function field(text, lang, name, option) {
    const value =
      typeof text === 'string' ? (lang === '' || lang === langs[0] ? text : '') : lang === '' ? '' : (text[lang] ?? '');
    return el('input', {
      class: 'input',
      value,
      dir: lang ? direction(lang) : 'auto',
      lang: lang || null,
      autocomplete: 'off',
      'aria-label': `${name} · ${lang ? LANGUAGES[lang].name : i18n.t('any_language')}`,
      'data-option': option ?? null,
      'data-lang': lang || null,
    });
  }
}

/** One nameless language where nothing has been translated yet, else those of the workshop. @param {Desk} desk @param {Item} item @returns {readonly (Lang | '')[]} */
function languagesOf(desk, item) {
  const texts = [item.title, ...(item.options ?? []).map((option) => option.text)];
  return texts.every((text) => typeof text === 'string') ? [''] : (desk.state.workshop?.languages ?? LANGS);
}

/** @param {{lang: Lang | '', input: HTMLInputElement}[]} inputs @returns {T} */
function textFrom(inputs) {
  if (inputs.length === 1 && inputs[0].lang === '') return inputs[0].input.value.trim();
  return Object.fromEntries(
    inputs.filter(({ input }) => input.value.trim() !== '').map(({ lang, input }) => [lang, input.value.trim()]),
  );
}
