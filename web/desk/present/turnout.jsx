// How many have voted, in all and by group. Without a vote, how many are connected.

import { channelWords } from '../../shared/channels.js';
import { groupName } from '../../shared/group_table.js';
import { presentInGroup } from '../../shared/outage.js';
import { isByTables } from '../../shared/projects.js';
import { secrecyOf } from '../../shared/secrecy.js';
import { tallyOf } from '../../shared/store.js';
import { BlockedCards } from '../cards/blocked_cards.jsx';
import { useDesk } from '../components/context.js';
import { Meter, Note, UserText } from '../components/text.jsx';
import { QuorumStatus } from '../meeting/vote_rules.jsx';
import { cardCounts, figureWords } from '../state/attendance.js';
import { missingWords, turnoutOf } from '../state/turnout.js';
import { turnoutRound } from '../state/ui.js';
import { verbOf } from '../state/verbs.js';

/** @typedef {{vote: Item | null}} Props */

/** @param {Props} props */
export function Turnout({ vote }) {
  const { t, i18n, state, ui } = useDesk(),
    { room, stage } = state;
  const turnout = vote && turnoutOf(state, vote, turnoutRound(vote, ui)),
    is_secret = secrecyOf(vote) === 'secret',
    is_frozen = vote && stage.frozen && stage.item === vote.id && stage.round === vote.round,
    since = (vote && tallyOf(state, vote.id)?.since) ?? 0;
  return (
    <>
      <div class="room-part stack gap-1" data-part="turnout">
        <h2 class="side-title">
          {t(vote ? verbOf(vote, 'have_voted') : 'connected')}
          {vote && vote.round > 1 && ` · ${t('round', { n: turnoutRound(vote, ui) })}`}
        </h2>
        <p class="big soft">
          <b class="big-number num">{i18n.number(turnout?.voted ?? room.connected)}</b>{' '}
          {turnout && t(turnout.here ? 'of_here' : 'of_voters', { n: turnout.of })}
        </p>
        {turnout && <Meter value={turnout.voted} max={turnout.of} />}
        {vote && turnout?.channels && (
          <Note
            class="small"
            data-part="channels"
            text={channelWords(i18n, turnout.channels, vote.rounds?.[turnoutRound(vote, ui) - 1])}
          />
        )}
        {turnout && vote.status === 'open' && !turnout.too_late && (
          <p class="soft small">{missingWords(i18n, vote, turnout)}</p>
        )}
        {vote && turnout?.too_late && <BlockedCards vote={vote} text={missingWords(i18n, vote, turnout)} />}
        {turnout && turnoutRound(vote, ui) === vote.round && <QuorumStatus vote={vote} voted={turnout.voted} />}
        {is_frozen && (
          <p class="small late" data-since={since}>
            {t('frozen_now')} · {since > 0 ? t('since', { n: since }) : t('since_none')}
          </p>
        )}
        <Attendance />
      </div>
      {is_secret && <Note data-part="unrecorded" text={t('secret_groups')} />}
      <Groups vote={is_secret || isByTables(vote) || vote?.status === 'waiting' ? null : vote} />
    </>
  );
}

/** Each count of the room, under its own name. */
function Attendance() {
  const { t, i18n, state } = useDesk(),
    head_count = state.workshop?.head_count ?? 0,
    cards = cardCounts(state),
    listed = cards ? Math.max(cards.listed, cards.in_use) : 0;
  return (
    <>
      {head_count > 0 && <Note class="small" text={figureWords(i18n, { count: head_count, by: 'head_count' })} />}
      {cards && listed !== (head_count || cards.in_use) && (
        <Note class="small" data-part="checked-in" text={figureWords(i18n, { count: listed, by: 'list' })} />
      )}
      {cards && (
        <Note
          class="small"
          data-part="cards"
          text={t('cards_in_use', { ...state.room.cards, claimed: cards.in_use })}
        />
      )}
    </>
  );
}

/** @param {Props} props */
function Groups({ vote }) {
  const desk = useDesk(),
    { t, i18n } = desk;
  return (
    <ul class="group-list stack gap-1">
      {groupsOf(desk, vote).map(({ id, name, voted, of }) => (
        <li
          key={id}
          class="group"
          data-group={id}
          data-all={(vote?.status === 'open' && of > 0 && voted >= of) || undefined}
        >
          <UserText class="group-name" text={name} />
          <span class="group-count num soft">{vote ? t('n_of_m', { a: voted, b: of }) : i18n.number(of)}</span>
          {vote && <Meter value={voted} max={of} />}
        </li>
      ))}
    </ul>
  );
}

/**
 * While voting is open, `of` counts those who are here, and afterwards those who could vote. Merged small groups are one row.
 * @param {Desk} desk @param {Props['vote']} vote
 */
function groupsOf({ i18n, state, ui }, vote) {
  const { room, workshop } = state,
    known = workshop?.groups ?? [],
    present = room.groups ?? [];
  const nameOf = (/** @type {string} */ id) => known.find((group) => group.id === id)?.name ?? id;
  if (!vote) return present.map(({ id, connected }) => ({ id, name: nameOf(id), voted: 0, of: connected }));
  if (vote.status === 'open' && room.item === vote.id)
    return present.map(({ id, voters, voted = 0, here = voters }) => ({
      id,
      name: nameOf(id),
      voted,
      of: Math.max(voted, presentInGroup(state, vote, { voters, here })),
    }));
  const parts = tallyOf(state, vote.id, turnoutRound(vote, ui))?.groups ?? [],
    counted = new Set(parts.flatMap(({ id, merged = [] }) => [id, ...merged]));
  if (parts.length === 0) return [];
  return [
    ...parts.map((part) => ({
      id: part.id,
      name: groupName(i18n, part, known).name,
      voted: part.ballots,
      of: part.voters,
    })),
    ...known
      .filter(({ id }) => !counted.has(id))
      .map(({ id, name }) => ({ id, name, voted: 0, of: present.find((group) => group.id === id)?.voters ?? 0 })),
  ];
}
