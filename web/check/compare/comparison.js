// The logs of a comparison. It verifies them one after another, which limits the memory that it needs.

import { cleanPasted, readTextFile } from '../../shared/text_input.js';
import { readDropped } from '../dropped_file.js';
import { examineFile, isUnreadable } from '../examine_file.js';
import { dayOf } from './csv.js';
import { summarise, withoutRepeats } from './summary.js';
import { readMatches } from './themes.js';

export const LOGS_MAX = 10;
const MATCHES_BYTES_MAX = 1024 * 1024;

/** @typedef {import('./themes.js').Match} Match */
/**
 * @typedef {object} Source
 * @property {number} id
 * @property {File} log
 * @property {import('./summary.js').Served} [served] if the log came from this server
 * @property {string} anchor a check code or a log key, as typed
 * @property {string} vote the id of the vote that the user chose to compare; '' for the plan's
 * @property {import('./summary.js').Summary | import('./summary.js').Problem | null} found null until it is verified
 */

/** @param {File} file @returns {Promise<Match[] | null>} null unless it is a file of matches */
async function matchesIn(file) {
  try {
    return file.size > MATCHES_BYTES_MAX ? null : readMatches(JSON.parse(await readTextFile(file)));
  } catch {
    return null;
  }
}

/**
 * @param {object} world
 * @param {ReturnType<typeof import('../../shared/storage.js').openStorage>} world.storage
 * @param {() => void} world.changed
 */
export function createComparison({ storage, changed }) {
  /** @type {Source[]} */
  let sources = [];
  /** @type {{problem: string, name: string}[]} files that were not added */
  let refused = [];
  let matches = readMatches(storage.get('matches')) ?? [],
    last_id = 0,
    queue = Promise.resolve();
  /** @type {Map<Source, AbortController>} */
  const running = new Map();

  /** @param {Source} source @param {AbortSignal} signal */
  async function read({ log, anchor, served }, signal) {
    try {
      const typed = cleanPasted(anchor),
        knows = typed.includes('+') ? { key: typed } : { code: typed },
        examined = await examineFile({ log, knows }, () => {}, signal);
      return examined && summarise(examined, served, dayOf(new Date()));
    } catch (error) {
      console.warn(error);
      return { problem: isUnreadable(error) ? 'unreadable_file' : 'page_failed' };
    }
  }

  /** @param {Source} source @param {string} anchor */
  function verify(source, anchor) {
    Object.assign(source, { anchor, found: null });
    const controller = new AbortController();
    running.get(source)?.abort();
    running.set(source, controller);
    queue = queue.then(async () => {
      const found = await read(source, controller.signal);
      if (controller.signal.aborted) return;
      source.found = found;
      changed();
    });
    changed();
  }

  /** @param {Match[]} all */
  function setMatches(all) {
    matches = [...new Map(all.map((match) => [JSON.stringify(match.of), match])).values()];
    storage.set('matches', matches);
    changed();
  }

  /** @param {File} file @param {string} anchor @param {Source['served']} served */
  async function addOne(file, anchor, served) {
    const dropped = await readDropped(file),
      saved = 'log' in dropped ? null : await matchesIn(file);
    if (saved) return setMatches([...matches, ...saved]);
    if (!('log' in dropped) || sources.length >= LOGS_MAX) {
      const problem =
        'problem' in dropped ? dropped.problem : 'log' in dropped ? 'compare_too_many' : 'compare_checkpoint';
      return void refused.push({ problem, name: file.name });
    }
    const source = { id: ++last_id, log: dropped.log, served, anchor, vote: '', found: null };
    sources.push(source);
    verify(source, anchor);
  }

  return {
    verify,
    setMatches,
    /** @param {{file: File, key?: string, served?: Source['served']}[]} files logs, archives or saved matches */
    async add(files) {
      refused = [];
      for (const { file, key = '', served } of files) await addOne(file, key, served);
      changed();
    },
    /** @param {Source} source */
    remove(source) {
      sources = sources.filter((one) => one !== source);
      running.get(source)?.abort();
      running.delete(source);
      changed();
    },
    /** @param {Source} source @param {string} vote */
    chooseVote(source, vote) {
      source.vote = vote;
      changed();
    },
    get state() {
      const compared = withoutRepeats(sources.flatMap(({ found }) => (found && 'code' in found ? [found] : [])));
      const columns = compared.map((workshop) => {
        const wanted = sources.find(({ found }) => found === workshop)?.vote || workshop.priorities;
        return { workshop, vote: workshop.votes.find(({ id }) => id === wanted) ?? workshop.votes[0] ?? null };
      });
      return { sources, refused, matches, columns };
    },
  };
}
