// Which language a text is in, and which is its original. The console's own language plays no part. Pure.

/** @typedef {Record<string, string>} ByLanguage */
/** @typedef {Record<string, any>} Owner an item or the workshop's own fields, as in an agenda file */

/** @param {string} words */
export const hasLetters = (words) => /\p{L}/u.test(words);

/**
 * A plain string states no language, so its script decides.
 * @param {string} words @param {readonly string[]} all the workshop's languages
 * @param {readonly string[]} [near] those of its item's title: a Latin name among Arabic options is Arabic
 */
export function languageOf(words, all, near = []) {
  const among = near.length > 0 ? near : all;
  if (/\p{Script=Arabic}/u.test(words)) return all.includes('ar') ? 'ar' : among[0];
  return (hasLetters(words) && among.find((lang) => lang !== 'ar')) || among[0];
}

/** @param {T} text @param {readonly string[]} all @param {readonly string[]} [near] @returns {ByLanguage} */
export const byLanguage = (text, all, near) =>
  typeof text === 'string' ? { [languageOf(text, all, near)]: text } : /** @type {ByLanguage} */ (text);

/**
 * The recorded original, or else the first workshop language that the text has.
 * @param {Owner} owner @param {string} path @param {ByLanguage} text @param {readonly string[]} all
 */
export function originalOf(owner, path, text, all) {
  const written = Object.keys(text).filter((lang) => text[lang].trim() !== '');
  return [owner.originals?.[path], ...all].find((lang) => written.includes(lang)) ?? written[0] ?? all[0];
}

/** @param {Owner} owner @param {readonly string[]} all @returns {string[]} of an item's title, the original first */
export function titleLanguages(owner, all) {
  if (!owner.kind || !owner.title || (typeof owner.title === 'string' && !hasLetters(owner.title))) return [];
  const title = byLanguage(owner.title, all);
  return [...new Set([originalOf(owner, 'title', title, all), ...all])].filter(
    (lang) => lang in title && all.includes(lang),
  );
}
