// Hands the outcome of each runoff to the round whose tie it settles. decision.js applies it there.

import { officialRound } from './commands.js';
import { decisionOf } from './decision.js';
import { countRound } from './round.js';

/** @typedef {import('./replay.js').Item} Item */
/** @typedef {{item: string, options: string[], adopted: string[], tied: string[]}} Runoff */

/** @param {Item} item @returns {Runoff[]} one, or none if it has decided nothing that was announced */
function outcomeOf(item) {
  const round = officialRound(item);
  if (!round?.is_announced) return [];
  const { is, options: adopted = [], open = [] } = decisionOf(item, round, countRound(item, round));
  if (is !== 'adopted' && is !== 'tied') return [];
  return [{ item: item.id, options: item.options.map(({ id }) => id), adopted, tied: is === 'tied' ? open : [] }];
}

/** After an accepted entry. @param {Map<string, Item>} items @param {string} id of the item that it named @returns {boolean} whether an outcome changed */
export function updateRunoffs(items, id) {
  const { runoff_of: link, rounds = [] } = items.get(id) ?? {},
    tied = link && items.get(link.item)?.rounds[link.round - 1];
  if (!tied) return false;
  const before = JSON.stringify(tied.runoffs ?? []);
  for (const round of rounds)
    round.is_announced = round.status === 'closed' && (round.is_announced || round.is_revealed);
  tied.runoffs = [...items.values()]
    .filter(({ runoff_of }) => runoff_of?.item === link.item && runoff_of.round === link.round)
    .sort((a, b) => (a.opened ?? 0) - (b.opened ?? 0))
    .flatMap(outcomeOf);
  return JSON.stringify(tied.runoffs) !== before;
}
