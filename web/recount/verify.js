// Verifies the server's results against its log.

import { compareRounds } from './compare.js';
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

/** @typedef {{item: string, round: number} & Record<string, unknown>} DisplayedRound the fields of a round as a page has them */

/**
 * The log is read only up to the entry that the results are of, so that an open round can be compared too.
 * @param {{results: Blob, log: Blob, displayed?: DisplayedRound[]}} input `displayed` is compared as well as the results
 * @param {(share: number) => void} [progress] @returns {Promise<Verification>}
 */
export async function verify({ results, log, displayed = [] }, progress = () => {}) {
  const shown = JSON.parse(await results.text()),
    nothing = { problem: '', verdicts: [], book: null };
  // While a secret vote is open the log ends at its opening, but the results go on.
  if (shown.log_until !== undefined) return { ...nothing, status: 'withheld' };
  if (shown.counting) return { ...nothing, status: 'failed', problem: 'counting' };
  for (const { id, rounds } of shown.items)
    for (const one of displayed.filter(({ item }) => item === id)) {
      const listed = rounds.find((/** @type {DisplayedRound} */ { round }) => round === one.round);
      rounds.push({ ...listed, ...one, is_displayed: true });
    }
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
  const verdicts = compareRounds(book, shown, (share) => progress(REPLAY_SHARE + (1 - REPLAY_SHARE) * share)),
    is_short = book.entries < shown.entry,
    is_right = !is_short && book.faults.length === 0 && verdicts.every(({ differences }) => differences.length === 0);
  return {
    status: is_right ? 'right' : 'wrong',
    problem: is_short ? 'log-short' : '',
    verdicts,
    book: summaryOf(book),
  };
}
