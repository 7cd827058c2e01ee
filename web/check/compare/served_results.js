// Results that the server counted, for a page without the WebAssembly library. They take the library's place, so the recount in
// JavaScript is still compared with them. No signature is checked.

/**
 * @typedef {object} Served the answer of `comparison.json`
 * @property {number} entries
 * @property {number} created seconds since 1970
 * @property {number} voters
 * @property {import('../../shared/wire.js').Workshop} workshop
 * @property {import('../../shared/wire.js').Tally[]} tallies
 * @property {import('../../shared/wire.js').Plan} plan
 */

/** @param {Served} served @returns {import('../library.js').Library} */
export const asLibrary = ({ entries, created, voters, workshop, tallies, plan }) => ({
  begin: () => ({}),
  add() {},
  finish: () => ({
    ...{ verdict: 'unproven', covered: 0, proven: 0, until: -1, codes: [], code: '', key: null },
    ...{ resaved: false, cut_off: false, not_a_log: false, key_from_file: false, kept_matches: false },
    ...{ entries, created, voters, workshop },
  }),
  tally: (item, round) =>
    /** @type {import('../../shared/wire.js').Tally} */ (
      tallies.find((one) => one.item === item && one.round === round)
    ),
  plan: () => plan,
});
