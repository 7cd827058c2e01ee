// The facilitator's corrections of projects in a replayed log. They change no count, but a table cannot overwrite one it has not seen.

/** @typedef {import('./recount.js').Item} Item */
/** @typedef {import('./recount.js').Round} Round */

/** @param {Item} item @param {any} entry of type `project` @returns {string | null} why it is refused */
export function correctProject(item, entry) {
  const round = item.rounds[(entry.round ?? item.rounds.length) - 1],
    table = /^(.+)-\d+$/.exec(entry.option)?.[1];
  if (item.method !== 'sheets' || !round || !table || item.options.every(({ id }) => id !== table)) return 'bad-act';
  if (round.status === 'waiting') return 'not-open';
  const sheet = /** @type {any} */ (round.ballots.get(`table-${table}`))?.ballot.sheets?.[
      Number(entry.option.slice(table.length + 1)) - 1
    ],
    isStale = Object.entries(entry.was ?? {}).some(
      ([name, text]) => text !== (sheet?.[name]?.trim() ? sheet[name] : ''),
    );
  if (isStale || (entry.base ?? 0) !== (round.corrected.get(entry.option) ?? 0)) return 'overtaken';
  if (entry.set?.status !== undefined || entry.set?.news !== undefined) {
    if (round.status !== 'closed' || item.rounds[item.rounds.length - 1].status === 'open') return 'bad-act';
    item.has_progress = true;
  }
  round.corrected.set(entry.option, entry.entry);
  return null;
}

/** Whether a table wrote this before it saw the last correction. @param {Round} round @param {any} ballot */
export const isOvertaken = (round, ballot) =>
  ballot?.seen >= 0 &&
  [...round.corrected].some(([id, entry]) => id.slice(0, -2) === ballot.table && ballot.seen < entry);
