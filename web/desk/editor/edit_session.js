// Saves an edit form: merges it with what other consoles changed since it was opened, and asks where the changes conflict.

import { el, setShown, setText } from '../../shared/dom.js';
import { whileSaving } from '../widgets/dialog.js';
import { isEqual, mergeEdit } from './merge_edit.js';

/** @typedef {import('./merge_edit.js').Conflict} Conflict */
/** @typedef {import('./merge_edit.js').Side} Side */
/** @typedef {import('../state/acts.js').Act} Act */

/** The label of each top-level field. @type {Record<string, string>} */
const LABELS = {
  title: 'conflict_title',
  note: 'about_note',
  options: 'conflict_options',
  lines: 'kind_swot',
  method: 'carry_kind',
  secrecy: 'secrecy',
  results: 'display_title',
  batch: 'display_title',
  chart: 'chart_type',
  seconds: 'act_countdown',
  then: 'act_countdown',
  groups: 'groups_field',
  languages: 'languages_field',
  letterhead: 'letterhead',
  branding: 'letterhead',
  image: 'image',
  speaker_note: 'speaker_note',
  questions: 'qa_title',
};

/** The field, and the other console's value where it is readable. @param {import('../../shared/i18n.js').I18n} i18n @param {Conflict} conflict */
function describe(i18n, { path, theirs }) {
  const [field] = path,
    label = i18n.t(LABELS[field] ?? 'conflict_settings');
  const is_text =
    ['title', 'note', 'speaker_note', 'options', 'lines', 'groups', 'letterhead'].includes(field) && path[1] !== 'logo';
  let value = '';
  if (theirs === undefined) value = i18n.t('conflict_removed');
  else if (typeof theirs === 'number') value = i18n.number(theirs);
  else if (field === 'method') value = i18n.t(`kind_${theirs.method}`, {}, theirs.method);
  else if (field === 'secrecy') value = i18n.t(`secrecy_${theirs}`);
  else if (is_text) value = i18n.pick(theirs.text ?? theirs.name ?? theirs).text;
  return el('li', null, el('b', null, label), value && ' · ', el('bdi', null, value));
}

/**
 * @param {import('../state/context.js').Desk} desk
 * @param {object} form
 * @param {() => any} form.saved the value as it is saved now; undefined if it is not on the agenda
 * @param {any} form.untouched what the form would save without any change
 * @param {(value: any, current: any) => Act[]} form.commands what saves the merged value
 * @param {HTMLElement} form.problem where a refusal is shown
 * @param {() => void} form.retry submits the form again, after a conflict was answered
 */
export function createEditSession(desk, { saved, untouched, commands, problem, retry }) {
  const { i18n } = desk,
    opened = saved();
  /** @type {Conflict[]} */
  let asked = [];
  let answer = /** @type {Side | undefined} */ (undefined),
    is_saving = false;
  const list = el('ul', { class: 'edit-list' });
  /** @param {Side} side */
  const button = (side) =>
    el(
      'button',
      {
        type: 'button',
        class: 'button',
        'data-act': `conflict-${side}`,
        onclick() {
          answer = side;
          retry();
          answer = undefined;
        },
      },
      i18n.t(`project_${side}`),
    );
  const root = el(
    'div',
    { class: 'warning', role: 'alert', tabindex: -1, 'data-part': 'conflict', hidden: true },
    el('p', null, i18n.t('conflict_text')),
    list,
    el('p', { class: 'small' }, i18n.t('conflict_rest')),
    el('div', { class: 'row' }, button('mine'), button('theirs')),
  );

  /** Stops at the first refusal. @param {Act[]} acts */
  async function send(acts) {
    for (const act of acts) {
      const reply = await desk.ask(act);
      setText(problem, reply.done ? '' : (reply.text ?? i18n.t('no_answer')));
      if (!reply.done) return false;
    }
    return true;
  }

  return {
    root,
    /** @param {any} edited @returns {Promise<boolean>} whether it was saved */
    async save(edited) {
      if (is_saving) return false;
      // Without a connection, the console does not know what the others have changed.
      if (opened !== undefined && desk.ui.link.phase !== 'open') {
        setText(problem, i18n.t('no_answer'));
        return false;
      }
      const current = saved();
      const { value, conflicts } =
        opened === undefined || current === undefined
          ? { value: edited, conflicts: [] }
          : mergeEdit({ opened, untouched, edited, current }, answer);
      // An answer holds only for the conflicts that were shown.
      const asks = conflicts.length > 0 && !(answer && isEqual(conflicts, asked));
      asked = conflicts;
      setShown(root, asks);
      if (asks) {
        list.replaceChildren(...conflicts.map((conflict) => describe(i18n, conflict)));
        root.focus();
        return false;
      }
      is_saving = true;
      const is_saved = await whileSaving(root, send(commands(value, current)));
      is_saving = false;
      return is_saved;
    },
  };
}
