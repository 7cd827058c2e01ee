// The labels and hints of an XLSForm as plain texts in the workshop's languages. Pure.

import { LANGS } from '../../shared/languages.js';
import { languageOf } from '../translations/languages.js';
import { withoutMarkup } from './agenda_line.js';
import { plainForm } from './agenda_marks.js';

/** @typedef {Record<string, string>} Row its filled cells by column, such as "type" or "label::English (en)" */

/** Only known names with well-formed attributes, so that "<18 or >60" and "<a year or >5" stay. */
const TAG =
  /<\/?(a|b|big|br|center|div|em|font|h[1-6]|hr|i|li|ol|p|small|span|strong|sub|sup|u|ul)(?:\s+[\w-]+\s*=[^<>]*|\s*\/?)>/giu;
const ENTITIES = new Map(Object.entries({ amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: ' ' }));
export const REFERENCE = /\$\{[^{}]*\}/gu;

/** @param {string} entity @param {string} name */
function unescaped(entity, name) {
  const point = name.startsWith('#') ? Number(`0${name.slice(1)}`) : 0;
  return point >= 32 && point < 0xd800 ? String.fromCodePoint(point) : (ENTITIES.get(name) ?? entity);
}

/** Without HTML and Markdown. A link keeps its address, and an earlier answer becomes an ellipsis. @param {string} cell */
const plainText = (cell) =>
  cell
    .replace(REFERENCE, '…')
    .replace(/<a\s[^<>]*?href=["']([^"'<>]+)["'][^<>]*>([^<]*)/giu, '$2 ($1)')
    .replace(/\[([^[\]]*)\]\((https?:[^()]*)\)/gu, '$1 ($2)')
    .replace(/<sup>(?=\d)/giu, '^')
    .replace(TAG, (_, name) => (/^(?:br|div|h.|li|p)$/iu.test(name) ? '\n' : ''))
    .split('\n')
    // "# of staff" is no heading.
    .map((line) => withoutMarkup(line.replace(/^\s*(?:#{2,6}|#(?!\s*[\p{Ll}\d]))/u, '')))
    .filter(Boolean)
    .join('\n')
    .replace(/&(#?\w+);/gu, unescaped);

/** @param {string} name such as "English (en)", "ar" or "Français" @param {readonly string[]} languages @returns {string | undefined} */
function languageNamed(name, languages) {
  const code = (/\(\s*([\w-]+)\s*\)/u.exec(name)?.[1] ?? name).toLowerCase().replace('_', '-'),
    baseOf = (/** @type {string} */ tag) => tag.split('-')[0],
    // In Arabic, a language's name may lack its article and its feminine ending.
    formOf = (text = '') => plainForm(text).replace(/( )\u0627\u0644|\u0647(?= )/gu, '$1'),
    namesOf = (/** @type {string} */ lang) =>
      [...LANGS, ...languages].map((reader) => new Intl.DisplayNames([reader], { type: 'language' }).of(baseOf(lang)));
  return (
    languages.find((lang) => lang.toLowerCase() === code) ??
    languages.find((lang) => baseOf(lang) === baseOf(code)) ??
    languages.find((lang) => namesOf(lang).some((one) => formOf(name).includes(formOf(one))))
  );
}

/**
 * @param {Row[]} rows of one sheet @param {string} column such as "label" @param {readonly string[]} languages the workshop's
 * @param {string} usual the form's default language
 * @returns {{textOf: (row: Row) => T, unused: string[]}} `unused` are the columns whose language the workshop lacks
 */
export function textColumn(rows, column, languages, usual) {
  const nameOf = (/** @type {string} */ key) => key.split('::')[1] ?? usual,
    keys = [...new Set(rows.flatMap(Object.keys))]
      .filter((key) => key.split('::')[0] === column)
      .sort((a, b) => Number(nameOf(b) === usual) - Number(nameOf(a) === usual));
  /** @type {Map<string, string>} */
  const by_language = new Map();
  for (const key of keys.filter((one) => one !== column)) {
    const lang = languageNamed(nameOf(key), languages);
    if (lang && !by_language.has(lang)) by_language.set(lang, key);
  }
  if (by_language.size > 0 && keys.includes(column)) {
    // As for any text that states no language, its script decides.
    const free_first = [...languages].sort((a, b) => Number(by_language.has(a)) - Number(by_language.has(b))),
      lang = languageNamed(usual, languages) ?? languageOf(rows.find((row) => row[column])?.[column] ?? '', free_first);
    if (!by_language.has(lang)) by_language.set(lang, column);
  }
  const used = by_language.size > 0 ? [...by_language.values()] : keys.slice(0, 1);
  return {
    unused: keys.filter((key) => !used.includes(key)),
    textOf(row) {
      const textAt = (key = '') => plainText(row[key] ?? ''),
        texts = languages.map((lang) => [lang, textAt(by_language.get(lang))]).filter(([, text]) => text);
      if (texts.length === 0) return keys.map(textAt).find(Boolean) ?? '';
      return languages.length > 1 ? Object.fromEntries(texts) : texts[0][1];
    },
  };
}
