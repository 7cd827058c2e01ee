// Projects as options of a ballot: the title, and a detail with lead and cost, in the workshop's languages. Pure.

import { costText } from '../../shared/answers.js';
import { LANGS } from '../../shared/languages.js';
import { decimal, digitsOf, written } from '../../shared/numbers.js';
import { costOf, projectsOf } from '../../shared/projects.js';
import { stockMessage } from '../editor/stock_texts.js';
import { languageOf } from '../translations/languages.js';

/** @typedef {import('../../shared/wire.js').Translations} Translations */

/** `i18n.t` knows only the page's language. @param {string} lang @param {string} key @param {Record<string, unknown>} [values] */
const phrase = (lang, key, values = {}) =>
  String(stockMessage(lang, key) ?? stockMessage('en', key)).replace(/\{(\w+)\}/gu, (_, name) => String(values[name]));

/**
 * Nobody says which language a group wrote in, so the original takes the first untranslated one whose script fits.
 * @param {string} original @param {Record<string, string> | undefined} translations @param {readonly string[]} languages @returns {T}
 */
export function multilingual(original, translations = {}, languages) {
  if (Object.keys(translations).length === 0) return original;
  const free = languages.filter((lang) => !translations[lang]),
    lang = languageOf(/\p{L}/u.exec(original)?.[0] ?? '', free);
  return lang ? { [lang]: original, ...translations } : translations;
}

/** @param {Item} item @param {import('../../shared/wire.js').Project} sheet @param {Translations} translations @param {string} lang @param {string} [digits] of the workshop */
function detailIn(item, sheet, translations, lang, digits) {
  const parts = sheet.lead ? [phrase(lang, 'detail_lead', { name: translations.lead?.[lang] ?? sheet.lead })] : [],
    cost = costOf(item, sheet.cost);
  if (cost) {
    const text = costText(
      {
        t: (key, values) => phrase(lang, key, values),
        number: (amount) => written(decimal(amount), lang, digitsOf(lang, digits)),
      },
      cost,
      item.params?.money,
    );
    parts.push(phrase(lang, 'detail_cost', { cost: text }));
  }
  return parts.join(' · ');
}

/**
 * Every project that says what it is, except those of annulled tables.
 * @param {Item} item @param {import('../../shared/wire.js').Result} result @param {Record<string, T>} annulled by table
 * @param {{languages?: readonly string[], digits?: string} | null} [workshop]
 * @returns {{id: string, option: {text: T, detail?: T}}[]}
 */
export function projectOptions(item, result, annulled, workshop) {
  const languages = workshop?.languages ?? LANGS;
  return projectsOf(item, result).flatMap(({ id, table, sheet }) => {
    const name = sheet.what ? 'what' : 'step',
      title = sheet[name];
    if (!title || annulled[table] !== undefined) return [];
    const translations = result.translations?.[id] ?? {};
    const details = languages.map((lang) => [lang, detailIn(item, sheet, translations, lang, workshop?.digits)]);
    const detail = details[0]?.[1] ? { detail: Object.fromEntries(details) } : {};
    return [{ id, option: { text: multilingual(title, translations[name], languages), ...detail } }];
  });
}
