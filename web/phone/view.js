// Which one thing the phone shows: a pure choice from what it knows of the workshop. An open vote comes before anything
// else on the projector until it is answered. Then the phone follows the projector, and the vote stays among the `choices`.

import { currentRound, describeRound } from '../shared/current_round.js';
import { openVotes, stageItem } from '../shared/store.js';

/** @typedef {import('../shared/store.js').State} State */
/** @typedef {import('../shared/wire.js').Item} Item */
/** @typedef {'group'|'waiting'|'slide'|'swot'|'vote'|'closed'|'results'} Name */
/** @typedef {{name: Name, item: Item|null, round: number}} View */

/**
 * @typedef {object} Wish what the person asked for or is doing
 * @property {boolean} [group] to choose another group
 * @property {boolean} [no_group] no group, where none is needed
 * @property {string|null} [item] one of the `choices`
 * @property {string[]} [busy] the open votes that they have not finished
 * @property {string} [last] the item on screen, so that a receipt stays until the projector changes
 * @property {string} [scene] what the projector showed at the last look
 */

/** Lets go of an answered vote when the projector changes. @param {State} state @param {Wish} wish is updated @param {(item: Item) => boolean} isCounted */
export function followProjector(state, wish, isCounted) {
  const { item, view, question } = state.stage,
    on_wall = stageItem(state),
    scene = String([item, view, question, on_wall?.status, on_wall?.revealed]);
  // Group work is saved at each pause, so a counted ballot does not mean that the table has finished.
  wish.busy = openVotes(state).flatMap((vote) => (vote.form?.ballot === 'sheets' || !isCounted(vote) ? vote.id : []));
  if (scene === wish.scene) return;
  wish.scene = scene;
  wish.last = '';
  if (wish.item !== item && !wish.busy.includes(wish.item ?? '')) wish.item = null;
}

/** @param {State} state @param {Wish} wish @returns {View} */
export function viewOf(state, wish = {}) {
  const groups = state.workshop?.groups ?? [];
  if (!state.welcomed) return { name: 'waiting', item: null, round: 0 };
  const without = wish.no_group && state.workshop?.group_required === false;
  if (groups.length && !onlyWatches(state) && !state.you?.card_group && (wish.group || (!state.you?.group && !without)))
    return { name: 'group', item: null, round: 0 };
  const item = itemToShow(state, wish);
  return item ? viewOfItem(state, item) : { name: 'waiting', item: null, round: 0 };
}

/** @param {State} state @param {Item} item @returns {View} */
export function viewOfItem(state, item) {
  if (item.status === 'open') {
    const is_barred = onlyWatches(state) || state.you?.too_late?.includes(item.id);
    return { name: is_barred ? 'waiting' : 'vote', item, round: item.round };
  }
  const round = (state.stage.item === item.id && state.stage.round) || currentRound(item);
  return { name: nameFor(item, round), item, round };
}

/** @param {State} state */
const onlyWatches = ({ you }) => you?.outside || you?.needs_card;

/** For an item that takes no ballots now. @param {Item} item @param {number} round @returns {Name} */
function nameFor(item, round) {
  if (item.kind !== 'vote') return item.kind;
  const { status, is_public, is_annulled } = describeRound(item, round);
  // Why a round is void is told beside its result, also where that is not shown.
  return status === 'waiting' ? 'waiting' : is_public || is_annulled ? 'results' : 'closed';
}

/** While a vote is open: what one can go to and come back from. @param {State} state @returns {Item[]} */
export function choices(state) {
  const open = openVotes(state),
    on_wall = stageItem(state);
  return open.length && on_wall && state.stage.view !== 'join' && !open.includes(on_wall) ? [...open, on_wall] : open;
}

/** @param {State} state @param {Wish} wish @returns {Item|null} */
function itemToShow(state, { item: wished, busy, last }) {
  const open = openVotes(state),
    on_wall = stageItem(state),
    view = state.stage.view;
  const answered = (/** @type {Item} */ item) => state.mine[item.id]?.round === item.round;
  return (
    choices(state).find(({ id }) => id === wished) ??
    open.find(({ id }) => id === on_wall?.id && (view !== 'questions' || busy?.includes(id))) ??
    open.find((item) => !answered(item)) ??
    open.find(({ id }) => busy?.includes(id)) ??
    open.find(({ id }) => id === last) ??
    (view === 'join' ? (open[0] ?? null) : open.some((item) => item === on_wall) ? null : on_wall)
  );
}
