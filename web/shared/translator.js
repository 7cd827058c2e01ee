// The words of a page in the reader's language: look-up with counts in the right plural form, numbers in the workshop's
// digits, and texts of the wire in the language nearest to the reader's. The language can change while the page is shown.

import { LANGS, LANGUAGES, catalogueOf, cataloguesFor, direction } from './languages.js';
import { digitsOf, written } from './numbers.js';
import { isolated, plainWords } from './text_direction.js';

/** @typedef {import('./wire.js').Lang} Lang */
/** @typedef {import('./wire.js').Digits} Digits */
/** @typedef {import('./wire.js').T} T */
/** @typedef {import('./dom.js').Words} Words */
/** @typedef {{zero?:string, one?:string, two?:string, few?:string, many?:string, other:string}} Plural chosen by the argument `n`; `zero` is for none at all, in any language */
/** @typedef {Record<string, string|Plural>} Dictionary */
/** @typedef {Record<Lang, Dictionary>} Dictionaries */
/** @typedef {Partial<Dictionaries>} Book words that may be there in some languages only */
/** @typedef {Record<string, string|number>} Args */

/** @param {...Book} words later ones add to earlier ones */
export function createTranslator(...words) {
  /** @type {Lang} */
  let lang = LANGS[0];
  let marked = ''; // empty until a language is set
  /** @type {Digits} */
  let workshop_digits = 'latn';
  /** @type {readonly Lang[]} */
  let languages = [];
  let catalogues = [lang];
  /** @type {Record<string, Intl.PluralRules>} */
  const rules = {};
  const digits = () => digitsOf(lang, workshop_digits);

  /** @param {string} key @param {Args} [args] numbers are written in the page's digits, texts keep their own direction; `{x:ballots}` is the text `ballots` of x @param {string} [otherwise] where such words may not be there yet @returns {string} */
  function t(key, args = {}, otherwise) {
    let from = '',
      /** @type {string|Plural|undefined} */ entry;
    for (from of catalogues) {
      for (const book of words) entry = book[from]?.[key] ?? entry;
      if (entry !== undefined) break;
    }
    if (entry === undefined) {
      if (otherwise === undefined) throw new Error(`no words for ${key} in ${lang}`);
      return otherwise;
    }
    const form =
      typeof entry === 'string'
        ? entry
        : ((args.n === 0 ? entry.zero : undefined) ??
          entry[(rules[from] ??= new Intl.PluralRules(from)).select(Number(args.n))] ??
          entry.other);
    const text = form.replace(/\{(\w+)(?::(\w+))?\}/g, (_, name, phrase) => {
      const value = args[name];
      if (phrase) return t(phrase, { n: value });
      return typeof value === 'number'
        ? number(Number.isInteger(value) ? value : (Math.sign(value) * Math.round(Math.abs(value) * 100)) / 100)
        : isolated(String(value ?? ''));
    });
    // A message from another language keeps its own direction. Between marks, unlike isolates, two such messages stay in order.
    const mark = direction(from) === direction(lang) ? '' : direction(from) === 'rtl' ? '\u200f' : '\u200e';
    return mark + text + mark;
  }

  /** Marks the document once for a language: a browser that translates the page writes its own there. */
  function refresh() {
    // Earlier catalogues come last: they serve until a new one has loaded.
    catalogues = [...new Set([...cataloguesFor(lang, languages), ...catalogues])];
    if (marked && marked !== lang + catalogues[0]) {
      Object.assign(document.documentElement, { lang: catalogues[0], dir: direction(lang) });
      marked = lang + catalogues[0];
    }
  }

  /** @param {number|string} value a decimal number */
  const number = (value) => written(String(value), lang, digits());

  return {
    t,
    number,
    /** More words, e.g. of a part that came later. @param {Book} book */
    add: (book) => void words.push(book),
    /**
     * A text of the wire in the reader's language, or the nearest it has.
     * @param {T|null|undefined} text @param {Lang} [wanted] another language than the reader's @returns {Words}
     */
    pick(text, wanted = lang) {
      if (text === null || text === undefined) return plainWords('');
      // The document is marked with the language of the messages, which may be another.
      if (typeof text === 'string') return { ...plainWords(text), lang: catalogueOf(lang) ? '' : lang };
      const own = languages.includes(wanted) ? wanted : languages.find((one) => catalogueOf(one) === wanted),
        found = [own ?? wanted, wanted, ...languages, 'en', ...Object.keys(text)].find(
          (known) => known !== 'plain' && known !== 'struck' && text[known],
        ),
        struck = text.struck ? { struck: true } : {};
      return found
        ? { text: text[found] ?? '', lang: found, dir: direction(found), ...struck }
        : { ...plainWords(text.plain ?? ''), ...struck };
    },
    get lang() {
      return lang;
    },
    get dir() {
      return direction(lang);
    },
    get digits() {
      return digits();
    },
    /** @param {Lang} wanted */
    setLang(wanted) {
      lang = wanted;
      marked ||= '-';
      refresh();
    },
    /** Takes the workshop's digits, its languages and their facts. @param {Partial<Pick<import('./wire.js').Workshop, 'digits'|'languages'|'locales'>>|null|undefined} workshop */
    setWorkshop(workshop) {
      workshop_digits = workshop?.digits ?? 'latn';
      languages = workshop?.languages ?? [];
      Object.assign(LANGUAGES, workshop?.locales);
      refresh();
    },
  };
}
