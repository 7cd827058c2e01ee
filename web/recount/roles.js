// The entry `role`, which changes how a result is worded and never how it is counted.

import { METHODS, decides } from '../shared/question_types.js';

/** @typedef {import('./replay.js').Item} Item */

const QUADRANTS = 'opportunities,strengths,threats,weaknesses';

/** @param {Item} item @param {string} role @param {string} [approving] of a motion */
function fits(item, role, approving) {
  if (item.runoff_of || item.method === 'sheets' || item.params.reasons) return false;
  if (item.in_favour) return role === 'motion' && approving === item.in_favour;
  switch (role) {
    case 'poll':
    case 'aside':
    case 'evaluation':
      return !decides(item);
    case 'profile':
      return !decides(item) && item.method === 'plurality' && item.secrecy === 'secret';
    case 'vision':
      return decides(item) && item.method !== 'words';
    case 'swot':
      return String(item.own.categories?.map((/** @type {{id: string}} */ { id }) => id).sort()) === QUADRANTS;
    case 'motion': {
      const is_two_way = item.method === 'plurality' && item.options.length === 2;
      return is_two_way && decides(item) && item.options.some(({ id }) => id === approving);
    }
    case 'decision':
    case 'election':
      return decides(item);
    case 'funding':
      return decides(item) && METHODS[item.method].form === 'budget';
    default:
      return ['volunteers', 'priorities', 'projects'].includes(role) && !['words', 'number'].includes(item.method);
  }
}

/** @param {Item[]} items all of the workshop @param {Item} item @param {any} entry @returns {string | null} why it is refused */
export function correctRole(items, item, { role, option = item.approving }) {
  if (!fits(item, role, option)) return 'bad-act';
  item.role = role;
  item.approving = role === 'motion' ? option : undefined;
  for (const runoff of items) if (runoff.runoff_of?.item === item.id) runoff.role = role;
  return null;
}
