// Fetches the messages of a language that is not built into the projector or the console.

import { LANGS, catalogueOf } from './languages.js';
import { whilePending } from './pending.js';
import { pauseAfter } from './retry.js';

/** @typedef {'phone' | 'stage' | 'stock'} Part see web/build/catalogue_files.mjs */

const TIMEOUT_MS = 5000;

/** @param {Part} part @param {string} catalogue @returns {Promise<import('./i18n.js').Book>} */
export async function fetchCatalogue(part, catalogue) {
  const answer = await fetch(`/m/words/${part}-${catalogue}.json`, { signal: AbortSignal.timeout?.(TIMEOUT_MS) });
  if (!answer.ok) throw new Error(answer.statusText);
  return answer.json();
}

/**
 * Each catalogue is fetched once, and again after a failure.
 * @param {Part} part
 * @param {(book: import('./i18n.js').Book) => void} onSettled with no messages after a failure
 */
export function createCatalogueLoader(part, onSettled) {
  /** @type {Map<string, 'loading' | 'settled'>} */
  const states = new Map();

  /** @param {string} catalogue @param {number} failures */
  async function load(catalogue, failures) {
    /** @type {import('./i18n.js').Book} */
    let book = {};
    try {
      book = await whilePending(fetchCatalogue(part, catalogue));
    } catch {
      setTimeout(() => load(catalogue, failures + 1), pauseAfter(failures + 1));
    }
    states.set(catalogue, 'settled');
    onSettled(book);
  }

  /** @param {readonly string[]} languages whose facts are known @returns {boolean} whether the first attempt for each has ended */
  return function want(languages) {
    const needed = languages.map(catalogueOf).filter((catalogue) => catalogue && !LANGS.includes(catalogue));
    for (const catalogue of needed)
      if (!states.has(catalogue)) {
        states.set(catalogue, 'loading');
        void load(catalogue, 0);
      }
    return needed.every((catalogue) => states.get(catalogue) === 'settled');
  };
}
