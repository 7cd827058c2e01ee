// The pages of the Plan mode.

import { dateText } from '../../shared/answers.js';
import { inDigits } from '../../shared/numbers.js';
import { itemsInOrder } from '../../shared/store.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Select } from '../components/fields.jsx';
import { joinFacts } from '../components/format.js';
import { UserText } from '../components/text.jsx';
import { newRowId, usePlan } from './context.js';
import { PlanField, PlanSwitch } from './fields.jsx';
import { Funding } from './funding.jsx';
import { Indicators } from './indicators.jsx';
import { STRATEGY, isProject, keysUnder, moved, partsOf, textIn, unattachedTargets } from './outline.js';

const CHAPTERS = ['analysis', 'framework', 'open_issues', 'signatures', 'participants', 'unselected', 'originals'];

/** @param {I18n} i18n @param {{number: string, text: T}} part */
export const titleOf = (i18n, { number, text }) => `${inDigits(number, i18n.digits)} \u2068${textIn(i18n, text)}\u2069`;

/** @param {{children: Children}} props */
function Decided({ children }) {
  const { t } = useDesk();
  return (
    <p class="plan-decided" data-part="decided">
      <b>{t('strategy_decided')}</b> {children}
    </p>
  );
}

/** @param {{target: string, concerns?: string[]}} props */
function Risks({ target, concerns = [] }) {
  const { t, i18n, state } = useDesk(),
    { store, values } = usePlan(),
    at = `${target}:risks`,
    text = values[at] ?? '',
    known = new Map(Object.entries(state.workshop?.translations ?? {}));
  return (
    <>
      <PlanField at={at} type="text" label={t('strategy_risks')} />
      {concerns
        .filter((concern) => !text.includes(concern))
        .map((concern) => (
          <p key={concern} class="row small" data-part="concern">
            <span>{t('strategy_concern', { text: known.get(concern)?.[i18n.lang] ?? concern })}</span>
            <Button
              act="use-concern"
              label={t('strategy_use_concern')}
              tone="quiet"
              run={() => store.set({ [at]: `${text}\n- ${concern}`.trim() })}
            />
          </p>
        ))}
    </>
  );
}

export function VisionSection() {
  const { t, state } = useDesk(),
    { outline } = usePlan(),
    slides = itemsInOrder(state).filter(({ kind, note }) => kind === 'slide' && note);
  return (
    <>
      {outline.vision ? (
        <Decided>
          <UserText text={outline.vision} />
        </Decided>
      ) : (
        <PlanField at="strategy:vision" type="sentence" label={t('strategy_vision')} hint={t('strategy_vision_hint')} />
      )}
      <div class="plan-grid">
        <PlanField at="strategy:start" type="date" label={t('strategy_start')} placeholder="2027" />
        <PlanField at="strategy:end" type="date" label={t('strategy_end')} />
      </div>
      <PlanField at="strategy:background" type="text" label={t('strategy_background')} />
      {slides.length > 0 && (
        <fieldset class="plain field">
          <legend>{t('strategy_slides')}</legend>
          {slides.map(({ id, title }) => (
            <PlanSwitch key={id} at={`strategy:slide/${id}`} label={<UserText text={title} />} />
          ))}
        </fieldset>
      )}
      <PlanField at="strategy:description" type="text" label={t('strategy_vision_description')} />
      <Indicators owner={{ target: STRATEGY }} />
      <Risks target={STRATEGY} />
    </>
  );
}

/** @param {{objective: import('./outline.js').Objective}} props */
export function ObjectiveSection({ objective }) {
  const { t } = useDesk(),
    { target, people, ballots, concerns } = objective;
  return (
    <>
      <Decided>{people > 0 ? t('strategy_supported', { people, ballots }) : t('strategy_is_objective')}</Decided>
      <PlanField at={`${target}:description`} type="text" label={t('strategy_description')} />
      <Indicators owner={objective} />
      <Risks {...{ target, concerns }} />
    </>
  );
}

/** @param {{project: import('./outline.js').Project}} props */
export function ProjectSection({ project }) {
  const { t, i18n } = useDesk(),
    { target, lead, by } = project;
  return (
    <>
      <Decided>
        {joinFacts(
          lead && `${t('plan_lead')}: \u2068${textIn(i18n, lead)}\u2069`,
          by && `${t('plan_by')}: ${dateText(i18n, by)}`,
          t('strategy_correct_there'),
        )}
      </Decided>
      <PlanField at={`${target}:description`} type="text" label={t('strategy_description')} />
      <div class="plan-grid">
        <PlanField at={`${target}:start`} type="month" label={t('strategy_start_month')} />
      </div>
      <Funding project={project} />
      <Indicators owner={project} />
      <Risks target={target} />
    </>
  );
}

export function GovernanceSection() {
  const { t } = useDesk();
  return (
    <>
      <PlanField
        at="strategy:governance"
        type="text"
        label={t('strategy_governance')}
        hint={t('strategy_governance_hint')}
      />
      <fieldset class="plain field">
        <legend>{t('strategy_chapters')}</legend>
        {CHAPTERS.map((name) => (
          <PlanSwitch
            key={name}
            at={`strategy:chapter/${name}`}
            label={t(`strategy_chapter_${name}`)}
            is_default={name !== 'originals'}
          />
        ))}
      </fieldset>
      <PlanSwitch at="strategy:published" label={t('strategy_publish')} hint={t('strategy_publish_hint')} />
    </>
  );
}

export function UnattachedSection() {
  const { t, i18n } = useDesk(),
    { store, outline, values } = usePlan();
  return (
    <>
      <p class="soft">{t('strategy_unattached_about')}</p>
      {unattachedTargets(outline, values).map((from) => (
        <div key={from} class="card plan-row stack" data-unattached={from}>
          <p class="plan-quote" dir="auto">
            {keysUnder(values, `${from}:`)
              .filter((key) => !key.endsWith('/status'))
              .map((key) => values[key])
              .join('\n')}
          </p>
          <Select
            class="input"
            data-field="move-to"
            aria-label={t('strategy_move')}
            commands
            value=""
            options={[
              ['', t('strategy_move')],
              ...partsOf(outline)
                .filter(({ target }) => isProject(target) === isProject(from))
                .map((part) => /** @type {[string, string]} */ ([part.target, titleOf(i18n, part)])),
            ]}
            onChange={(to) => to !== '' && store.set(moved(values, from, to, newRowId))}
          />
        </div>
      ))}
    </>
  );
}
