// Repeats a secret vote as an anonymous one. A vote's secrecy is fixed once it has opened, so a new item takes over its role.

import { randomId } from '../../shared/random_id.js';
import { itemsInOrder } from '../../shared/store.js';
import { derivedVote } from '../editor/derived_vote.js';
import { definitionOf } from '../editor/item_definition.js';
import { afterRunoffs } from '../editor/item_place.js';
import { isEditable } from '../state/ui.js';

/**
 * The commands, in order: add the closed vote's copy, and point the votes that wait for its outcome at the copy.
 * @param {State} state @param {Item} item @param {string} id of the copy
 * @returns {Act[]}
 */
export function askAgainActs(state, item, id) {
  const dependants = itemsInOrder(state).filter((other) => other.carries === item.id && isEditable(state, other));
  /** @type {Act[]} */
  const relinking = dependants.map((other) => ({
    do: 'replace',
    item: other.id,
    what: definitionOf(other, { carries: id }),
  }));
  const what = derivedVote(item, { id, secrecy: 'pseudonymous' }, { groups: state.workshop?.groups });
  return [{ do: 'add', after: afterRunoffs(state, item.id), what }, ...relinking];
}

/** Opens the copy. Stops at the first refusal, which the console shows. @param {Desk} desk @param {Item} item */
export async function askAgain(desk, item) {
  const id = `vote-${randomId().slice(0, 8)}`;
  for (const act of askAgainActs(desk.state, item, id)) if (!(await desk.perform(act)).done) return;
  await desk.commands.open(desk.state.items[id]);
}
