// The form that corrects and translates a vote's question and options, in every language of the workshop.

import { el, setShown, setText } from '../../shared/dom.js';
import { LANGS, LANGUAGES, direction } from '../../shared/i18n.js';
import { hasBallots } from '../state/ui.js';
import { openDialog } from '../widgets/dialog.js';
import { createEditSession } from './edit_session.js';
import { changesMeaning, withSafeIds } from './ids.js';
import { definitionOf } from './item_definition.js';
import { isEqual } from './merge_edit.js';

/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../../shared/wire.js').Lang} Lang */
/** @typedef {import('../../shared/wire.js').Option} Option */
/** @typedef {import('../../shared/wire.js').T} T */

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
  const untouched = typed();
  const session = createEditSession(desk, {
    saved: () => desk.state.items[item.id] && definitionOf(desk.state.items[item.id]),
    untouched,
    commands,
    problem: wrong,
    retry: submit,
  });
  const caution = el('p', { class: 'warning', role: 'status', hidden: true }, i18n.t('amend_meaning'));
  const { dialog, close } = openDialog(i18n, {
    name: 'amend',
    wide: true,
    title: i18n.t('amend_title'),
    foot: wrong,
    body: [
      session.root,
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
      caution,
    ],
    answers: [{ act: 'save', label: i18n.t('save'), tone: 'act', run: submit }],
  });

  dialog.addEventListener('input', () => {
    const is_changed = typed().options.some(({ text }, at) => changesMeaning(untouched.options[at].text, text));
    setShown(caution, is_changed && isLocked());
  });

  function typed() {
    const [question, ...options] = rows;
    return {
      title: textFrom(question.inputs),
      options: options.map(({ option, inputs }) => ({ id: option, text: textFrom(inputs) })),
    };
  }

  /** Whether the vote can only be amended, and not replaced. */
  function isLocked() {
    const now = desk.state.items[item.id] ?? item;
    return now.status === 'open' || hasBallots(desk.state, now);
  }

  /** @param {Record<string, any>} merged @param {Record<string, any>} [current] @returns {import('../state/acts.js').Act[]} */
  function commands(merged, current = untouched) {
    const now = desk.state.items[item.id];
    if (now && !isLocked()) {
      const what = withSafeIds(merged, now);
      if (!isEqual(what, merged)) return [{ do: 'replace', item: item.id, what }];
    }
    /** @param {Option} option */
    const isChanged = ({ id, text }) =>
      !isEqual(text, current.options.find((/** @type {Option} */ old) => old.id === id)?.text);
    return [
      ...(isEqual(merged.title, current.title) ? [] : [{ text: merged.title }]),
      ...merged.options.filter(isChanged).map((/** @type {Option} */ { id, text }) => ({ option: id, text })),
    ].map((change) => ({ do: 'amend', item: item.id, ...change }));
  }

  function submit() {
    const changed = rows.filter((row) => row.inputs.some(({ input }) => input.value !== input.defaultValue));
    const bare = changed.find((row) => row.inputs.every(({ input }) => input.value.trim() === ''));
    if (bare) {
      setText(wrong, i18n.t('wrong_title'));
      bare.inputs[0].input.focus();
    } else session.save(typed()).then((is_saved) => is_saved && close());
    return false;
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
