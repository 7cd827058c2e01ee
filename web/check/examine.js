// Verifies one log file. It is read piece by piece by the library and by the independent recount, and then each round of the one is
// compared with that of the other. No piece is kept.

import { compareVote } from '../recount/compare.js';
import { METHODS } from '../shared/question_types.js';
import { officialRound } from '../recount/commands.js';
import { noticesOf } from '../recount/notices.js';
import { createReplay, summaryOf } from '../recount/replay.js';
import { describeRound, votesOf } from '../recount/results.js';
import { ballotsOf } from '../recount/round.js';
import { detectEncoding } from '../shared/text_input.js';
import { createSignatureCheck } from './signatures.js';

/** @typedef {import('../recount/compare.js').Verdict} Verdict */
/** @typedef {import('../recount/replay.js').Recount} Recount */
/** @typedef {import('../shared/wire.js').Tally} Tally */
/** @typedef {import('./library.js').Finding} Finding */
/** @typedef {import('./library.js').Library} Library */
/**
 * @typedef {object} Examined
 * @property {'done'|'bad-key'|'bad-code'|'not-a-log'|'failed'} end
 * @property {string} [problem] with the key or the code
 * @property {Finding|null} finding null without the library
 * @property {Finding} [signatures] in its place
 * @property {import('../recount/replay.js').Summary|null} book of the independent recount
 * @property {import('../shared/wire.js').Workshop|null} workshop none of an altered log
 * @property {Tally[]} tallies
 * @property {Verdict[]} verdicts
 * @property {number} took_ms
 */

const PIECE = 128 * 1024;

/** @param {Blob | Uint8Array} log @param {number} at */
async function pieceOf(log, at) {
  if (log instanceof Uint8Array) return log.slice(at, at + PIECE);
  try {
    return new Uint8Array(await log.slice(at, at + PIECE).arrayBuffer());
  } catch (error) {
    throw Object.assign(new Error(/** @type {Error} */ (error).message), { name: 'Unreadable' });
  }
}

/**
 * Rejects with an error named Unreadable if the browser cannot read the file: it was moved, or its disk is gone.
 * @param {Blob | Uint8Array} log @param {import('./library.js').Knows} knows @param {Library | null} library
 * @param {{progress: (share: number) => void, now?: () => number}} world
 * @returns {Promise<Examined>}
 */
export async function examine(log, knows, library, { progress, now = () => performance.now() }) {
  const began = now();
  /** @type {Examined} */
  const result = { end: 'done', finding: null, book: null, workshop: null, tallies: [], verdicts: [], took_ms: 0 };
  const signatures = library ? null : createSignatureCheck(knows),
    begun = signatures?.begun ?? library?.begin(knows);
  if (begun?.problem) return { ...result, end: begun.of === 'code' ? 'bad-code' : 'bad-key', problem: begun.problem };
  const second = createReplay();
  /** @param {string} line */
  function addLine(line) {
    second.add(line);
    signatures?.add(line);
  }
  let decoder = new TextDecoder();
  let rest = '';
  const size = log instanceof Uint8Array ? log.length : log.size;
  for (let at = 0; at < size; at += PIECE) {
    const bytes = await pieceOf(log, at);
    if (at === 0) decoder = new TextDecoder(detectEncoding(bytes), { ignoreBOM: true });
    library?.add(bytes);
    const lines = (rest + decoder.decode(bytes, { stream: true })).split('\n');
    rest = lines.pop() ?? '';
    lines.forEach(addLine);
    progress(0.9 * Math.min(1, (at + PIECE) / size));
  }
  rest += decoder.decode();
  result.finding = library?.finish() ?? null;
  const is_cut_off = result.finding?.cut_off ?? (rest.startsWith('{') && !rest.trimEnd().endsWith('}'));
  if (!is_cut_off) addLine(rest);
  const book = second.finish();
  result.book = summaryOf(book);
  if (result.finding?.not_a_log ?? (!book.entries && size > 0)) return { ...result, end: 'not-a-log' };
  if (signatures) result.signatures = signatures.finish(book, is_cut_off);
  if (library) result.workshop = result.finding?.workshop ?? null;
  else if (result.signatures?.verdict !== 'altered') result.workshop = workshopOf(book);
  const items = result.workshop?.items ?? [],
    votes = votesOf(book);
  for (const [index, item] of items.entries()) {
    const vote = votes.find(({ id }) => id === item.id),
      rounds = (item.rounds ?? []).map((round) => {
        const tally = library ? library.tally(item.id, round.round) : tallyOf(book, item.id, round.round);
        result.tallies.push(tally);
        return { ...round, ...tally, check: round.check };
      });
    if (library) result.verdicts.push(...compareVote(book, vote, { ...item, rounds }));
    progress(0.9 + (0.1 * (index + 1)) / items.length);
  }
  return { ...result, took_ms: now() - began };
}

/** Without the library, only sums have bars. @param {string} method */
function formOf(method) {
  const { form, unit, has_shares } = METHODS[method];
  return {
    result: form,
    unit,
    shares: has_shares,
    chart: { kind: form === 'sums' ? 'bars' : form === 'histogram' ? form : 'none', unit, ranked: true },
  };
}

/** @param {Recount} book @param {import('../recount/replay.js').Item} item */
function voteOf(book, item) {
  const { id, kind, title, options, method, params, secrecy, approving, rounds } = item,
    { status, is_revealed } = rounds[rounds.length - 1];
  return {
    ...{ id, kind, title, options, method, params, secrecy, in_favour: approving, form: formOf(method) },
    ...{ round: rounds.length, status, revealed: !!is_revealed, stands: officialRound(item)?.round },
    rounds: rounds.map((one) => ({
      round: one.round,
      status: one.status,
      check: one.check,
      void: one.void,
      void_options: Object.fromEntries(one.void_options),
      ballots: ballotsOf(one),
      notices: noticesOf(book, item, one),
    })),
  };
}

/** The workshop as far as the count in JavaScript knows it. @param {Recount} book @returns {import('../shared/wire.js').Workshop | null} */
function workshopOf(book) {
  if (book.faults.length > 0 || book.newer > 0) return null;
  const items = votesOf(book).map((item) => voteOf(book, item));
  const groups = [...book.context.groups].map(([id, name]) => ({ id, name }));
  return /** @type {any} */ ({ code: book.code, title: book.title, sample: false, groups, items });
}

/** @param {Recount} book @param {string} id @param {number} number @returns {Tally} */
function tallyOf(book, id, number) {
  const item = /** @type {import('../recount/replay.js').Item} */ (book.items.get(id)),
    tally = { item: id, entry: book.entries, ...describeRound(book, item, item.rounds[number - 1]) };
  // Pages expect whole numbers as numbers, as the server sends them.
  const result = /** @type {any} */ (tally.result);
  for (const name of result ? ['ballots', 'empty', 'invalid', 'counted'] : []) result.turnout[name] *= 1;
  return /** @type {any} */ (tally);
}
