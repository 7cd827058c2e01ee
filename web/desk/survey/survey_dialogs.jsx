// The dialogs that start a survey or change its deadline, and that end it.

import { useRef, useState } from 'preact/hooks';
import { openVotes } from '../../shared/store.js';
import { useDesk } from '../components/context.js';
import { ConfirmDialog } from '../components/dialog.jsx';
import { Field } from '../components/fields.jsx';
import { Note } from '../components/text.jsx';
import { askOrThrow } from '../state/ask.js';
import { canReopen } from '../state/ui.js';
import { hasTooFewToClose } from '../state/warnings.js';
import { DAYS_MAX, deadlineOf, startSteps, surveyPhase, surveyQuestions } from './survey.js';

const LONGEST_MS = DAYS_MAX * 86_400_000;

/** As a datetime-local input has it. @param {number} ms */
const localTime = (ms) => new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** The questions that are open or can be opened: not those that are final, or whose results were shown. @param {Desk} desk */
export const openableQuestions = ({ state }) =>
  surveyQuestions(state).filter((item) => item.status !== 'closed' || (canReopen(item) && !item.revealed));

export function StartDialog() {
  const desk = useDesk(),
    { t, clock } = desk;
  const [{ current, is_running, now }] = useState({
    current: deadlineOf(desk.state),
    is_running: surveyPhase(desk.state) === 'running',
    now: clock(),
  });
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  async function run() {
    const { value, defaultValue, validity } = /** @type {HTMLInputElement} */ (input.current);
    const deadline = value === defaultValue ? current : value === '' ? null : new Date(value).getTime();
    if (validity.badInput || (deadline !== null && !(deadline > clock() && deadline <= clock() + LONGEST_MS)))
      throw new Error(t('survey_wrong_deadline', { days: DAYS_MAX }));
    for (const { item, open, countdown } of startSteps(openableQuestions(desk), deadline)) {
      if (open) await askOrThrow(desk, { do: 'open', item }, 'survey_interrupted');
      const seconds = deadline === null ? 0 : Math.max(1, Math.ceil((deadline - clock()) / 1000));
      if (countdown) await askOrThrow(desk, { do: 'countdown', item, seconds, then: 'close' }, 'survey_interrupted');
    }
  }
  return (
    <ConfirmDialog
      name="survey-start"
      title={t(is_running ? 'survey_change_deadline' : 'survey_start')}
      label={t(is_running ? 'save' : 'survey_start')}
      run={run}
      submits
    >
      {!is_running && <p>{t('survey_start_about')}</p>}
      <Field name="deadline" label={t('survey_deadline_field')} hint={t('survey_deadline_about', { days: DAYS_MAX })}>
        {(own) => (
          <input
            {...own}
            ref={input}
            type="datetime-local"
            dir="ltr"
            autofocus
            min={localTime(now)}
            max={localTime(now + LONGEST_MS)}
            defaultValue={current === null ? '' : localTime(current)}
          />
        )}
      </Field>
    </ConfirmDialog>
  );
}

export function EndDialog() {
  const desk = useDesk(),
    { t, i18n, state } = desk,
    questions = surveyQuestions(state);
  async function run() {
    for (const { id } of questions)
      if (desk.state.items[id]?.status === 'open')
        await askOrThrow(desk, { do: 'close', item: id }, 'survey_interrupted');
    desk.change({ selected: questions[0]?.id ?? null, round: null });
  }
  return (
    <ConfirmDialog name="survey-end" title={t('survey_end')} tone="danger" run={run}>
      <p>{t('survey_end_about')}</p>
      {openVotes(state)
        .filter((item) => hasTooFewToClose(state, item))
        .map(({ id, title }) => (
          <Note key={id} class="warning" text={t('survey_too_few', { title: i18n.pick(title).text })} />
        ))}
    </ConfirmDialog>
  );
}
