// The verdict above a result on the phone. The bars under it mark the winners, so it counts several and names only a single one.

/** @typedef {import('../../shared/wire.js').Tally} Tally */

/** The sentences that name winners, and those that count them. @type {Record<string, string>} */
const COUNTING = { adopted: 'adopted_many', elected_names: 'elected_count' };

/** @param {Tally} tally @returns {Tally} */
export function withShortVerdict(tally) {
  const says = tally.sheet?.says?.map((said) => {
    const n = said.options?.options?.length ?? 0;
    return n > 1 && COUNTING[said.say] ? { say: COUNTING[said.say], n } : said;
  });
  return { ...tally, sheet: { ...tally.sheet, says } };
}
