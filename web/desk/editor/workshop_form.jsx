// Title, groups, languages and settings of the workshop, at any time; what people have chosen already stays.

import { el, setAttr, setText } from '../../shared/dom.js';
import { createBegun } from './begun.js';
import { openDialog } from '../widgets/dialog.js';
import { QUESTIONS_MAX, isSurvey, surveyQuestions, unfitForSurvey } from '../survey/survey.js';
import { createEditSession } from './edit_session.js';
import { agendaFields, changedFields, headDraft, headOf } from './head_draft.js';
import { createHeadFields, createTitleField } from './head_fields.jsx';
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
      // Left out, the setting keeps its value. Naming it would raise the log's version for nothing.
      if (what.settings && what.settings.self_paced === current.settings.self_paced) delete what.settings.self_paced;
      return Object.keys(what).length > 0 ? [{ do: 'agenda', what }] : [];
    },
    problem: wrong,
    retry: submit,
  });
  const isChosen = (/** @type {string} */ id) =>
    (room.groups ?? []).some((group) => group.id === id && group.voters > 0);
  const has_begun = room.voters > 0 || surveyQuestions(desk.state).some(({ settled }) => settled);
  const survey = el('input', {
    type: 'checkbox',
    checked: draft.self_paced,
    disabled: has_begun,
    'data-field': 'self-paced',
    onchange() {
      draft.self_paced = survey.checked;
      keep();
    },
  });
  if (has_begun) survey.checked = draft.self_paced = isSurvey(desk.state);
  const { dialog, close } = openDialog(i18n, {
    name: 'workshop',
    title: i18n.t('workshop_form'),
    foot: wrong,
    body: [
      session.root,
      el('div', { class: 'field' }, el('label', { for: title.id }, i18n.t('workshop_title')), title),
      createHeadFields(i18n, draft, isChosen, keep, desk.images),
      el(
        'div',
        null,
        el('label', { class: 'check' }, survey, el('span', null, i18n.t('survey_setting'))),
        el('p', { class: 'small soft' }, i18n.t('survey_setting_about')),
      ),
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
    const unfit = draft.self_paced && mistakes.length === 0 && unfitForSurvey(desk.state);
    if (unfit) setText(wrong, i18n.t('survey_unfit', { title: i18n.pick(unfit.title).text, most: QUESTIONS_MAX }));
    else if (mistakes.length === 0) send(what);
    return false;
  }

  /** @param {Record<string, unknown>} what */
  async function send(what) {
    if (!(await session.save({ ...agendaFields(workshop), ...what }))) return;
    begun.forget();
    close();
  }
}
