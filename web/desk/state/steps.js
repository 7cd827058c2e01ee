// What comes next. One natural step for the item in the middle, and the neighbours on the agenda for arrows and
// clickers; both name their target, so a repeated press or a second desk does no harm. Pure.

import { isByTables, posterBeside } from '../../shared/projects.js';
import { standingRound } from '../../shared/result.js';
import { NOTHING_SEEN } from '../../shared/seen.js';
import { questionStep } from '../questions/question_step.js';

/** @typedef {import('../../shared/wire.js').Stage} Stage */
/** @typedef {import('../../shared/seen.js').Seen} Seen */
/** @typedef {{do: 'open'|'close'|'reveal'|'show'|'turn'|'merge'|'carry'|'plan'|'question', item: string, view?: 'item', round?: number, page?: number, option?: string, question?: number, answered?: number}} Step `question`: show an audience question; `answered`: one to mark answered along with the step; `turn`: to another page of what is on the wall, or another project; `carry`: ask what of its outcome goes on the next ballot */

/** The vote whose options are still to come from another one. @param {Item | null | undefined} item */
export const isWaitingForOptions = (item) => item?.carries !== undefined && (item.options ?? []).length === 0;

/**
 * The natural step: show or open, close, reveal, go on. Null at the end of the agenda, when all is done.
 * @param {Item | null} item in the middle of the desk
 * @param {Stage} stage
 * @param {Item[]} items in the order of the agenda
 * @param {Seen} [seen] what the picture of the wall says of itself
 * @param {(item: Item) => boolean} [carries] whether its outcome is still to go on a ballot
 * @param {(item: Item) => boolean} [merges] whether its ideas are still to be merged
 * @param {import('../../shared/wire.js').Question[]} [questions] from the audience
 * @returns {Step | null}
 */
export function nextStep(
  item,
  stage,
  items,
  seen = NOTHING_SEEN,
  carries = () => false,
  merges = () => false,
  questions = [],
) {
  if (item === null) return items.length > 0 ? show(items[0]) : null;
  const shown = isShown(item, stage);
  const carry = (/** @type {Item | undefined} */ from) => (from && carries(from) ? carrying(from) : null);
  const after = () => onward(item, items) ?? toPlan(item, items);
  /** @type {Step | null} */
  const merge = merges(item) ? { do: 'merge', item: item.id } : null;
  const rest = shown ? (merge ?? turned(stage, seen, 1) ?? carry(item) ?? after()) : show(item);
  // What the plan hid comes back after its last page, unless all is done.
  if (stage.view === 'plan' && stage.item === item.id)
    return turned(stage, seen, 1) ?? (onward(item, items) === null && item.status !== 'open' ? null : show(item));
  if (item.questions && shown) {
    const step = questionStep(item, stage, questions);
    const onwards = step.question === undefined ? after() : null;
    if (onwards) return { ...onwards, ...step };
    return Object.keys(step).length > 0 ? { do: 'question', item: item.id, ...step } : null;
  }
  if (item.kind !== 'vote') return rest;
  if (item.status === 'waiting') {
    const source = isWaitingForOptions(item) ? items.find(({ id }) => id === item.carries) : undefined;
    return carry(source) ?? { do: 'open', item: item.id };
  }
  if (item.status === 'open') return { do: 'close', item: item.id };
  // A later round that changed nothing has nothing to show.
  if (!item.revealed && standingRound(item) === item.round) return { do: 'reveal', item: item.id };
  return rest;
}

/**
 * The project or the page beside the one on the wall, if there is one. Pages go on by themselves: they are turned first only where somebody has begun to
 * turn them, and where they are the steps of a count.
 * @param {Stage} stage @param {Seen} seen @param {1 | -1} by @returns {Step | null}
 */
export function turned(stage, { page, pages, story, posters }, by) {
  const option = stage.view === 'item' ? posterBeside(posters, stage.option, by) : null;
  if (option !== null) return { do: 'turn', item: stage.item ?? '', option };
  const to = (stage.page ?? page) + by;
  const is_on = stage.item !== null && (stage.page !== undefined || story || stage.view === 'plan');
  return is_on && to >= 1 && to <= pages ? { do: 'turn', item: stage.item ?? '', page: to } : null;
}

/**
 * The item that an arrow or a clicker brings to the stage, or null at either end. A stage that shows no item (join,
 * black) comes back to the one it had.
 * @param {Stage} stage
 * @param {Item[]} items
 * @param {1 | -1} by
 * @returns {Item | null}
 */
export function neighbour(stage, items, by) {
  const at = items.findIndex((item) => item.id === stage.item);
  if (at < 0) return by > 0 ? (items[0] ?? null) : null;
  if (stage.view === 'black' || stage.view === (by > 0 ? 'join' : 'questions')) return items[at];
  return items[at + by] ?? null;
}

/** @param {Item} item @param {Stage} stage */
export function isShown(item, stage) {
  const is_its_view =
    stage.view === 'item' || stage.view === 'groups' || (stage.view === 'questions' && !!item.questions);
  return stage.item === item.id && is_its_view;
}

/** @param {Item} item @returns {Step} */
const carrying = (item) => ({ do: 'carry', item: item.id });

/** @param {Item} item @returns {Step} */
function show(item) {
  return { do: 'show', item: item.id, view: 'item' };
}

/** Where tables wrote down projects, the day ends with the plan. @param {Item} item @param {Item[]} items @returns {Step | null} */
const toPlan = (item, items) =>
  items.some((each) => isByTables(each) && each.status === 'closed') ? { do: 'plan', item: item.id } : null;

/** @param {Item} item @param {Item[]} items @returns {Step | null} */
function onward(item, items) {
  const after = items[items.indexOf(item) + 1];
  return after ? show(after) : null;
}
