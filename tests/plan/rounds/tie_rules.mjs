// What any reader assumes of a tie among priorities, and of the ways to settle it. Each function yields the rules that are broken.

import { isDeepStrictEqual } from 'node:util';

import { itemsInOrder } from '../../../web/shared/store.js';
import { wordsIn } from './annulment_wording.mjs';

const castIn = (steps, item, round) =>
  steps.filter((step) => step.type === 'cast' && step.item === item.id && step.round === round);

/** The only option that a revealed runoff of this round chose. */
function runoffWinner(state, steps, round) {
  const runoff = itemsInOrder(state).find(({ runoff_of }) => runoff_of?.round === round),
    choices = new Set(runoff ? castIn(steps, runoff, 1).map(({ ballot }) => ballot.choice) : []);
  return runoff?.status === 'closed' && runoff.revealed && choices.size === 1 ? [...choices] : undefined;
}

/**
 * The outcome of a closed round, from its ballots and the commands alone. Reopening a round undoes the facilitator's choice.
 * @returns {{points: object, adopted: string[], tied: string[], is_widened: boolean} | undefined} `tied`: those that are still undecided
 */
export function expectedPriorities(state, vote, round, steps) {
  if (vote.role !== 'priorities' || !round) return undefined;
  const ids = vote.options.map(({ id }) => id),
    ballots = castIn(steps, vote, round).map(({ ballot }) => ballot.points ?? {}),
    points = Object.fromEntries(ids.map((id) => [id, ballots.reduce((sum, given) => sum + (given[id] ?? 0), 0)])),
    { seats } = vote.params,
    least = Object.values(points).sort((a, b) => b - a)[seats - 1],
    clear = ids.filter((id) => points[id] > least),
    level = ids.filter((id) => points[id] === least);
  const is_latest = round === vote.round,
    last_step = steps.findLast(
      (step) =>
        step.item === vote.id && (step.do === 'tiebreak' ? step.round === round : step.do === 'open' && is_latest),
    ),
    chosen = clear.length + level.length === seats ? level : (last_step?.options ?? runoffWinner(state, steps, round)),
    adopted = [...clear, ...(chosen ?? [])].sort();
  return { points, adopted, tied: chosen ? [] : level, is_widened: adopted.length > seats };
}

/** @param {object} outcome from `expectedPriorities` @param {Record<string, object>} screens the readings that show its figures, by name */
export function* tieScreenRules({ points, adopted, tied, is_widened }, screens) {
  for (const [name, { counts, marked, tagged, verdict }] of Object.entries(screens)) {
    if (!isDeepStrictEqual(counts, points))
      yield `the ${name} shows the points that were given, however a tie is settled`;
    if (String(marked) !== String(adopted)) yield `the ${name} marks the adopted options, and no tied one`;
    if (/are tied/.test(verdict) !== tied.length > 0)
      yield `the ${name} says that options are tied until that is settled`;
    if (is_widened && /broke|runoff/.test(verdict)) yield `the ${name} names no winner of a tie after Adopt both`;
    if (is_widened && tagged.length > 0) yield `the ${name} tags no option as tied after Adopt both`;
    const number = /(\d+) options? adopted/.exec(verdict)?.[1];
    if (number && Number(number) !== adopted.length) yield `the ${name} counts the adopted options`;
  }
  if (screens.projector && screens.console.controls.includes('Settle the tie') !== tied.length > 0)
    yield 'the console offers to settle a tie exactly while there is one';
}

/** @param {{objectives: string[], page: string, report: string}} documents the ids of the objectives, and two texts */
export function* tieDocumentRules(vote, { adopted, tied, is_widened }, { objectives, page, report }) {
  if (objectives.some((id) => tied.includes(id))) yield 'an option is no objective while it is tied';
  if (tied.length === 0 && String([...objectives].sort()) !== String(adopted))
    yield 'the objectives are the options that the ballots and the tie-break adopt';
  const notice = `Adopted ${adopted.length} planned ${vote.params.seats}`;
  if (is_widened && ![page, report].every((text) => wordsIn(text).includes(notice)))
    yield 'after Adopt both, the documents say that more were adopted than planned';
  const [official_result] = page.split('Check code'); // other rounds follow, with their own outcomes
  if (!is_widened && /adopted together|All tied options/.test(official_result))
    yield 'the printed result speaks of Adopt both only if that decided the official round';
}
