// The assistant's page: a tab for each job that the workshop has at the moment.

import { useEffect, useRef } from 'preact/hooks';
import { itemsInOrder } from '../../shared/store.js';
import { IdeaBoard, canSort } from '../board/board.jsx';
import { Banner } from '../components/banner.jsx';
import { Segmented } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { SelectField } from '../components/fields.jsx';
import { LanguageSelect, Status, UserText } from '../components/text.jsx';
import { Teller, takesPiles } from '../paper/teller.jsx';
import { QuestionsPanel, labelWithPending } from '../questions/questions_panel.jsx';
import { Notices } from '../shell/notices.jsx';

/** @typedef {{task: import('../../shared/wire.js').Work['task'], id: string, item?: Item}} Job */

/** A shorter loss of the connection is not worth a message. */
const LOST_MS = 3000;

/** @param {{view: string}} props */
export function AssistantPage({ view }) {
  const { t, state, ui } = useDesk(),
    { reason = '', text, phase, lost_ms } = ui.link;
  if (view === 'connecting') return <Status class="waiting soft" text={lost_ms > 400 && t('connecting')} />;
  if (view === 'ended')
    return (
      <main class="ended" data-reason={reason}>
        <h1>{t('ended')}</h1>
        <p class="soft">{['wrong-key', 'key-changed'].includes(reason) ? t('assistant_ended') : text}</p>
        <LanguageSelect />
      </main>
    );
  return (
    <div class="assistant">
      <header class="head assistant-head">
        <h1 class="head-title ellipsis">
          {t('assistant')} · <UserText text={state.workshop?.title} />
        </h1>
        <LanguageSelect />
      </header>
      <div role="status">{phase !== 'open' && lost_ms >= LOST_MS && <Banner text={t('reconnecting')} />}</div>
      <Jobs />
      <Notices />
    </div>
  );
}

/** Above zero if the room is busy with it: an open item counts for more than the one on the projector. @param {State} state @param {Item} item */
const urgencyOf = ({ stage }, { id, status }) => Number(status === 'open') * 2 + Number(id === stage.item);

/** Within a task, open items come first, then the latest. @param {State} state @returns {Job[]} */
function jobsOf(state) {
  const items = [...itemsInOrder(state)].reverse().sort((a, b) => urgencyOf(state, b) - urgencyOf(state, a));
  /** @param {Job['task']} task @param {(item: Item, state: State) => unknown} applies */
  const jobs = (task, applies) =>
    items.filter((item) => applies(item, state)).map((item) => ({ task, id: item.id, item }));
  /** @type {Job[]} */
  const questions = state.stage.questions ? [{ task: 'questions', id: '' }] : [];
  return [...jobs('sorting', canSort), ...questions, ...jobs('paper', takesPiles)];
}

/** The chosen job stays while it exists, because the assistant may still be working when the facilitator moves on. */
function Jobs() {
  const desk = useDesk(),
    { t, i18n, state } = desk,
    jobs = jobsOf(state),
    chosen = useRef(/** @type {Job | undefined} */ (undefined));
  const job =
    jobs.find(({ id }) => id === chosen.current?.id) ??
    jobs.find(({ item }) => !item || urgencyOf(state, item) > 0) ??
    jobs[0];
  chosen.current = job;
  if (!job) return <main class="assistant-main soft">{t('assistant_idle')}</main>;

  /** @param {(one: Job) => boolean} matches */
  function choose(matches) {
    chosen.current = jobs.find(matches);
    desk.change({});
  }
  const alike = jobs.filter(({ task }) => task === job.task),
    running = alike.filter(({ item }) => item?.status === 'open'),
    newer = !running.includes(job) && running[0];
  const tabs = [...new Set(jobs.map(({ task }) => task))].map((task) => ({
    act: `task-${task}`,
    label: task === 'questions' ? labelWithPending(desk, 'qa_short') : t(`assistant_tab_${task}`),
    on: task === job.task,
    run: () => choose((one) => one.task === task),
  }));
  return (
    <main class="assistant-main" data-task={job.task}>
      {tabs.length > 1 && <Segmented label={t('panes')} list={tabs} />}
      {newer && (
        <Banner
          text={t('assistant_now_open', { title: i18n.pick(newer.item?.title).text })}
          list={[{ act: 'switch-job', label: t('assistant_switch'), run: () => choose((one) => one === newer) }]}
        />
      )}
      {alike.length > 1 && (
        <SelectField
          label={t('assistant_item')}
          value={job.id}
          options={alike.map(({ id, item }) => [id, i18n.pick(item?.title).text])}
          onChange={(id) => choose((one) => one.id === id)}
        />
      )}
      {!job.item && <Questions />}
      {job.item && job.task === 'sorting' && <IdeaBoard key={job.id} item={job.item} />}
      {job.item && job.task === 'paper' && <Teller key={job.id} item={job.item} />}
    </main>
  );
}

function Questions() {
  const { reportWork } = useDesk();
  useEffect(() => {
    reportWork({ task: 'questions' });
    return () => reportWork(null);
  }, [reportWork]);
  return <QuestionsPanel />;
}
