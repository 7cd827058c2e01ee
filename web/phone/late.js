// What comes after the page: the modules of the rarer kinds of ballots, those of the results and the receipts, and the words of the languages
// that the page did not come in. Each has an address with a piece of its hash in it, so it is fetched once and then stays with
// the phone. They are fetched one after the other, most urgent first, as soon as the agenda shows that they will be needed:
// bad Wi-Fi then costs a wait between votes and not in one. A failure is tried again until it works.

import { beginPending } from '../shared/pending.js';
import { pauseAfter } from '../shared/retry.js';

/** The packing puts the addresses here that may be kept for ever. @type {Record<string, string>} */
const ADDRESSES = {
  branding: '/m/branding.js',
  budget: '/m/budget.js',
  card: '/m/card.js',
  code: '/m/code.js',
  encryption: '/m/encryption.js',
  links: '/m/links.js',
  matrix: '/m/matrix.js',
  number: '/m/number.js',
  pairs: '/m/pairs.js',
  pictures: '/m/pictures.js',
  points: '/m/points.js',
  questions: '/m/questions.js',
  ranking: '/m/ranking.js',
  reasons: '/m/reasons.js',
  receipts: '/m/receipts.js',
  results: '/m/results.js',
  scores: '/m/scores.js',
  secrecy: '/m/secrecy.js',
  series: '/m/series.js',
  sheets: '/m/sheets.js',
  survey: '/m/survey.js',
  swot: '/m/swot.js',
  tablet: '/m/tablet.js',
  texts: '/m/texts.js',
  thread: '/m/thread.js',
  writing: '/m/writing.js',
};
const LIMIT_MS = 10000; // a request that hangs is tried again beside it

/** @typedef {ReturnType<typeof createLate>} Late */
/** @typedef {{late: Late, session: () => import('./session.js').Session|null}} Page what a module's own `arrive` is given, once: the workshop may be another one later */

/** One attempt. A module that failed is remembered as failed under its address, so a later attempt has another query. @param {string} name @param {number} tries */
function load(name, tries) {
  const address = (ADDRESSES[name] ?? `/m/words/phone-${name}.json`) + (tries ? `?${tries}` : '');
  return address.includes('.json')
    ? fetch(address).then(async (answer) =>
        answer.ok ? { words: await answer.json() } : Promise.reject(new Error(address)),
      )
    : import(address);
}

/**
 * @param {(name: string, part: any) => void} arrived @param {() => void} changed something arrived or failed
 * @param {(name: string, tries: number) => Promise<any>} [fetchOne] @param {(run: () => void, ms: number) => any} [later]
 */
export function createLate(arrived, changed, fetchOne = load, later = setTimeout) {
  /** @type {Map<string, any>} */
  const there = new Map();
  const stand_ins = /** @type {Record<string, any>} */ ({});
  let wanted = /** @type {string[]} */ ([]),
    working = false,
    tries = 0,
    goOn = () => {};

  async function work() {
    if (working) return;
    working = true;
    for (let name; (name = wanted.find((one) => !there.has(one)));) {
      const end = beginPending();
      try {
        const part = await Promise.race([
          fetchOne(name, tries),
          new Promise((_, fail) => {
            later(() => fail(name), LIMIT_MS);
          }),
        ]);
        there.set(name, part);
        tries = 0;
        arrived(name, part);
      } catch {
        tries++;
      }
      end();
      changed();
      if (tries)
        await new Promise((done) => {
          goOn = () => done(0);
          later(goOn, pauseAfter(tries));
        });
    }
    working = false;
  }

  return {
    /** @param {string} name @returns {any} null until it is there */
    get: (name) => there.get(name) ?? stand_ins[name] ?? null,
    /** What came with the page does until the whole module is there. */
    stand_ins,
    /** @param {string[]} names most urgent first; what was wanted before and is not named comes last */
    want(names) {
      wanted = [...new Set([...names, ...wanted])];
      void work();
    },
    /** The next attempt is made at once. */
    hurry: () => goOn(),
    /** It does not come: the page should say so. */
    get troubled() {
      return tries > 1;
    },
  };
}
