// The C++ tables of what CLDR says about each language; see include/sawt/locales.hpp and server/export/dates.hpp.

import { RIGHT_TO_LEFT_SCRIPTS, dateWords, hasLocaleData, languageFacts, numbersOf } from '../words/cldr.js';

/** @param {string} text */
const quoted = (text) => JSON.stringify(text);

/** A `number_style`. @param {import('../words/cldr.js').Separators & {is_lakh?: boolean}} numbers @param {string} digits */
export function numberStyle({ thousands, point, percent, percent_before = '', is_lakh = false }, digits) {
  const zero = new Intl.NumberFormat('en', { numberingSystem: digits }).format(0);
  const texts = [thousands, point, percent].map(quoted).join(', ');
  return `{${texts}, ${digits === 'arab'}, ${quoted(percent_before)}, ${is_lakh}, ${quoted(zero === '0' ? '' : zero)}}`;
}

/** Included by server/record/locales.cpp. Rows share their number styles. @param {string[]} tags */
export function localeTable(tags) {
  /** @type {string[]} */
  const styles = [];
  /** @param {string} style */
  const placeOf = (style) => (styles.includes(style) ? styles.indexOf(style) : styles.push(style) - 1);
  const rows = [...tags].sort().map((tag) => {
    const facts = languageFacts(tag),
      is_arabic = /^ar(-|$)/.test(tag);
    const usual = placeOf(numberStyle(facts, is_arabic ? 'latn' : facts.digits)),
      western = is_arabic || facts.digits === 'latn' ? usual : placeOf(numberStyle(numbersOf(tag, 'latn'), 'latn'));
    return `    {${[tag, facts.name, facts.script, facts.digits].map(quoted).join(', ')}, ${usual}, ${western}},\n`;
  });
  return `constexpr std::string_view right_to_left_scripts = ${quoted(RIGHT_TO_LEFT_SCRIPTS.join(' '))};
constexpr number_style number_styles[]{\n${styles.map((style) => `    ${style},\n`).join('')}};
constexpr locale_row locale_rows[]{\n${rows.join('')}};\n`;
}

/** Included by server/export/dates.cpp. @param {string[]} tags */
export function dateTable(tags) {
  const rows = tags.filter(hasLocaleData).map((tag) => `    {${quoted(tag)}, ${quoted(dateWords(tag).join('|'))}},\n`);
  return `constexpr date_row date_rows[]{\n${rows.join('')}};\n`;
}
