// The rows of the translation table, and the command that saves one cell. Pure.

import { markOutdated, outdatedOf, textsOf } from './outdated.js';

/** @typedef {import('./outdated.js').Owner} Owner */

/** A text of no stated language counts as the first workshop language that is written in its script. @param {T} text @param {readonly string[]} languages @returns {Record<string, string>} */
function byLanguage(text, languages) {
  if (typeof text !== 'string') return /** @type {Record<string, string>} */ (text);
  const is_arabic = /\p{Script=Arabic}/u.test(text);
  return { [languages.find((lang) => (lang === 'ar') === is_arabic) ?? languages[0]]: text };
}

/** @param {Owner} owner @param {readonly string[]} languages */
export const rowsOf = (owner, languages) =>
  textsOf(owner).map((located) => ({
    path: located.path,
    current: byLanguage(located.text, languages),
    outdated: outdatedOf(owner, located),
  }));

/** @param {string} path */
export const isOptionText = (path) => /^options\/[^/]+\/text$/u.test(path);

/** Whether `amend` can change this text, which it can also once people have voted. @param {string} path */
export const isAmendable = (path) => path === 'title' || isOptionText(path);

/**
 * @typedef {object} CellEdit
 * @property {string} path
 * @property {string} lang
 * @property {string} words empty to remove the translation
 * @property {boolean} [is_translation] it corrects a translation, so the other languages stay current
 */

/** @param {Owner} owner @param {CellEdit} edit @param {readonly string[]} languages @returns {Owner | null} null if the text is gone, or would have no language left */
export function withCell(owner, { path, lang, words, is_translation }, languages) {
  const before = JSON.parse(JSON.stringify(owner)),
    after = JSON.parse(JSON.stringify(owner));
  const [old, now] = [before, after].map((one) => textsOf(one).find((located) => located.path === path));
  if (!old || !now) return null;
  const was = byLanguage(old.text, languages),
    text = { ...was, [lang]: words };
  if (words === '') delete text[lang];
  if (Object.keys(text).length === 0) return null;
  delete after.outdated?.[path]?.[lang];
  old.holder[old.key] = is_translation ? text : was;
  now.holder[now.key] = text;
  return markOutdated(before, after);
}

/** @param {Owner} edited an item, or the workshop's fields @param {string} path that changed @param {boolean} is_locked the item cannot be replaced @returns {Act} */
export function commandFor(edited, path, is_locked) {
  const [field, option] = path.split('/'),
    { outdated } = edited;
  if (!edited.kind) return { do: 'agenda', what: { [field]: edited[field], ...(outdated && { outdated }) } };
  if (!is_locked) return { do: 'replace', item: edited.id, what: edited };
  const text = textsOf(edited).find((located) => located.path === path)?.text;
  return { do: 'amend', item: edited.id, ...(option && { option }), text, what: { outdated: outdated ?? {} } };
}

/**
 * Options are carried from vote to vote. This gives the translation of one to the others that read the same.
 * @param {Owner} owner an item @param {Record<string, string>} was the translated option before the change
 * @param {CellEdit} edit @param {{languages: readonly string[], is_locked: boolean, skip?: string}} how `skip`: a path to leave alone
 * @returns {Act[]}
 */
export function commandsForCopies(owner, was, edit, { languages, is_locked, skip }) {
  /** @param {Record<string, string>} text */
  const isCopy = (text) =>
    text[edit.lang] === was[edit.lang] &&
    Object.entries(text).some(([lang, words]) => lang !== edit.lang && was[lang] === words);
  const copies = rowsOf(owner, languages).filter(
    ({ path, current }) => path !== skip && isOptionText(path) && isCopy(current),
  );
  let edited = owner;
  return copies.map(({ path }) => {
    edited = withCell(edited, { ...edit, path, is_translation: true }, languages) ?? edited;
    return commandFor(edited, path, is_locked);
  });
}
