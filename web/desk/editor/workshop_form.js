// Title, groups, languages and settings of the workshop, at any time; what people have chosen already stays.

import { el, setAttr, setText } from '../../shared/dom.js';
import { createBegun } from './begun.js';
import { openDialog } from '../widgets/dialog.js';
import { createEditSession } from './edit_session.js';
import { agendaFields, changedFields, headDraft, headOf } from './head_draft.js';
import { createHeadFields, createTitleField } from './head_fields.js';
import { randomSuffix } from './ids.js';
import { createRevisionNotices } from './revision_notices.js';

/** @param {import('../state/context.js').Desk} desk */
export function openWorkshopForm(desk) {
  const { i18n } = desk,
    { workshop, room } = desk.state;
  if (!workshop) return;
  const first = headDraft(workshop, (text) => i18n.pick(text).text),
    suffix = randomSuffix();
  /** @param {import('./head_draft.js').HeadDraft} typed */
  const read = (typed) => headOf(typed, workshop, i18n.pick, suffix);
  const untouched = { ...agendaFields(workshop), ...read(first).what };
  const begun = createBegun(`workshop.${workshop.code}`, first);
  const { draft } = begun;
  const revisions = createRevisionNotices(i18n, (draft.same ??= {}), keep),
    title = createTitleField(draft, keep);
  const wrong = el('p', { class: 'wrong', role: 'alert' });
  const session = createEditSession(desk, {
    saved: () => agendaFields(desk.state.workshop),
    untouched,
    commands(merged, current) {
      const what = changedFields(merged, current);
      return Object.keys(what).length > 0 ? [{ do: 'agenda', what }] : [];
    },
    problem: wrong,
    retry: submit,
  });
  const isChosen = (/** @type {string} */ id) =>
    (room.groups ?? []).some((group) => group.id === id && group.voters > 0);
  const { dialog, close } = openDialog(i18n, {
    name: 'workshop',
    title: i18n.t('workshop_form'),
    foot: wrong,
    body: [
      session.root,
      el('div', { class: 'field' }, el('label', { for: title.id }, i18n.t('workshop_title')), title),
      createHeadFields(i18n, draft, isChosen, keep, desk.images),
      revisions.root,
    ],
    answers: [{ act: 'save', label: i18n.t('save'), tone: 'act', run: submit }],
  });
  revisions.update(read(draft).notices);
  title.focus();

  function keep() {
    begun.keep(draft);
    revisions.update(read(draft).notices);
  }

  function submit() {
    const { what, wrong: mistakes } = read(draft);
    for (const field of dialog.querySelectorAll('[data-field]'))
      setAttr(field, 'aria-invalid', field.getAttribute('data-field') === mistakes[0]?.at ? 'true' : null);
    setText(wrong, mistakes.length > 0 ? i18n.t(mistakes[0].key) : '');
    const at = /** @type {HTMLElement | null} */ (dialog.querySelector('[aria-invalid]'));
    at?.closest('details')?.setAttribute('open', '');
    at?.focus();
    if (mistakes.length === 0) send(what);
    return false;
  }

  /** @param {Record<string, unknown>} what */
  async function send(what) {
    if (!(await session.save({ ...agendaFields(workshop), ...what }))) return;
    begun.forget();
    close();
  }
}
