// What a vote may say beside its question and its list: a note, and of each option a second line and which lines of an analysis it answers.
// Few votes need it, so it is folded away, and shows one option at a time.

import { el, keyed, setShown, setText } from '../../shared/dom.js';
import { FIELDS } from '../widgets/preview.js';
import { createSpeakerNoteField } from './speaker_note_field.js';

/** @typedef {import('../../shared/wire.js').Option} Option */

/** @param {import('../../shared/i18n.js').I18n} i18n @param {import('./draft.js').Draft} draft @param {import('../../shared/wire.js').Item[]} items of the agenda @param {() => void} onChange */
export function createAboutFields(i18n, draft, items, onChange) {
  let options = /** @type {Option[]} */ ([]);
  const chosen = () => options.find(({ id }) => id === which.value);
  const note = el('textarea', {
    class: 'input',
    dir: 'auto',
    rows: 2,
    'data-field': 'note',
    oninput: () => {
      draft.note = note.value;
      onChange();
    },
  });
  note.value = draft.note;
  const which = el('select', { class: 'input', 'data-field': 'about', onchange: onChange });
  const detail = el('input', {
    class: 'input',
    dir: 'auto',
    autocomplete: 'off',
    'data-field': 'detail',
    oninput: () => say({ detail: detail.value }),
  });
  const lines = items.flatMap((item) =>
    FIELDS.flatMap((quarter) =>
      (item.lines?.[quarter] ?? []).map(({ id, text }) => {
        const box = el('input', { type: 'checkbox', 'data-answers': id, onchange: () => answer(id, box.checked) });
        const words = el('span', null, `${i18n.t(quarter)} · `, el('bdi', null, i18n.pick(text).text));
        return { id, box, label: el('label', { class: 'check' }, box, words) };
      }),
    ),
  );
  const of_option = el(
    'div',
    { class: 'stack' },
    field('about_which', which),
    field('about_detail', detail),
    el(
      'div',
      { class: 'field', role: 'group', 'aria-label': i18n.t('about_answers'), hidden: lines.length === 0 },
      el('span', null, i18n.t('about_answers')),
      ...lines.map(({ label }) => label),
    ),
  );

  /** @param {string} key @param {HTMLElement} input */
  function field(key, input) {
    return el('label', { class: 'field' }, el('span', null, i18n.t(key)), input);
  }

  /** @param {string} line @param {boolean} does */
  function answer(line, does) {
    const others = (chosen()?.answers ?? []).filter((id) => id !== line);
    say({ answers: does ? [...others, line] : others });
  }

  /** @param {{detail?: string, answers?: string[]}} what */
  function say(what) {
    const { text } = i18n.pick(chosen()?.text),
      before = draft.about.find((each) => each.text === text);
    draft.about = [...draft.about.filter((each) => each !== before), { ...before, text, ...what }];
    onChange();
  }

  return {
    root: el(
      'details',
      { class: 'rule-more' },
      el('summary', { 'data-act': 'about' }, i18n.t('about_vote')),
      el(
        'div',
        { class: 'stack' },
        field('about_note', note),
        of_option,
        createSpeakerNoteField(i18n, draft, onChange),
      ),
    ),
    /** @param {Option[]} now as they would be saved */
    update(now) {
      options = now;
      setShown(of_option, options.length > 0);
      keyed(
        which,
        options,
        ({ id }) => id,
        ({ id }) => el('option', { value: id }),
        (node, { text }) => setText(node, i18n.pick(text).text),
      );
      const said = i18n.pick(chosen()?.detail).text;
      if (detail.value.trim() !== said) detail.value = said; // a space that was just typed stays
      for (const { id, box } of lines) box.checked = chosen()?.answers?.includes(id) ?? false;
    },
  };
}
