// A survey's state, the link to send and each question's progress.

import { formatDate } from '../../shared/dates.js';
import { Button, CopyButton } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { TableHead } from '../components/table.jsx';
import { UserText } from '../components/text.jsx';
import { currentItem, selecting } from '../state/ui.js';
import { deadlineOf, questionProgress, surveyPhase, surveyQuestions } from './survey.js';
import { openableQuestions } from './survey_dialogs.jsx';

const COLUMNS = /** @type {const} */ (['answered', 'skipped', 'not_reached']);

export function SurveyPanel() {
  const desk = useDesk(),
    { t, i18n, state, dialogs } = desk;
  const phase = surveyPhase(state) ?? 'draft',
    deadline = deadlineOf(state),
    url = state.join?.online?.url ?? state.pages?.phone ?? state.join?.url ?? '',
    can_open = openableQuestions(desk).some(({ status }) => status !== 'open');
  const date = deadline !== null && formatDate(i18n, deadline, { dateStyle: 'full', timeStyle: 'short' });
  /** @param {string} act @param {string} key @param {() => void} run */
  const button = (act, key, run) => <Button key={act} act={act} label={t(key)} run={run} />;
  return (
    <section class="panel survey stack card gap-2" aria-label={t('survey')} data-phase={phase}>
      <div class="row">
        <p role="status" class="survey-status strong">
          {t(`survey_phase_${phase}`)} {date && t('survey_closes', { date })}
        </p>
        {phase === 'starting' && button('survey-end', 'survey_end', dialogs.endSurvey)}
        {phase === 'running' && button('survey-deadline', 'survey_change_deadline', dialogs.startSurvey)}
        {phase === 'ending' && can_open && button('survey-start', 'survey_open_rest', dialogs.startSurvey)}
        {phase === 'ended' && button('survey-use', 'survey_use', dialogs.useSurvey)}
        {phase === 'ended' && can_open && button('survey-reopen', 'survey_reopen', dialogs.startSurvey)}
      </div>
      {phase !== 'ended' && (
        <div class="row survey-link">
          <bdi class="small ellipsis" dir="ltr">
            {url}
          </bdi>
          <CopyButton name="survey" text={url} />
          {!state.join?.online && <p class="small soft">{t('survey_remote')}</p>}
        </div>
      )}
      {phase !== 'draft' && <Progress />}
    </section>
  );
}

function Progress() {
  const { t, i18n, state, ui, change } = useDesk(),
    current = currentItem(state, ui);
  return (
    <div class="survey-scroll">
      <table class="survey-progress table small">
        <TableHead headings={[t('question'), ...COLUMNS.map((name) => t(`survey_${name}`))]} />
        <tbody>
          {surveyQuestions(state).map((item) => (
            <tr key={item.id} data-progress-of={item.id}>
              <th scope="row">
                <button
                  type="button"
                  aria-current={item === current || undefined}
                  onClick={() => change(selecting(state, item))}
                >
                  <UserText text={item.title} />
                </button>
              </th>
              {COLUMNS.map((name) => questionProgress(state, item)[name]).map((count, at) => (
                <td key={at} class="num">
                  {count === null ? '–' : i18n.number(count)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
