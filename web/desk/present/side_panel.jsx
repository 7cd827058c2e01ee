// Beside the current item: turnout, audience questions and people, and any trouble with saving or the connection.

import { AddressWarning } from '../access/address_warning.jsx';
import { inviteAssistant, inviteLabel } from '../assistant/link_dialog.jsx';
import { Button, Segmented } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { joinFacts } from '../components/format.js';
import { Menu } from '../components/menu.jsx';
import { Note } from '../components/text.jsx';
import { QuestionsPanel, labelWithPending } from '../questions/questions_panel.jsx';
import { QUESTIONS_PANE, canLock } from '../state/ui.js';
import { lockButton } from './actions.js';
import { Turnout } from './turnout.jsx';

const SLOW_MS = 800;

/** @param {{item: Item | null}} props */
export function SidePanel({ item }) {
  const desk = useDesk(),
    { t, state, ui, wakeLock } = desk,
    has_tabs = !!state.stage.questions || ui.side === 'questions',
    vote = item?.kind === 'vote' ? item : null;
  /** @param {typeof ui.side} side @param {string} act @param {string} label */
  const tab = (side, act, label) => ({ act, label, on: ui.side === side, run: () => desk.change({ side }) });
  return (
    <section class="room" data-pane="room" aria-label={t('room')} data-pending={state.questions?.pending || undefined}>
      <div class="room-head">
        {has_tabs && (
          <Segmented
            label={t('panes')}
            list={[
              tab('turnout', 'side-agenda', t('tab_turnout')),
              tab('questions', 'side-questions', labelWithPending(desk, 'qa_short')),
            ]}
          />
        )}
        <PeopleMenu offers_questions={!has_tabs} />
      </div>
      <AddressWarning />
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
      <Health />
    </section>
  );
}

/** @param {{offers_questions: boolean}} props */
function PeopleMenu({ offers_questions }) {
  const desk = useDesk(),
    { t, state, dialogs } = desk,
    { locked, rush, full } = state.room,
    delay = desk.latency() ?? 0;
  return (
    <Menu
      act="side-people"
      label={t('tab_people')}
      list={[
        offers_questions && {
          act: 'side-questions',
          label: t('qa_title'),
          icon: 'hand',
          run: () => desk.change(QUESTIONS_PANE),
        },
        // Otherwise a banner has this button.
        !locked && !rush && !full && canLock(state) && lockButton(desk),
        { act: 'invite-assistant', label: inviteLabel(desk), icon: 'people', run: () => inviteAssistant(desk) },
        { act: 'cards', label: t('voting_cards'), icon: 'qr', run: dialogs.cards },
        state.pages?.tablet && { act: 'tablet', label: t('tablet_title'), icon: 'tablet', run: dialogs.tablet },
      ]}
    >
      {delay > SLOW_MS && (
        <Note class="field soft" data-fact="latency" text={joinFacts(t('latency'), t('ms', { n: delay }))} />
      )}
    </Menu>
  );
}

/** The log and the connection are mentioned only when they are in trouble. */
function Health() {
  const { t, i18n, state, ui } = useDesk(),
    { connected, behind = 0, saving } = state.room;
  const facts = [
    ['connected', 'connected', i18n.number(connected)],
    behind * 20 > connected && ['behind', 'behind', i18n.number(behind), 'wait'],
    !saving && ['saving', 'log', t('unsaved'), 'bad'],
    ui.link.phase !== 'open' && ['link', 'link', t('unlinked'), 'wait'],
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
