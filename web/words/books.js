// The books of words, one for each language: read, and checked against each other. What packs the pages and what makes the
// tables of the program take the words from here, so neither is built from books that do not fit together.

import { readFileSync } from 'node:fs';

/** The languages that Sawt speaks, each with its book beside this file. Who reads none of those that there are gets the first. */
export const LANGS = ['ar', 'en', 'fr', 'es'];

/** @typedef {Record<string, string>} Forms of a text with a count, by plural category; `zero`, for none at all, may stand in every language */
/** @typedef {Record<string, Record<string, string | Forms>>} Book texts by section and key */

const formsOf = (/** @type {string | Forms} */ text) => (typeof text === 'string' ? { text } : text);
/** A hole, `{n}`, or one that takes a phrase in the plural form of its number, `{n:vote}`. */
const HOLE = /\{(\w+)(?::([\w*.]+))?\}/g;
const holesOf = (/** @type {string | Forms} */ text) => [
  ...new Set(Object.values(formsOf(text)).flatMap((form) => [...form.matchAll(HOLE)].map(([, name]) => name))),
];

/** What is wrong with a text by itself. @param {string | Forms} text @param {readonly string[]} categories of its language */
function* faultsIn(text, categories) {
  if (typeof text !== 'string') {
    for (const category of categories) if (!(category in text)) yield `lacks the plural form "${category}"`;
    for (const form of Object.keys(text))
      if (form !== 'zero' && !categories.includes(form))
        yield `has a plural form "${form}", which the language does not know`;
  }
  for (const [form, words] of Object.entries(formsOf(text))) {
    // What is never none needs no words for none.
    if (/^ *$/.test(words) && form !== 'zero') yield 'is empty';
    if (/[{}]/.test(words.replace(HOLE, ''))) yield 'has a brace that belongs to no hole';
  }
}

/** What a text has that the same text of another language has not, or the other way round. @param {string | Forms} text @param {string | Forms} other @param {string} file of the other */
function* differences(text, other, file) {
  if (typeof text !== typeof other) {
    yield typeof text === 'string' ? `lacks plural forms, which ${file} has` : `has plural forms, and ${file} has none`;
    return;
  }
  // A count may be left out where the form says it: "one vote".
  const counted = typeof text === 'string' ? [] : ['n'];
  const [here, there] = [text, other].map((one) => [...holesOf(one), ...counted]);
  for (const hole of new Set(there)) if (!here.includes(hole)) yield `lacks {${hole}}, which ${file} has`;
  for (const hole of new Set(here)) if (!there.includes(hole)) yield `has {${hole}}, which ${file} lacks`;
}

/**
 * What does not fit together, each as a sentence that names file, text and language. Each text of one book must be in all, with the
 * same holes, and with the plural forms that its language has. Phrases are a language's own grammar: it has those that its sentences name.
 * @param {Map<string, Book>} books @returns {string[]}
 */
export function faultsOf(books) {
  const found = /** @type {string[]} */ ([]);
  const all = [...books];
  for (const [lang, book] of all) {
    const language = new Intl.DisplayNames('en', { type: 'language' }).of(lang);
    const categories = new Intl.PluralRules(lang).resolvedOptions().pluralCategories;
    const say = (/** @type {string} */ section, /** @type {string} */ key, /** @type {string} */ fault) =>
      found.push(`web/words/${lang}.json (${language}): "${key}" in "${section}" ${fault}`);
    for (const section of new Set(all.flatMap(([, one]) => Object.keys(one)))) {
      const texts = book[section] ?? {};
      for (const [key, text] of Object.entries(texts))
        for (const fault of faultsIn(text, categories)) say(section, key, fault);
      if (section === 'phrases') continue;
      for (const key of new Set(all.flatMap(([, one]) => Object.keys(one[section] ?? {})))) {
        const [other, { [section]: there }] = /** @type {[string, Book]} */ (
          all.find(([, one]) => one[section]?.[key])
        );
        if (!(key in texts)) say(section, key, `is missing; ${other}.json has it`);
        else for (const fault of differences(texts[key], there[key], `${other}.json`)) say(section, key, fault);
      }
    }
    // The sentences of an explanation take phrases of their own, other texts each other.
    const counted = Object.assign({}, ...Object.entries(book).map(([name, one]) => (name === 'phrases' ? {} : one)));
    for (const [section, texts] of Object.entries(book))
      for (const [key, text] of Object.entries(texts))
        for (const [, , phrase = '*'] of JSON.stringify(text).matchAll(HOLE)) {
          const home = section === 'explain' ? 'phrases' : section;
          if (!phrase.startsWith('*') && typeof (home === 'phrases' ? book.phrases : counted)[phrase] !== 'object')
            say(home, phrase, `is missing; "${key}" names it`);
        }
  }
  return found;
}

/** The texts that stand twice in a section, of which JSON would keep the last. @param {string} file a book, a text a line */
export function repeatedIn(file) {
  let section = '';
  const places = [...file.matchAll(/^ {2}"([^"]+)": \{$|^ {4}"([^"]+)":/gm)].map(([, name, key]) => {
    section = name ?? section;
    return `"${key ?? ''}" in "${section}"`;
  });
  return places.filter((place, i) => places.indexOf(place) < i);
}

/**
 * A book as its file has it, but for the spaces where no line may end: those of the signs that it lists as `unbreakable`. The spellings
 * in `instead` are for whoever writes.
 * @param {string} lang @returns {Book}
 */
function read(lang) {
  const file = readFileSync(new URL(`${lang}.json`, import.meta.url), 'utf8');
  const repeated = repeatedIn(file);
  if (repeated.length > 0) throw new Error(`web/words/${lang}.json has twice: ${repeated.join(', ')}`);
  const { unbreakable = [], ...book } = JSON.parse(file);
  delete book.instead;
  const set = (/** @type {string} */ text) =>
    unbreakable.reduce(
      (/** @type {string} */ all, /** @type {string} */ sign) => all.replaceAll(sign, sign.replace(' ', '\u00a0')),
      text,
    );
  return JSON.parse(JSON.stringify(book), (_, value) => (typeof value === 'string' ? set(value) : value));
}

/** By language. @type {Map<string, Book>} */
export const books = new Map(LANGS.map((lang) => [lang, read(lang)]));

const faults = faultsOf(books);
if (faults.length > 0) throw new Error(faults.join('\n'));

/**
 * What a module gets that imports `#words/core+stage`: the texts of these sections, by language; a later section's where two have one key.
 * `addresses` is no section, but where a phone fetches all texts of a language.
 * @param {string} sections @param {readonly string[]} [langs] @returns {Record<string, Record<string, string | Forms>>}
 */
export function wordsOf(sections, langs = LANGS) {
  if (sections === 'addresses')
    return Object.fromEntries(langs.map((lang) => [lang, { texts: `/m/words-${lang}.json` }]));
  const names = sections.split('+');
  const first = /** @type {Book} */ (books.get(LANGS[0]));
  for (const name of names) if (!(name in first)) throw new Error(`the books of words have no section "${name}"`);
  return Object.fromEntries(
    langs.map((lang) => [lang, Object.assign({}, ...names.map((name) => books.get(lang)?.[name]))]),
  );
}
