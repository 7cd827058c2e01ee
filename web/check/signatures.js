// Checks a log's signatures and check codes where the WebAssembly library is missing. It reaches the verdict of `sawt verify`, but
// says less about where a log was altered. Pure.

import { fromBase64, sameBytes } from '../shared/bytes.js';
import { createTree, nodeHash, shortCode } from '../shared/merkle.js';
import { openCheckpoint, readNoteKey } from '../shared/signed_note.js';

/** @typedef {import('./library.js').Finding} Finding */
/** @typedef {import('../shared/signed_note.js').Checkpoint} Checkpoint */

/** Entries that change no result, so that a check code from before them still proves the results. */
const KEEPS_RESULTS = new Set(
  'workshop format join ask upvote show freeze thaw countdown refused move lock unlock archive unarchive project questions moderate chart'.split(
    ' ',
  ),
);

/** @param {string} typed @returns {string[] | null} null unless it is whole check codes */
function readCodes(typed) {
  const letters = typed
    .replace(/[\u0660-\u0669\u06f0-\u06f9]/gu, (digit) => String(digit.charCodeAt(0) % 16))
    .toUpperCase()
    .replace(/[^0-9A-Z]/gu, '')
    .replace(/O/gu, '0')
    .replace(/[IL]/gu, '1');
  if (letters === '' || letters.length % 8 !== 0 || letters.includes('U')) return null;
  return (letters.match(/.{8}/gu) ?? []).map((code) => `${code.slice(0, 4)}-${code.slice(4)}`);
}

/** @param {Uint8Array[]} leaves at least one @returns {Uint8Array} */
function rootOf(leaves) {
  if (leaves.length === 1) return leaves[0];
  const half = 2 ** Math.floor(Math.log2(leaves.length - 1));
  return nodeHash(rootOf(leaves.slice(0, half)), rootOf(leaves.slice(half)));
}

/** @param {string} note @param {string} key_text @returns {Checkpoint | null} null unless that key has signed it */
function signedBy(note, key_text) {
  const key = readNoteKey(key_text),
    point = 'problem' in key ? key : openCheckpoint(note, key);
  return 'problem' in point ? null : point;
}

/** What earlier servers signed when the workshop left them. @param {string} note */
const transfersIn = (note) =>
  [...note.matchAll(/^transferred (\S+) (\S+)$/gmu)].map(([, key, coded]) => {
    const own = new TextDecoder().decode(fromBase64(coded) ?? new Uint8Array());
    return { key, point: own.split('\n')[3] === 'transfer' ? signedBy(own, key) : null };
  });

/** @param {import('./library.js').Knows} knows */
export function createSignatureCheck(knows) {
  const typed = knows.code ? readCodes(knows.code) : [],
    codes = (typed ?? []).map((code) => ({ code, entry: 0, receipt: false })),
    tree = createTree();
  /** @type {Uint8Array[]} */
  const leaves = [];
  /** @type {number[]} */
  const times = [];
  /** @type {number[]} */
  const project_updates = [];
  /** @type {{key: string, note: string} | null} */
  let closing = null;
  let last_vote = 0,
    has_runoff = false,
    has_end = false,
    is_misplaced = false;

  /** @param {string} line @param {any} entry */
  function addEntry(line, entry) {
    const leaf = tree.add(line),
      at = leaves.push(leaf),
      is_reveal = entry.type === 'reveal' || entry.type === 'hide';
    times.push(Date.parse(entry.at) / 1000);
    has_runoff ||= line.includes('"runoff_of"');
    if (is_reveal ? has_runoff : !KEEPS_RESULTS.has(entry.type)) last_vote = at;
    if (entry.type === 'project') project_updates.push(at);
    for (const one of codes)
      if (one.code === shortCode(tree.root())) Object.assign(one, { entry: at, receipt: false });
      else if (one.entry === 0 && one.code === shortCode(leaf)) Object.assign(one, { entry: at, receipt: true });
  }

  /** @param {import('../recount/replay.js').Recount} book @param {boolean} cut_off @returns {Finding} */
  function finish(book, cut_off) {
    const fits = (/** @type {Checkpoint | null} */ point) =>
      point?.origin.endsWith(`/${book.code}`) === true &&
      point.size > 0 &&
      point.size <= leaves.length &&
      sameBytes(rootOf(leaves.slice(0, point.size)), point.root);
    const signed = closing && signedBy(closing.note, closing.key),
      transfers = transfersIn(closing?.note ?? ''),
      signers = [...transfers, ...(closing ? [{ key: closing.key, point: signed }] : [])],
      own = signers.filter(({ key }) => key === knows.key),
      keys = [knows.key, ...signers.map(({ key }) => key)],
      kept = knows.checkpoint ? (keys.map((key) => signedBy(knows.checkpoint, key)).find(Boolean) ?? null) : undefined;
    const is_end_wrong = closing
      ? signed?.size !== leaves.length ||
        !signers.every(({ point }) => fits(point)) ||
        (!!knows.key && own.length === 0)
      : has_end && !cut_off;
    const has_added_ballot = book.refusals.some(({ reason }) => reason === 'card-needed'),
      flaw = [
        (is_end_wrong || is_misplaced || has_added_ballot || (!cut_off && kept && !fits(kept))) && 'checkpoint',
        !cut_off && codes.some(({ entry }) => entry === 0) && 'code',
      ].find(Boolean);
    const proven = cut_off
        ? 0
        : Math.max(
            0,
            ...own.map(({ point }) => point?.size ?? 0),
            ...codes.map((one) => (one.receipt ? 0 : one.entry)),
          ),
      reaches = proven > 0 && proven >= last_vote && book.newer === 0 && kept !== null;
    return {
      verdict: flaw || book.faults.length > 0 ? 'altered' : reaches ? 'sound' : 'unproven',
      ...{
        entries: leaves.length,
        covered: signed?.size ?? 0,
        proven,
        until: times[(proven || leaves.length) - 1] || -1,
      },
      ...{ codes: codes.filter(({ entry }) => entry > 0), code: shortCode(tree.root()) },
      ...{ resaved: book.resaved, cut_off, not_a_log: false, newer: book.faults.length > 0 ? 0 : book.newer },
      ...{ key: (signed && closing?.key) ?? null, key_from_file: closing?.key !== knows.key },
      ...{ kept_matches: !!kept && fits(kept), bad_checkpoint: kept === null },
      earlier_signers: transfers.map(({ key, point }) => ({ key, entries: point?.size ?? 0 })),
      unproven_updates: project_updates.filter((at) => at > proven).length,
      ...(flaw && { fault: { what: flaw, entry: 0, line: 0, text: '' } }),
    };
  }

  const key = knows.key ? readNoteKey(knows.key) : {};
  return {
    /** With what the reader typed. @type {{problem?: string, of?: 'key' | 'code'}} */
    begun: typed
      ? { ...('problem' in key && { problem: String(key.problem), of: 'key' }) }
      : { problem: 'is no check code', of: 'code' },
    /** @param {string} raw the next line, without its line feed */
    add(raw) {
      const line = raw.replace(/^\ufeff|\r$/gu, '');
      if (line.trim() === '') return;
      /** @type {any} */
      let entry = {};
      try {
        entry = JSON.parse(line) ?? {};
      } catch {
        // The recount reports it.
      }
      const is_end = entry.type === 'leaves' || entry.type === 'checkpoint';
      is_misplaced ||= closing !== null || (has_end && !is_end);
      has_end ||= is_end;
      if (entry.type === 'checkpoint') closing = { key: String(entry.key), note: String(entry.note) };
      if (!is_end) addEntry(line, entry);
    },
    finish,
  };
}
