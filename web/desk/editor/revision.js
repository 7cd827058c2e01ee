// Applies what was typed in one language to texts and lists that hold more than the form shows, and collects what the form must
// tell the facilitator about that. Pure.

import { isCorrection, spellingOf } from '../paste/spelling.js';

/** @typedef {import('../../shared/wire.js').T} T */
/** @typedef {(text: T | undefined) => string} Pick the text in the facilitator's language */
/**
 * @typedef {object} Notice
 * @property {'stale'|'removed'|'replaced'} kind translations keep the old wording; they go with a cleared text; a line took another's place
 * @property {string} key
 * @property {string} before
 * @property {string} after
 * @property {boolean} [same] a `replaced` line keeps the translations and details of the old one
 */
/** @typedef {ReturnType<typeof createReviser>} Reviser */

/** A text as one line of a list. @param {string} text */
export const oneLine = (text) => text.replace(/\s*[\t\r\n]\s*/gu, ' ').trim();

/** @param {T | undefined} text */
const isTranslated = (text) => typeof text === 'object' && Object.keys(text).length > 1;

/** Changes only the language that `pick` shows. An empty text stays empty. @param {T | undefined} old @param {string} typed @param {Pick} pick @returns {T} */
export function reworded(old, typed, pick) {
  const text = typed.trim();
  if (old !== undefined && text === pick(old).trim()) return old;
  if (typeof old !== 'object' || text === '') return text;
  const lang = pick(Object.fromEntries(Object.keys(old).map((code) => [code, code])));
  return lang ? { ...old, [lang]: text } : text;
}

/**
 * For each line, the index of the old line that it equals, corrects or stands in place of; -1 for none.
 * @param {string[]} old @param {string[]} lines @returns {{from: number, is: 'equal'|'corrected'|'other'}[]}
 */
function pairLines(old, lines) {
  const free = new Set(old.keys());
  /** @type {ReturnType<typeof pairLines>} */
  const pairs = lines.map(() => ({ from: -1, is: 'other' }));
  /** @param {'equal'|'corrected'|'other'} is @param {(from: number, at: number) => boolean} fits */
  function pair(is, fits) {
    for (const at of lines.keys()) {
      const from = pairs[at].from < 0 ? [...free].find((index) => fits(index, at)) : undefined;
      if (from === undefined) continue;
      free.delete(from);
      pairs[at] = { from, is };
    }
  }
  pair('equal', (from, at) => old[from] === lines[at]);
  if (free.size === 0) return pairs;
  const before = old.map(spellingOf),
    after = lines.map(spellingOf);
  pair('corrected', (from, at) => isCorrection(before[from], after[at]));
  pair('other', (from, at) => from === (at === 0 ? 0 : pairs[at - 1].from + 1));
  pair('other', () => true);
  return pairs;
}

/** @param {Pick} pick @param {Record<string, boolean>} [answers] the facilitator's word on `same`, by a notice's key */
export function createReviser(pick, answers = {}) {
  /** @type {Notice[]} */
  const notices = [];
  return {
    notices,
    /** @param {T | undefined} old @param {string} typed @returns {T} */
    text(old, typed) {
      const before = pick(old),
        after = typed.trim();
      if (isTranslated(old) && !isCorrection(spellingOf(before), spellingOf(after)))
        notices.push({ kind: after ? 'stale' : 'removed', key: `text/${notices.length}`, before, after });
      return reworded(old, typed, pick);
    },
    /**
     * An unchanged or corrected line keeps its entry whole. Any other line has no id, and keeps the rest of the entry that it
     * replaces only if the facilitator says that they are the same.
     * @template {{id?: string, text: T}} Entry
     * @param {string} name of the list @param {readonly Entry[]} old @param {string[]} lines @returns {(Partial<Entry> & {text: T})[]}
     */
    list(name, old, lines) {
      const shown = old.map(({ text }) => oneLine(pick(text)));
      return pairLines(shown, lines.map(oneLine)).map(({ from, is }, at) => {
        const fresh = /** @type {Partial<Entry> & {text: T}} */ ({ text: lines[at] });
        if (from < 0) return fresh;
        if (is === 'equal') return old[from];
        const { id, text, ...details } = old[from],
          key = `${name}/${from}`,
          same = answers[key] ?? is === 'corrected';
        if (isTranslated(text) || Object.keys(details).length > 0)
          notices.push({ kind: 'replaced', key, before: shown[from], after: lines[at], same });
        if (!same) return fresh;
        return { ...fresh, ...details, ...(is === 'corrected' && id && { id }), text: reworded(text, lines[at], pick) };
      });
    },
    /** The same for a list of bare texts. @param {string} name @param {readonly T[]} old @param {string[]} lines @returns {T[]} */
    texts(name, old, lines) {
      const entries = old.map((text) => ({ text }));
      return this.list(name, entries, lines).map(({ text }) => text);
    },
  };
}
