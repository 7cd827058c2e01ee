// The facilitator's corrections of projects in a replayed log. They change no count, but a table cannot overwrite one it has not seen.

/** @typedef {import('./recount.js').Item} Item */
/** @typedef {import('./recount.js').Round} Round */

/** @param {Item} item @param {any} entry of type `project` @returns {string | null} why it is refused */
export function correctProject(item, entry) {
  const round = item.rounds[(entry.round ?? item.rounds.length) - 1],
    table = /^(.+)-\d+$/.exec(entry.option)?.[1];
  if (item.method !== 'sheets' || !round || !table || item.options.every(({ id }) => id !== table)) return 'bad-act';
  if (round.status === 'waiting') return 'not-open';
  round.corrected.set(table, entry.entry);
  return null;
}

/** Whether a table wrote this before it saw the last correction. @param {Round} round @param {any} ballot */
export const isOvertaken = (round, ballot) =>
  ballot?.seen !== undefined && ballot.seen < (round.corrected.get(ballot.table) ?? 0);
