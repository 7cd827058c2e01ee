// Puts the texts into a page that its modules import as `#words/core+stage`.

import { fileURLToPath } from 'node:url';

import { LANGS, wordsOf } from '../words/books.js';

/** What the texts are made of, for the build. */
export const sources = ['books.js', ...LANGS.map((lang) => `${lang}.json`)].map((name) =>
  fileURLToPath(new URL(`../words/${name}`, import.meta.url)),
);

/** Without the plural forms that say the same as `other`, which stands in for them. */
const short = (/** @type {any} */ text) =>
  typeof text === 'string'
    ? text
    : Object.fromEntries(Object.entries(text).filter(([form, words]) => form === 'other' || words !== text.other));

/** @param {string} sections joined by + @param {string} lang */
export const textsOf = (sections, lang) =>
  Object.fromEntries(Object.entries(wordsOf(sections, [lang])[lang]).map(([key, text]) => [key, short(text)]));

/**
 * @param {readonly string[]} [langs] whose texts the page gets @param {Set<string>} [asked] learns which sections it asks for
 * @param {(key: string) => boolean} [takes] which of their texts
 * @returns {import('esbuild').Plugin}
 */
export function pageWords(langs = LANGS, asked = new Set(), takes = () => true) {
  const contents = (/** @type {string} */ sections) => {
    // Every page names every language, and the phone knows where the texts of each are.
    if (sections === 'language' || sections === 'addresses')
      return LANGS.map((lang) => [lang, textsOf(sections, lang)]);
    for (const section of sections.split('+')) asked.add(section);
    return langs.map((lang) => [
      lang,
      Object.fromEntries(Object.entries(textsOf(sections, lang)).filter(([key]) => takes(key))),
    ]);
  };
  return {
    name: 'words',
    setup(build) {
      build.onResolve({ filter: /^#words\// }, ({ path }) => ({ path: path.slice(7), namespace: 'words' }));
      build.onLoad({ filter: /.*/, namespace: 'words' }, ({ path }) => ({
        contents: `export const words = ${JSON.stringify(Object.fromEntries(contents(path)))};`,
        loader: 'js',
      }));
    },
  };
}
