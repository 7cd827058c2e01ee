// Takes a log file line by line. It keeps the hash of each entry and the export trailer, and replays the entries up to the first line
// that cannot be replayed. Pure.

import { createReplay } from '../recount/replay.js';
import { leafHash } from '../shared/merkle.js';
import { createActivity } from './activity.js';
import { isCutOff, isTrailerLine, readEntry, readTrailerLine } from './log_lines.js';

/** @typedef {import('./alteration.js').Fault} Fault */
/**
 * @typedef {object} LogFile
 * @property {Uint8Array[]} hashes of the entries, and of the lines that stand in the place of one
 * @property {number[]} lines the line number of each of these, from 1
 * @property {Uint8Array[]} listed the hashes that the trailer lists
 * @property {number[]} listed_lines the line number of each of these
 * @property {(import('./log_lines.js').Signature & {line: number}) | null} signature the last line of the trailer
 * @property {number | null} before_trailer how many entries stand before the trailer; null if there is none
 * @property {Fault | null} bad_entry the first line that cannot be replayed
 * @property {Fault | null} bad_trailer the first line of the trailer that is damaged or misplaced
 * @property {boolean} has_log_line
 * @property {boolean} resaved an editor added a byte-order mark, Windows line ends or empty lines
 * @property {boolean} cut_off
 * @property {import('../recount/replay.js').Recount} book
 * @property {import('./activity.js').Activity} activity
 */

export function createLogFile() {
  const { activity, note } = createActivity(),
    replay = createReplay(Infinity, note);
  /** @type {LogFile} */
  const file = {
    ...{ hashes: [], lines: [], listed: [], listed_lines: [], signature: null, before_trailer: null },
    ...{ bad_entry: null, bad_trailer: null, has_log_line: false, resaved: false, cut_off: false },
    ...{ book: replay.book, activity },
  };
  let number = 0,
    has_windows_ends = false;

  /** @param {string} line */
  function addEntry(line) {
    const entry = readEntry(line),
      place = file.hashes.push(leafHash(line));
    file.lines.push(number);
    file.has_log_line ||= entry !== null;
    if (file.bad_entry || file.book.newer > 0) return;
    if (entry && entry.entry !== place) {
      file.bad_entry = { what: entry.entry > place ? 'missing' : 'repeated', entry: place, line: number };
      return;
    }
    if (entry) replay.add(line);
    if (!entry || file.book.faults.length > 0 || (file.book.code === '' && file.book.newer === 0))
      file.bad_entry = { what: 'changed', entry: place, line: number };
  }

  /** @param {string} line @returns {Fault['what'] | null} */
  function addTrailerLine(line) {
    const read = readTrailerLine(line);
    file.before_trailer ??= file.hashes.length;
    if (!read) return line.startsWith('{"key"') ? 'checkpoint' : 'list';
    file.has_log_line = true;
    if (file.signature) return 'checkpoint';
    if ('note' in read) {
      file.signature = { ...read, line: number };
      return null;
    }
    if (read.first !== file.listed.length + 1) return 'list';
    file.listed.push(...read.hashes);
    file.listed_lines.push(...read.hashes.map(() => number));
    return null;
  }

  /** @param {string} line the next one, without its line feed */
  function add(line) {
    number += 1;
    // An editor treats all lines alike, so a single line that ends differently was changed.
    if (number === 1) {
      has_windows_ends = line.endsWith('\r');
      file.resaved = has_windows_ends || line.startsWith('\ufeff');
      line = line.replace(/^\ufeff/, '');
    }
    if (has_windows_ends) line = line.replace(/\r$/, '');
    if (/^[ \t\r]*$/.test(line)) file.resaved = true;
    else if (!isTrailerLine(line)) addEntry(line);
    else {
      const what = addTrailerLine(line);
      if (what) file.bad_trailer ??= { what, entry: 0, line: number };
    }
  }

  return {
    add,
    /** @param {string} rest what follows the last line feed */
    finish(rest) {
      file.cut_off = file.has_log_line && isCutOff(rest);
      if (rest !== '' && !file.cut_off) add(rest);
      replay.finish();
      return file;
    },
  };
}
