// Beside the current item: turnout, audience questions and people, and whether everything is saved.

import { Button, Segmented } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Note } from '../components/text.jsx';
import { QuestionsPanel, labelWithPending } from '../questions/questions_panel.jsx';
import { canLock } from '../state/ui.js';
import { lockButton } from './actions.js';
import { Turnout } from './turnout.jsx';

const SLOW_MS = 800;

/** @param {{item: Item | null}} props */
export function SidePanel({ item }) {
  const desk = useDesk(),
    { t, state, ui, dialogs, wakeLock } = desk,
    { room } = state,
    vote = item?.kind === 'vote' ? item : null;
  /** @param {typeof ui.side} side @param {string} act @param {string} label */
  const tab = (side, act, label) => ({ act, label, on: ui.side === side, run: () => desk.change({ side }) });
  return (
    <section class="room" data-pane="room" aria-label={t('room')} data-pending={state.questions?.pending || undefined}>
      <Segmented
        label={t('panes')}
        list={[
          tab('turnout', 'side-agenda', t('tab_turnout')),
          tab('questions', 'side-questions', labelWithPending(desk, 'qa_short')),
          tab('people', 'side-people', t('tab_people')),
        ]}
      />
      <div class="room-tab stack" data-tab="side-agenda" hidden={ui.side !== 'turnout'} tabindex={0}>
        <Turnout vote={vote} />
        {state.stage.view === 'join' && wakeLock.needsHint() && (
          <div data-part="wake-hint">
            <p class="small soft">{t('wake_hint')}</p>
            <Button act="dismiss-wake" label={t('wake_dismiss')} tone="quiet" run={wakeLock.dismissHint} />
          </div>
        )}
      </div>
      {ui.side === 'questions' && <QuestionsPanel />}
      <div class="room-tab stack" data-tab="side-people" hidden={ui.side !== 'people'}>
        {ui.side === 'people' && <Turnout vote={null} />}
        {/* Otherwise a banner has this button. */}
        {!room.locked && !room.rush && !room.full && canLock(state) && <Button {...lockButton(desk)} />}
        <Button act="cards" label={t('voting_cards')} icon="qr" run={dialogs.cards} />
        {state.pages?.tablet && <Button act="tablet" label={t('tablet_title')} icon="tablet" run={dialogs.tablet} />}
      </div>
      {state.join?.alone && <Note class="small late" role="alert" data-part="alone" text={t('alone')} />}
      <Health />
    </section>
  );
}

/** The connection is mentioned only when it is in trouble. */
function Health() {
  const { t, i18n, state, ui, latency } = useDesk(),
    { connected, behind = 0, saving } = state.room,
    delay = latency() ?? 0;
  const facts = [
    ['connected', 'connected', i18n.number(connected)],
    behind * 20 > connected && ['behind', 'behind', i18n.number(behind), 'wait'],
    ['saving', 'log', t(saving ? 'saved' : 'unsaved'), saving ? 'good' : 'bad'],
    ui.link.phase !== 'open' && ['link', 'link', t('unlinked'), 'wait'],
    delay > SLOW_MS && ['latency', 'latency', t('ms', { n: delay }), 'wait'],
  ].filter((fact) => fact !== false);
  return (
    <dl class="facts">
      {facts.map(([id, term, value, tone]) => (
        <div key={id} data-fact={id} data-tone={tone}>
          <dt class="soft">{t(term)}</dt>
          <dd class="num">{value}</dd>
        </div>
      ))}
    </dl>
  );
}
