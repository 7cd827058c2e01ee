// Verifies the server's results against its log.

import { compareRounds } from './compare.js';
import { compareDisplayed } from './compare_displayed.js';
import { createReplay, summaryOf } from './replay.js';

/** The share of the time that replaying takes, roughly. Counting takes the rest. */
const REPLAY_SHARE = 0.85;
const PIECE_BYTES = 128 * 1024;

/**
 * @typedef {object} Verification
 * @property {'right'|'wrong'|'withheld'|'failed'} status
 * @property {string} problem `newer`, `counting`, `log-short` or ''
 * @property {import('./compare.js').Verdict[]} verdicts
 * @property {import('./replay.js').Summary | null} book
 */

/** @typedef {import('./compare.js').Verdict} Verdict */

/** One verdict for each round, with the differences of all its comparisons. @param {Verdict[]} verdicts */
function joined(verdicts) {
  /** @type {Map<string, Verdict>} */
  const by_round = new Map();
  for (const verdict of verdicts) {
    const key = `${verdict.item}/${verdict.round}`,
      first = by_round.get(key);
    by_round.set(key, first ? { ...first, differences: [...first.differences, ...verdict.differences] } : verdict);
  }
  return [...by_round.values()];
}

/**
 * The log is read only up to the entry that the results are of, so that an open round can be compared too.
 * @param {{results: Blob, log: Blob, displayed?: import('./compare_displayed.js').Displayed}} input `displayed` is compared as well as the results
 * @param {(share: number) => void} [progress] @returns {Promise<Verification>}
 */
export async function verify({ results, log, displayed }, progress = () => {}) {
  const shown = JSON.parse(await results.text()),
    nothing = { problem: '', verdicts: [], book: null };
  // While an unsealed secret vote of the oldest releases is open, the log ends at its opening, but the results go on.
  if (shown.log_until !== undefined) return { ...nothing, status: 'withheld' };
  const is_incomplete = displayed?.votes.some(({ rounds }) => rounds.some(({ tally }) => tally.short));
  if (shown.counting || is_incomplete) return { ...nothing, status: 'failed', problem: 'counting' };
  const replay = createReplay(shown.entry),
    decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  let rest = '';
  for (let at = 0; at < log.size; at += PIECE_BYTES) {
    progress((REPLAY_SHARE * at) / log.size);
    const piece = await log.slice(at, at + PIECE_BYTES).arrayBuffer(),
      lines = (rest + decoder.decode(piece, { stream: true })).split('\n');
    rest = lines.pop() ?? '';
    lines.forEach(replay.add);
  }
  replay.add(rest + decoder.decode());
  const book = replay.finish();
  if (book.newer > 0) return { ...nothing, status: 'failed', problem: 'newer' };
  const verdicts = joined([
      ...compareRounds(book, shown, (share) => progress(REPLAY_SHARE + (1 - REPLAY_SHARE) * share)),
      ...(displayed ? compareDisplayed(book, shown, displayed) : []),
    ]),
    is_short = book.entries < shown.entry,
    is_right = !is_short && book.faults.length === 0 && verdicts.every(({ differences }) => differences.length === 0);
  return {
    status: is_right ? 'right' : 'wrong',
    problem: is_short ? 'log-short' : '',
    verdicts,
    book: summaryOf(book),
  };
}
