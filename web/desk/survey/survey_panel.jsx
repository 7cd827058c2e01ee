// A survey's state, the link to send and each question's progress.

import { Buttons, CopyButton } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { UserText } from '../components/text.jsx';
import { currentItem, selecting } from '../state/ui.js';
import { deadlineOf, questionProgress, surveyPhase, surveyQuestions } from './survey.js';
import { openableQuestions } from './survey_dialogs.jsx';

const COLUMNS = /** @type {const} */ (['answered', 'skipped', 'not_reached']);

export function SurveyPanel() {
  const desk = useDesk(),
    { i18n, state, dialogs } = desk;
  const phase = surveyPhase(state) ?? 'draft',
    deadline = deadlineOf(state),
    url = state.join?.online?.url ?? state.pages?.phone ?? state.join?.url ?? '',
    can_open = openableQuestions(desk).some(({ status }) => status !== 'open');
  const locale = `${i18n.lang === 'ar' ? 'ar-PS' : i18n.lang}-u-nu-${i18n.digits}`,
    date = deadline !== null && new Date(deadline).toLocaleString(locale, { dateStyle: 'full', timeStyle: 'short' });
  return (
    <section class="panel survey" aria-label={i18n.t('survey')} data-phase={phase}>
      <div class="row">
        <p role="status" class="survey-status">
          {i18n.t(`survey_phase_${phase}`)} {date && i18n.t('survey_closes', { date })}
        </p>
        <Buttons
          list={[
            phase === 'starting' && { act: 'survey-end', label: i18n.t('survey_end'), run: dialogs.endSurvey },
            phase === 'running' && {
              act: 'survey-deadline',
              label: i18n.t('survey_change_deadline'),
              run: dialogs.startSurvey,
            },
            phase === 'ending' &&
              can_open && { act: 'survey-start', label: i18n.t('survey_open_rest'), run: dialogs.startSurvey },
            phase === 'ended' && { act: 'survey-use', label: i18n.t('survey_use'), run: dialogs.useSurvey },
            phase === 'ended' &&
              can_open && { act: 'survey-reopen', label: i18n.t('survey_reopen'), run: dialogs.startSurvey },
          ]}
        />
      </div>
      {phase !== 'ended' && (
        <div class="row survey-link">
          <bdi dir="ltr">{url}</bdi>
          <CopyButton name="survey" text={url} />
          {!state.join?.online && <p class="small soft">{i18n.t('survey_remote')}</p>}
        </div>
      )}
      {phase !== 'draft' && <Progress />}
    </section>
  );
}

function Progress() {
  const { i18n, state, ui, change } = useDesk(),
    current = currentItem(state, ui);
  return (
    <div class="survey-scroll">
      <table class="survey-progress">
        <thead>
          <tr>
            {['question', ...COLUMNS.map((name) => `survey_${name}`)].map((key) => (
              <th key={key} scope="col">
                {i18n.t(key)}
              </th>
            ))}
          </tr>
        </thead>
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
