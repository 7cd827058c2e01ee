// One line about people, with the head count beside it, then the quorum and the turnout by group.

import { channelWords } from '../../shared/channels.js';
import { currentRound, describeRound } from '../../shared/current_round.js';
import { UNGROUPED_BALLOTS } from '../../shared/group_ids.js';
import { groupName } from '../../shared/group_table.js';
import { isByTables } from '../../shared/projects.js';
import { secrecyOf } from '../../shared/secrecy.js';
import { tallyOf } from '../../shared/store.js';
import { outOfText } from '../../shared/out_of_text.js';
import { BlockedCards } from '../cards/blocked_cards.jsx';
import { useDesk } from '../components/context.js';
import { joinFacts } from '../components/format.js';
import { Meter, Note, UserText } from '../components/text.jsx';
import { CorrectPresentButton } from '../meeting/correct_present_dialog.jsx';
import { HeadCountButton } from '../meeting/head_count_dialog.jsx';
import { Overrides } from '../meeting/vote_rules.jsx';
import { viewedRound } from '../state/ui.js';
import { describePeople } from './people.js';

/** @param {{vote: Item | null}} props */
export function Turnout({ vote }) {
  const desk = useDesk(),
    { t, i18n, state, ui } = desk,
    { line, hint, quorum, round, attendance, is_final } = describePeople(desk, vote),
    tally = vote && round ? tallyOf(state, vote.id, round) : null,
    is_secret = secrecyOf(vote) === 'secret';
  return (
    <>
      <div class="room-part stack gap-1" data-part="turnout" data-voted={attendance?.voted}>
        {vote && (describeRound(vote).is_numbered || viewedRound(vote, ui) !== currentRound(vote)) && (
          <h2 class="side-title">{t('round', { n: round ?? vote.round })}</h2>
        )}
        <p class="people-line num">{line}</p>
        {!!attendance?.of && <Meter value={attendance.voted} max={attendance.of} />}
        {vote && round && is_final && (
          <div>
            <CorrectPresentButton item={vote} round={round} />
          </div>
        )}
        <Note class="small" data-part="hint" text={hint} />
        {tally?.channels && (
          <Note
            class="small"
            data-part="channels"
            text={channelWords(i18n, tally.channels, vote?.rounds?.[tally.round - 1])}
          />
        )}
        {quorum && (
          <p class={quorum.is_short ? 'small late' : 'small'} data-part="quorum">
            {quorum.text}
          </p>
        )}
        {vote && !!attendance?.blocked_cards && (
          <BlockedCards vote={vote} text={t('cards_blocked', { count: attendance.blocked_cards })} />
        )}
        {vote && !is_final && <Overrides vote={vote} />}
        {vote && state.stage.frozen && state.stage.item === vote.id && state.stage.round === vote.round && (
          <Frozen since={tallyOf(state, vote.id)?.since ?? 0} />
        )}
        <div>
          <HeadCountButton />
        </div>
      </div>
      {is_secret && <Note data-part="unrecorded" text={t('secret_groups')} />}
      <Groups rows={round && !is_secret && !isByTables(vote) ? turnoutByGroup(desk, tally, is_final) : joined(desk)} />
    </>
  );
}

/** @param {{since: number}} props */
function Frozen({ since }) {
  const { t } = useDesk();
  return (
    <p class="small late" data-since={since}>
      {joinFacts(t('frozen_now'), since > 0 ? t('since', { n: since }) : t('since_none'))}
    </p>
  );
}

/** @typedef {{id: string, name: T, count: number, of?: number}} GroupRow */

/** @param {{rows: GroupRow[]}} props */
function Groups({ rows }) {
  const { i18n } = useDesk();
  return (
    <ul class="group-list stack gap-1">
      {rows.map(({ id, name, count, of }) => (
        <li key={id} class="group" data-group={id} data-all={(!!of && count >= of) || undefined}>
          <UserText class="group-name" text={name} />
          <span class="group-count num soft">{outOfText(i18n, count, of)}</span>
          {!!of && <Meter value={count} max={of} />}
        </li>
      ))}
    </ul>
  );
}

/** @param {State} state @param {string} id */
const nameOf = ({ workshop }, id) => workshop?.groups?.find((group) => group.id === id)?.name ?? id;

/** @param {Desk} desk @returns {GroupRow[]} */
const joined = ({ state }) =>
  (state.room.groups ?? []).map(({ id, voters }) => ({ id, name: nameOf(state, id), count: voters }));

/**
 * A result has one row for the small groups that are merged, and none for a group without ballots.
 * @param {Desk} desk @param {import('../../shared/wire.js').Tally | null} tally @param {boolean} is_final @returns {GroupRow[]}
 */
function turnoutByGroup({ i18n, state }, tally, is_final) {
  const { room, workshop } = state,
    known = workshop?.groups ?? [],
    parts = tally?.groups ?? [],
    // After a reopening, a result may count a few ballots outside their groups. It is then no measure of their turnout.
    is_incomplete = parts.some(({ merged }) => merged?.includes(UNGROUPED_BALLOTS)),
    is_latest = room.item === tally?.item && state.items[room.item ?? '']?.round === tally?.round;
  if (is_incomplete ? is_latest : !is_final && room.item === tally?.item)
    return (room.groups ?? []).map(({ id, voted = 0, of }) => ({ id, name: nameOf(state, id), count: voted, of }));
  if (parts.length === 0 || is_incomplete) return [];
  const counted = new Set(parts.flatMap(({ id, merged = [] }) => [id, ...merged]));
  return [
    ...parts.map((part) => ({
      id: part.id,
      name: groupName(i18n, part, known).name,
      count: part.ballots,
      of: part.of,
    })),
    ...known.filter(({ id }) => !counted.has(id)).map(({ id, name }) => ({ id, name, count: 0 })),
  ];
}
