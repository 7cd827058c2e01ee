// The dialog that corrects, translates or hides one answer. Its fields are filled once: later changes by others appear beside them.

import { el, setShown, setText } from '../../shared/dom.js';
import { LANGUAGES } from '../../shared/i18n.js';
import { setButtons } from '../widgets/button.js';
import { openDialog, whileSaving } from '../widgets/dialog.js';
import { LENGTH_MAX, changesOf, commandFor, conflicts } from './changes.js';
import { answerLabel, answerText, createChoiceField, createTextField, isText } from './fields.jsx';
import { projectAt } from './model.js';

/** @typedef {import('./changes.js').Changes} Changes */
/** @typedef {import('./model.js').Answer} Answer */

/** How long a second command waits for the version that the first one made. */
const VERSION_WAIT_MS = 5000;
const VERSION_POLL_MS = 25;

/**
 * @param {import('../state/context.js').Desk} desk @param {import('./model.js').Place} place @param {string} name of the answer
 * @param {string} title of the dialog
 * @returns {{update: () => void}} to be called when the state changes
 */
export function openEditor(desk, place, name, title) {
  const { i18n } = desk,
    item = desk.state.items[place.item];
  const project = () => projectAt(desk.state, place);
  const current = () => /** @type {Answer} */ (project().answers.find((answer) => answer.name === name));
  /** @param {string} value */
  const display = (value) => (value ? answerText(i18n, item, name, value) : i18n.t('plan_missing'));
  let opened = current(),
    seen = opened,
    is_asking = false,
    is_saving = false;

  const field = isText(name)
    ? createTextField(i18n, 'project-answer', answerLabel(i18n, name))
    : createChoiceField(i18n, item, name, desk.clock());
  const languages = desk.state.workshop?.languages ?? [];
  const translations = (isText(name) && languages.length > 1 ? languages : []).map((lang) => ({
    lang,
    ...createTextField(i18n, `project-${lang}`, LANGUAGES[lang]?.name ?? lang, lang),
  }));
  const translations_part = el(
    'details',
    { class: 'rule-more project-translations', open: Object.keys(opened.translations).length > 0 },
    el('summary', { 'data-act': 'project-translate' }, i18n.t('project_translations')),
    ...translations.map(({ root }) => root),
  );
  const hide = el('input', { type: 'checkbox', 'data-act': 'project-hide-answer' });
  const original_text = el('p', { class: 'project-text', dir: 'auto' });
  const original = el(
    'div',
    { class: 'project-original' },
    el('p', { class: 'small soft' }, i18n.t('project_original')),
    original_text,
    el(
      'button',
      { type: 'button', class: 'button', 'data-act': 'project-restore', onclick: restore },
      i18n.t('project_restore'),
    ),
  );
  const theirs = el('p', { class: 'project-text', dir: 'auto' }),
    choices = el('div', { class: 'row' });
  const conflict = el(
    'div',
    { class: 'warning', role: 'alert', 'data-part': 'conflict' },
    el('p', null, i18n.t('project_conflict')),
    theirs,
    choices,
  );
  const error = el('p', { class: 'wrong', role: 'alert' });
  const { dialog, close } = openDialog(i18n, {
    name: 'project',
    title,
    body: [
      field.root,
      conflict,
      error,
      original,
      translations.length > 0 && translations_part,
      !project().hidden && el('label', { class: 'check' }, hide, el('span', null, i18n.t('project_hide_answer'))),
    ],
    answers: [
      { act: 'cancel', label: i18n.t('cancel') },
      {
        act: 'project-save',
        label: i18n.t('save'),
        tone: 'act',
        run() {
          save();
          return false;
        },
      },
    ],
  });
  dialog.addEventListener('input', update);
  dialog.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || event.isComposing || !(event.target instanceof HTMLTextAreaElement)) return;
    event.preventDefault(); // an answer is one line
    save();
  });
  setButtons(choices, [
    { act: 'project-mine', label: i18n.t('project_mine'), run: keepMine },
    { act: 'project-theirs', label: i18n.t('project_theirs'), run: load },
  ]);
  load();

  /** Fills the fields with the answer as it is now. */
  function load() {
    opened = seen = current();
    is_asking = false;
    field.set(opened.text);
    for (const { lang, set } of translations) set(opened.translations[lang] ?? '');
    hide.checked = opened.hidden;
    update();
    field.input.focus();
  }

  function restore() {
    field.set(current().written);
    update();
    field.input.focus();
  }

  function keepMine() {
    seen = current();
    is_asking = false;
    save();
  }

  function update() {
    if (!dialog.open) return;
    const now = current(),
      translated = Object.keys(changes().translations ?? {}).map((lang) => now.translations[lang]);
    setText(original_text, display(now.written));
    setShown(original, !is_asking && now.written !== '' && now.written !== field.get());
    setText(theirs, [display(now.text), ...translated].filter(Boolean).join('\n'));
    setShown(conflict, is_asking);
  }

  function changes() {
    return changesOf(opened, {
      text: field.get(),
      translations: Object.fromEntries(translations.map(({ lang, get }) => [lang, get()])),
      hidden: hide.checked,
    });
  }

  async function save() {
    if (is_saving) return;
    const wanted = changes();
    if ([wanted.text ?? '', ...Object.values(wanted.translations ?? {})].some(({ length }) => length > LENGTH_MAX))
      return setText(error, i18n.t('project_too_long', { most: LENGTH_MAX }));
    setText(error, '');
    is_saving = true;
    const is_saved = Object.keys(wanted).length === 0 || (await whileSaving(error, send(wanted)));
    is_saving = false;
    if (is_saved && dialog.open) close();
    update();
    if (is_asking) conflict.scrollIntoView({ block: 'nearest' });
  }

  /** @param {Changes} wanted @returns {Promise<boolean>} whether all of it was saved */
  async function send(wanted) {
    is_asking = conflicts(seen, current(), wanted);
    if (is_asking) return false;
    const before = project(),
      { members, rest } = commandFor(before, seen, wanted);
    const reply = await desk.ask({
      do: 'project',
      item: place.item,
      round: place.round,
      option: place.project,
      ...members,
    });
    if (!reply.done) {
      const reason = reply.text ?? i18n.t('no_answer');
      if (!dialog.open) desk.notices.refuse(reason);
      else if (reply.reason === 'overtaken') is_asking = true;
      else setText(error, reason);
      return false;
    }
    if (!rest) return true;
    for (let waited = 0; project().base === before.base && waited < VERSION_WAIT_MS; waited += VERSION_POLL_MS)
      await new Promise((resolve) => setTimeout(resolve, VERSION_POLL_MS));
    const saved = { text: wanted.text ?? seen.text, hidden: wanted.hidden ?? opened.hidden };
    opened = { ...opened, ...saved };
    seen = { ...seen, ...saved };
    return send(rest);
  }

  return { update };
}
