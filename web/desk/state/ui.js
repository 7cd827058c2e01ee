// What this desk alone looks at: which item is in the middle, which of its rounds, what is hidden on this screen. The
// workshop itself is the server's, so a second desk has all of it at once; nothing here is worth saving but the switches.

import { isVoid } from '../../shared/annulled.js';
import { isByTables } from '../../shared/projects.js';
import { currentRound } from '../../shared/current_round.js';
import { NOTHING_SEEN } from '../../shared/seen.js';
import { itemsInOrder, openVotes, tallyOf } from '../../shared/store.js';

/** @typedef {import('../../shared/wire.js').Round} Round */
/**
 * @typedef {object} Ui
 * @property {'prepare'|'present'|'results'|'plan'} mode
 * @property {string | null} selected an item one looks ahead or back to; null follows the stage
 * @property {string | null} sent an item that is on its way to the stage: the middle is there before the room
 * @property {number | null} round that is looked at; null: the one that stands, or the current one while it goes on
 * @property {'all'|'groups'} cut of the result
 * @property {boolean} hidden results stay off this screen (the laptop may be mirrored to the wall)
 * @property {'ranked' | 'paper'} [order] of the bars, if the facilitator chose one
 * @property {boolean} singles single-character keys act
 * @property {boolean} timing the countdown panel is open
 * @property {boolean} details the item has the middle of Present, even where the projector would
 * @property {boolean} counting the fields for raised hands are open
 * @property {import('../ideas/carry.js').Carry | null} carry an outcome on its way to the next ballot
 * @property {string[]} passed outcomes that were not wanted there, updates that were put off, and dismissed warnings
 * @property {string[]} merge_offered ideas for which the board was opened or skipped after the close, by item and round
 * @property {{item: string, until: number} | null} armed a close that waits for its second press
 * @property {import('../../shared/seen.js').Seen} seen what the picture of the wall says of itself
 * @property {'now'|'agenda'|'room'} pane on a phone, where only one fits
 * @property {'turnout'|'questions'} side the tab of the side panel
 * @property {{phase: string, lost_ms: number, reason?: string, text?: string}} link
 */

/** How long a first press of "close" waits for the second. */
export const ARMED_MS = 6000;
/** The same where a warning has to be read first. */
export const ARMED_WARNING_MS = 30000;

/** @param {{get: (key: string) => any}} storage @returns {Ui} */
export function firstUi(storage) {
  return {
    mode: 'present',
    selected: null,
    sent: null,
    round: null,
    cut: 'all',
    timing: false,
    details: false,
    counting: false,
    armed: null,
    carry: null,
    passed: [],
    merge_offered: [],
    pane: 'now',
    side: 'turnout',
    seen: NOTHING_SEEN,
    hidden: storage.get('hidden') === true,
    singles: storage.get('singles') !== false,
    link: { phase: 'connecting', lost_ms: 0 },
  };
}

/**
 * The item in the middle: the one chosen, else the one on the stage or on its way there, else the first that is still to come.
 * @param {State} state @param {Ui} ui @returns {Item | null}
 */
export function currentItem(state, ui) {
  return (
    state.items[ui.selected ?? ui.sent ?? ''] ??
    state.items[state.stage.item ?? ''] ??
    itemsInOrder(state).find((item) => item.status !== 'closed') ??
    itemsInOrder(state)[0] ??
    null
  );
}

/** The agenda as it is presented. A replaced vote is only in the history of its replacement. @param {State} state */
export const presentedItems = (state) => itemsInOrder(state).filter(({ replaced_by }) => !replaced_by);

/** The vote that is the whole agenda, if there is one. @param {State} state @returns {Item | null} */
export function onlyVote(state) {
  const [first, second] = presentedItems(state);
  return !second && first?.kind === 'vote' ? first : null;
}

/** Brings an item to the middle without moving the projector. @param {State} state @param {Item} item @returns {Partial<Ui>} */
export const selecting = (state, { id }) => ({
  selected: id === state.stage.item ? null : id,
  round: null,
  armed: null,
  timing: false,
  pane: 'now',
});

/** Opens the audience questions. @type {Partial<Ui>} */
export const QUESTIONS_PANE = { pane: 'room', side: 'questions' };

/** The round whose result is looked at. @param {Item} item @param {Ui} ui */
export function viewedRound(item, ui) {
  return ui.round !== null && (item.rounds ?? []).some((round) => round.round === ui.round)
    ? ui.round
    : currentRound(item);
}

/** The turnout stays live while the facilitator looks at an earlier result. @param {Item} item @param {Ui} ui */
export const turnoutRound = (item, ui) => (item.status === 'closed' ? viewedRound(item, ui) : item.round);

/** Whether the projector is on a round of this item other than the current one. @param {State} state @param {Item} item */
export const projectsOldRound = ({ stage }, item) =>
  stage.item === item.id && !!stage.round && stage.round !== currentRound(item);

/** People write in it, ideas or projects, and nobody votes. @param {Item} item */
export const isWritten = (item) => item.form?.ballot === 'texts' || isByTables(item);

/** Whether its closed round can be opened again. A secret round's exclusions were made while it was open. @param {Item} item */
export function canReopen(item) {
  const record = roundOf(item, item.round);
  return !isVoid(item, item.round) && !record?.final && (item.secrecy === 'secret' || !record?.excluded);
}

/** Whether it has secret ballots that nobody has counted, which annulling or repeating destroys. @param {State} state @param {Item} item @param {number} round */
export function hasUncountedSecrets(state, item, round) {
  const record = roundOf(item, round),
    ballots = ballotsIn(state, item, round) - Object.values(record?.hands ?? {}).reduce((sum, n) => sum + n, 0);
  return item.secrecy === 'secret' && ballots > 0 && !record?.totals;
}

/** @param {Item} item @param {number} round @returns {Round | null} */
export function roundOf(item, round) {
  return (item.rounds ?? []).find((each) => each.round === round) ?? null;
}

/** Only the tally follows an open round's ballots. @param {State} state @param {Item} item @param {number} round */
export const ballotsIn = (state, item, round) =>
  tallyOf(state, item.id, round)?.ballots ?? roundOf(item, round)?.ballots ?? 0;

/** Whether any round of it has a ballot, so that its wording is locked. @param {State} state @param {Item} item */
export function hasBallots(state, item) {
  return (
    (item.rounds ?? []).some((round) => round.ballots > 0 || round.excluded || round.flip_chart) ||
    // Replacing the item would also lose the projects that the facilitator typed from paper.
    Object.keys(state.projects?.[`${item.id}/${item.round}`] ?? {}).length > 0 ||
    (tallyOf(state, item.id)?.ballots ?? 0) > 0
  );
}

/** Whether the server refuses to replace or remove it. @param {State} state @param {Item | undefined} item */
export const isLocked = (state, item) => item?.kind === 'vote' && (item.status === 'open' || hasBallots(state, item));

/** Whether a vote can be given another definition without closing it or losing a ballot. @param {State} state @param {Item} item */
export const isEditable = (state, item) => item.status === 'waiting' && !hasBallots(state, item);

/** @param {Ui} ui @param {Item} item @param {number} now */
export function isArmed(ui, item, now) {
  return ui.armed !== null && ui.armed.item === item.id && now < ui.armed.until;
}

/** Whether the middle of the desk asks what goes on the next ballot. @param {State} state @param {Ui} ui */
export const isCarrying = (state, ui) => ui.carry !== null && currentItem(state, ui)?.id === ui.carry.item;

/** Names an outcome that was not wanted on the next ballot. @param {Item} item */
export const outcomeKey = (item) => `${item.id}/${currentRound(item)}`;

/** With voting cards, the cards decide who can vote. A lock that is already set can be lifted. @param {State} state */
export const canLock = ({ workshop, room }) => workshop?.admission !== 'cards' || room.locked === true;

/** Whether this day comes to a plan: tables write down projects in it. @param {State} state */
export const hasPlan = (state) =>
  !state.workshop?.review_of && (state.stage.plan === true || Object.values(state.items).some(isByTables));

/** Votes that are open while the projector shows something else. @param {State} state */
export const leftOpen = (state) =>
  state.workshop?.self_paced ? [] : openVotes(state).filter(({ id }) => id !== state.stage.item);

/** Whether raised hands can be counted for it now. @param {Item | null} item */
export const takesHands = (item) => item?.method === 'plurality' && item.status === 'open';
