// The Plan mode: the organisers complete what the room decided to a strategy.

import { useEffect, useState } from 'preact/hooks';
import { useDesk } from '../components/context.js';
import { useRedraw } from '../components/hooks.js';
import { Note, Status } from '../components/text.jsx';
import { PlanContext, planStoreOf, usePlan } from './context.js';
import { GOVERNANCE } from './gaps.js';
import { STRATEGY, isProject, partsOf, unattachedTargets } from './outline.js';
import {
  GovernanceSection,
  ObjectiveSection,
  ProjectSection,
  UnattachedSection,
  VisionSection,
  titleOf,
} from './sections.jsx';
import { SendPanel } from './send_panel.jsx';

/** @typedef {{target: string, title: string, content: Children}} Section */

const UNATTACHED = 'unattached';

/** @param {string} key of a field @returns {string} the section that has it */
const sectionOf = (key) => (/^strategy:(?:governance|chapter|published)/u.test(key) ? GOVERNANCE : key.split(':')[0]);

/** @param {I18n} i18n @param {import('./context.js').Plan} plan @returns {Section[]} */
const sectionsOf = (i18n, { outline, values }) => [
  { target: STRATEGY, title: i18n.t('strategy_section_vision'), content: <VisionSection /> },
  ...partsOf(outline).map((part) => ({
    target: part.target,
    title: titleOf(i18n, part),
    content: 'projects' in part ? <ObjectiveSection objective={part} /> : <ProjectSection project={part} />,
  })),
  { target: GOVERNANCE, title: i18n.t('strategy_section_governance'), content: <GovernanceSection /> },
  ...(unattachedTargets(outline, values).length > 0
    ? [{ target: UNATTACHED, title: i18n.t('strategy_section_unattached'), content: <UnattachedSection /> }]
    : []),
];

export function Plan() {
  const desk = useDesk(),
    { t, state, ui } = desk,
    store = planStoreOf(desk),
    outline = store.outline(),
    redraw = useRedraw();
  useEffect(() => store.subscribe(redraw), [store, redraw]);
  useEffect(() => void store.flush(), [store, ui.link.phase]);
  useEffect(() => void store.refresh(), [store, state.entry]);
  if (!outline || outline.objectives.length === 0)
    return (
      <main class="plan-waiting">
        <Status class="blank soft" text={outline ? t('strategy_no_objectives') : store.failure()} />
      </main>
    );
  return (
    <PlanContext.Provider value={{ store, outline, values: store.values() }}>
      <Editor />
    </PlanContext.Provider>
  );
}

function Editor() {
  const { t, i18n, state } = useDesk(),
    plan = usePlan(),
    { store } = plan,
    sections = sectionsOf(i18n, plan);
  const [chosen, setChosen] = useState(STRATEGY);
  const current = sections.find(({ target }) => target === chosen) ?? sections[0],
    stuck = store.stuck().map(sectionOf),
    status = stuck.length > 0 ? 'stuck' : !store.is_saving() ? 'saved' : store.failure() ? 'waiting' : 'saving';
  return (
    <main class="plan-mode">
      <nav class="plan-nav" aria-label={t('mode_plan')}>
        {sections.map(({ target, title }) => (
          <button
            key={target}
            type="button"
            data-act="plan-section"
            data-target={target}
            data-project-section={isProject(target) || undefined}
            aria-current={target === current.target || undefined}
            onClick={() => setChosen(target)}
          >
            {title}
            {stuck.includes(target) && <b class="wrong"> {t('strategy_not_saved')}</b>}
          </button>
        ))}
      </nav>
      <section key={current.target} class="plan-form stack" aria-labelledby="plan-title" data-section={current.target}>
        <div class="plan-head row">
          <h2 id="plan-title">{current.title}</h2>
          <Status data-plan-status={status} text={t(`strategy_${status}`, { reason: store.failure() })} />
        </div>
        <Note text={t(state.workshop?.archived ? 'strategy_archived' : 'strategy_permanent')} />
        <fieldset class="plain stack" disabled={state.workshop?.archived} aria-labelledby="plan-title">
          {current.content}
        </fieldset>
      </section>
      <SendPanel onOpen={setChosen} />
    </main>
  );
}
