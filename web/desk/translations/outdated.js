// Outdated translations. When a text changes in one language, its other languages move to the `outdated` field of its
// item or workshop, which only the console reads. Everyone else then falls back to the current text. Pure.

/** @typedef {Record<string, string>} ByLanguage */
/** @typedef {Record<string, any>} Owner an item or the workshop's own fields, as in an agenda file */
/** @typedef {{path: string, text: T, holder: any, key: string | number}} Located the text is `holder[key]` */

/** Where texts are. A star stands for each entry of a list, which a path names by its id or else its index. */
const PATTERNS = [
  ...['title', 'note', 'speaker_note', 'image/alt', 'lines/*/*/text', 'options/*/text', 'options/*/detail'],
  ...['options/*/image/alt', 'params/grades/*', 'params/categories/*/name', 'params/axes/*/name', 'params/axes/*/low'],
  ...['params/axes/*/high', 'groups/*/name', 'letterhead/host', 'letterhead/place', 'letterhead/signs/*'],
  ...['params/low', 'params/high', 'branding/logos/*/alt'],
].map((pattern) => pattern.split('/'));

/** @param {any} holder @param {string[]} steps @param {string} prefix @returns {Located[]} */
function locate(holder, [step, ...rest], prefix) {
  if (typeof holder !== 'object' || holder === null) return [];
  return (step === '*' ? Object.keys(holder) : [step]).flatMap((key) => {
    const value = holder[key];
    if (value === undefined || value === null) return [];
    if (rest.length === 0) return [{ path: prefix + key, text: value, holder, key }];
    return locate(value, rest, `${prefix}${Array.isArray(holder) ? (value.id ?? key) : key}/`);
  });
}

/** @param {Owner} owner @returns {Located[]} */
export const textsOf = (owner) => PATTERNS.flatMap((steps) => locate(owner, steps, ''));

/** @param {Owner} owner @param {Located} located @returns {ByLanguage} the old wording in each language that the text lacks */
export function outdatedOf(owner, { path, text }) {
  if (typeof text === 'string') return {};
  return Object.fromEntries(Object.entries(owner.outdated?.[path] ?? {}).filter(([lang]) => !(lang in text)));
}

/**
 * A language that the workshop no longer has keeps its old wording, in case it returns, but is not reported.
 * @param {Owner} owner @param {readonly string[]} languages of the workshop @returns {string[]} those in which some text is outdated
 */
export function outdatedLanguages(owner, languages) {
  const texts = owner.outdated ? textsOf(owner) : [];
  return languages.filter((lang) => texts.some((located) => lang in outdatedOf(owner, located)));
}

/**
 * Takes the untouched languages out of a text that changed. A language that is added, removed or updated from an
 * outdated wording changes nothing else. If the change was typed back, the translations return.
 * @param {ByLanguage} before @param {ByLanguage} text @param {ByLanguage} outdated both are modified
 */
function compare(before, text, outdated) {
  const common = Object.keys(before).filter((lang) => lang in text);
  const same = common.filter((lang) => before[lang].trim() === text[lang].trim());
  if (same.length < common.length) {
    for (const lang of same) {
      outdated[lang] = text[lang];
      delete text[lang];
    }
  } else if (common.length > 0) {
    for (const lang of Object.keys(before)) if (outdated[lang] === before[lang]) text[lang] ??= before[lang];
  }
}

/**
 * @template {Owner} Edited
 * @param {Owner} before as it was when the edit began, so that typing a translation never outdates its original
 * @param {Edited} after an item's whole definition, or those of the workshop's own fields that changed
 * @returns {Edited} what to send instead of `after`
 */
export function markOutdated(before, after) {
  const result = /** @type {Owner} */ (JSON.parse(JSON.stringify(after)));
  const is_item = 'kind' in after;
  const earlier = new Map(textsOf(before).map(({ path, text }) => [path, text]));
  const known = after.outdated ?? before.outdated ?? {};
  /** @type {Record<string, ByLanguage>} */
  const all = {};
  for (const located of textsOf(is_item ? result : { ...before, ...result })) {
    const { path, text } = located;
    const outdated = { ...known[path] },
      old = earlier.get(path);
    if (typeof text === 'object' && typeof old === 'object' && old !== text)
      compare(/** @type {ByLanguage} */ (old), /** @type {ByLanguage} */ (text), outdated);
    const left = outdatedOf({ outdated: { [path]: outdated } }, located);
    if (Object.keys(left).length > 0) all[path] = left;
  }
  // The `agenda` command keeps a field that it is not given.
  if (Object.keys(all).length > 0 || (!is_item && before.outdated)) result.outdated = all;
  else delete result.outdated;
  return /** @type {Edited} */ (result);
}
