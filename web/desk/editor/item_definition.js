// Turns an item as the server reports it back into its agenda definition, for `add` and `replace`. Pure.

/** @typedef {import('../../shared/wire.js').Item} Item */

const MEMBERS = new Set([
  ...['id', 'kind', 'title', 'note', 'options', 'method', 'params', 'secrecy', 'results', 'batch', 'decides'],
  ...['shuffle', 'seconds', 'then', 'as', 'carries'],
]);

/** @param {Item} item @param {Partial<Item>} [changes] an undefined value removes the member @returns {Record<string, unknown>} */
export const definitionOf = (item, changes) =>
  Object.fromEntries(
    Object.entries({ ...item, ...changes }).filter(([name, value]) => MEMBERS.has(name) && value !== undefined),
  );
