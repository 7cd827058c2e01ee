// Which downloads a workshop has, and which of them come first. Pure.

import { hasBegun } from '../shared/current_round.js';
import { hasCheckCodes, hasStrategy } from '../shared/purpose.js';
import { itemsInOrder } from '../shared/store.js';

/** @typedef {import('./downloads.js').Format} Format */
/** @typedef {{name: string, formats: Format[]}} Row `name` follows "file_" in the key of its heading */

/** @param {import('../shared/store.js').State} state @returns {{main: Row[], more: Row[]}} */
export function downloadRows(state) {
  const held = itemsInOrder(state).filter(hasBegun),
    has_results = held.length > 0,
    has_strategy = hasStrategy(state);
  /** @type {{main: Row[], more: Row[]}} */
  const rows = { main: [], more: [] };
  /** @param {boolean} is_main @param {string} name @param {Format[]} formats */
  const add = (is_main, name, ...formats) => rows[is_main ? 'main' : 'more'].push({ name, formats });

  if (has_results) add(true, 'votes', 'votes', 'votes-csv');
  add(has_results, 'pdf', 'pdf');
  if (has_strategy) add(has_results, 'plan', 'plan');
  // Without a strategy, the format "plan" gives the minutes.
  add(!has_strategy && hasCheckCodes(state), 'minutes', has_strategy ? 'minutes' : 'plan');
  add(false, 'results', 'slides');
  if (has_strategy) add(false, 'strategy_slides', 'strategy-slides');
  for (const format of /** @type {const} */ (['archive', 'xlsx', 'report'])) add(false, format, format);
  add(false, 'events', 'csv', 'jsonl');
  add(false, 'agenda', 'agenda');
  return rows;
}
