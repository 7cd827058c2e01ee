// The dialogs that start a survey or change its deadline, and that end it.

import { el } from '../../shared/dom.js';
import { openActionDialog } from '../start/action_dialog.jsx';
import { canReopen } from '../state/ui.js';
import { hasTooFewToClose } from '../state/warnings.js';
import { DAYS_MAX, deadlineOf, startSteps, surveyPhase, surveyQuestions } from './survey.js';

/** @typedef {import('../state/context.js').Desk} Desk */

const DAY_MS = 86_400_000;

/** As a datetime-local input has it. @param {number} ms */
const localTime = (ms) => new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** Throws a translated message on a refusal. @param {Desk} desk @param {import('../state/acts.js').Act} act */
async function perform(desk, act) {
  const { done, text } = await desk.ask(act);
  if (!done) throw new Error(text ?? desk.i18n.t('survey_interrupted'));
}

/** The questions that are open or can be opened: not those that are secret and closed, or whose results were shown. @param {Desk} desk */
export const openableQuestions = ({ state }) =>
  surveyQuestions(state).filter((item) => item.status !== 'closed' || (canReopen(item) && !item.revealed));

/** @param {Desk} desk */
export function openStartDialog(desk) {
  const { i18n } = desk;
  const current = deadlineOf(desk.state),
    is_running = surveyPhase(desk.state) === 'running';
  const input = el('input', {
    class: 'input',
    type: 'datetime-local',
    dir: 'ltr',
    min: localTime(desk.clock()),
    max: localTime(desk.clock() + DAYS_MAX * DAY_MS),
    value: current === null ? null : localTime(current),
    'data-field': 'deadline',
  });

  async function run() {
    const typed = input.value === '' ? null : new Date(input.value).getTime();
    const deadline = input.value === input.defaultValue ? current : typed;
    const secondsLeft = () => (deadline === null ? 0 : Math.max(1, Math.ceil((deadline - desk.clock()) / 1000)));
    const is_in_range = deadline === null || (deadline > desk.clock() && deadline <= desk.clock() + DAYS_MAX * DAY_MS);
    if (input.validity.badInput || !is_in_range) throw new Error(i18n.t('survey_wrong_deadline', { days: DAYS_MAX }));
    for (const { item, open, countdown } of startSteps(openableQuestions(desk), deadline)) {
      if (open) await perform(desk, { do: 'open', item });
      if (countdown) await perform(desk, { do: 'countdown', item, seconds: secondsLeft(), then: 'close' });
    }
  }

  openActionDialog(i18n, {
    name: 'survey-start',
    title: i18n.t(is_running ? 'survey_change_deadline' : 'survey_start'),
    body: [
      !is_running && el('p', null, i18n.t('survey_start_about')),
      el('label', { class: 'field' }, el('span', null, i18n.t('survey_deadline_field')), input),
      el('p', { class: 'small soft' }, i18n.t('survey_deadline_about', { days: DAYS_MAX })),
    ],
    actions: [{ act: 'survey-start-sure', label: i18n.t(is_running ? 'save' : 'survey_start'), tone: 'act', run }],
  });
}

/** @param {Desk} desk */
export function openEndDialog(desk) {
  const { i18n } = desk;
  const stillOpen = () => surveyQuestions(desk.state).filter(({ status }) => status === 'open');

  async function run() {
    for (const { id } of stillOpen())
      if (desk.state.items[id]?.status === 'open') await perform(desk, { do: 'close', item: id });
    desk.change({ selected: surveyQuestions(desk.state)[0]?.id ?? null, round: null });
  }

  openActionDialog(i18n, {
    name: 'survey-end',
    title: i18n.t('survey_end'),
    body: [
      el('p', null, i18n.t('survey_end_about')),
      ...stillOpen()
        .filter((item) => hasTooFewToClose(desk.state, item))
        .map(({ title }) => el('p', { class: 'warning' }, i18n.t('survey_too_few', { title: i18n.pick(title).text }))),
    ],
    actions: [{ act: 'survey-end-sure', label: i18n.t('survey_end'), tone: 'danger', run }],
  });
}
