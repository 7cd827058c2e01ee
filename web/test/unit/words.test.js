// The books of words: what is wrong with one is said in a sentence, each page says only what has words, and a book has only
// words that are said.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

import { parseCatalogue } from '../../words/catalogue_file.js';
import { DOCUMENT_SECTIONS, LANGS, books, documentBooks, faultsOf, repeatedIn, wordsOf } from '../../words/books.js';

/** The faults of the books after a change to one of them. @param {string} lang @param {(book: any) => void} change */
function faultsAfter(lang, change) {
  const changed = structuredClone(books);
  change(changed.get(lang));
  return faultsOf(changed);
}

test('the books fit together', () => assert.deepEqual(faultsOf(books), []));

test('no document mixes a translation with English', () => {
  const shared = 'core result sheet notices swot pages methods pictures loose_ends reasons phone/scores'.split(' ');
  const missing = [...documentBooks.keys()].flatMap((lang) => {
    const book = parseCatalogue(readFileSync(new URL(`../../words/${lang}.json`, import.meta.url), 'utf8'));
    return [...DOCUMENT_SECTIONS, ...shared]
      .filter((name) => name !== 'phrases' || !LANGS.includes(lang))
      .flatMap((name) =>
        Object.keys(books.get('en')[name]).flatMap((key) => (book[name]?.[key] ? [] : `${lang}: ${name}.${key}`)),
      );
  });
  assert.deepEqual(missing, []);
  assert.ok(documentBooks.size >= 14);
});

test('a text that is missing, or has other holes or forms than its language needs, is named with its file', () => {
  assert.deepEqual(
    faultsAfter('fr', (book) => delete book.core.round),
    ['web/words/fr.json (French): "round" in "core" is missing; ar.json has it'],
  );
  assert.deepEqual(
    faultsAfter('en', (book) => (book.core.round = 'Round {number}')),
    [
      'web/words/en.json (English): "round" in "core" lacks {n}, which ar.json has',
      'web/words/en.json (English): "round" in "core" has {number}, which ar.json lacks',
    ],
  );
  assert.deepEqual(
    faultsAfter('ar', (book) => delete book.core.minutes.two),
    ['web/words/ar.json (Arabic): "minutes" in "core" lacks the plural form "two"'],
  );
  assert.deepEqual(
    faultsAfter('en', (book) => (book.core.minutes.few = 'some minutes')),
    ['web/words/en.json (English): "minutes" in "core" has a plural form "few", which the language does not know'],
  );
  assert.deepEqual(
    faultsAfter('en', (book) => (book.core.minutes = '{n} minutes')),
    ['web/words/en.json (English): "minutes" in "core" lacks plural forms, which ar.json has'],
  );
  assert.deepEqual(
    faultsAfter('en', (book) => (book.core.sawt = ' ')),
    ['web/words/en.json (English): "sawt" in "core" is empty'],
  );
  assert.deepEqual(
    faultsAfter('en', (book) => delete book.phrases.vote)[0],
    'web/words/en.json (English): "vote" in "phrases" is missing; "majority_margin" names it',
  );
});

test('a text that stands twice in a section is found, though JSON would keep the last', () => {
  const file = '{\n  "core": {\n    "a": "1",\n    "b": "2"\n  },\n  "more": {\n    "a": "3",\n    "a": "4"\n  }\n}\n';
  assert.deepEqual(repeatedIn(file), ['"a" in "more"']);
});

test('French keeps the spaces of its signs together, and Arabic has signs of its own', () => {
  assert.equal(wordsOf('notices').fr.notice_annulled_option, 'Option «\u00a0{a}\u00a0» annulée\u00a0: {b}');
  const written = /** @type {any} */ (books.get('ar'));
  const with_commands = ['language', 'report', 'read_me', 'phrases'];
  for (const [section, texts] of Object.entries(written))
    for (const [key, text] of with_commands.includes(section) ? [] : Object.entries(texts))
      for (const words of Object.values(typeof text === 'string' ? { text } : text))
        assert.doesNotMatch(words, /[,;?]/, `${section} ${key}`);
});

test('an Arabic duration after a preposition is in the genitive', () => {
  const text = JSON.stringify(books.get('ar')),
    nominative = /[ "](خلال|بعد|قبل|منذ|لمدة|في|من|إلى|كل) (\{\w+:(seconds|minutes)\}|ثانيتان|دقيقتان|ساعتان|يومان)/g;
  assert.deepEqual(text.match(nominative), null);
  assert.equal(books.get('ar').desk.within_seconds.two, 'خلال ثانيتين');
});

test('the answers of the transport stand in JSON as they are', () => {
  for (const { transport } of books.values()) assert.doesNotMatch(Object.values(transport).join(''), /["\\]/);
});

const web = new URL('../../', import.meta.url);

test('one thing has one spelling: what a book lists under "instead" is written as it says there', () => {
  for (const lang of LANGS) {
    const { instead = {}, ...book } = JSON.parse(readFileSync(new URL(`words/${lang}.json`, web), 'utf8'));
    delete book.pasted; // lists are read as people write them
    for (const [spelling, right] of Object.entries(instead)) {
      // Arabic writes "and", "in" and "for" together with the word.
      const found = new RegExp(`(?<![\\p{L}\\p{M}])[وفبل]?${spelling}(?![\\p{L}\\p{M}])`, 'u');
      for (const [section, texts] of Object.entries(book))
        for (const [key, text] of Object.entries(texts))
          assert.doesNotMatch(
            JSON.stringify(text),
            found,
            `"${key}" in "${section}" of web/words/${lang}.json: write ${right}, not ${spelling}`,
          );
    }
  }
});

/** The code of a folder, or of one file. @param {string} path */
const codeOf = (path) =>
  (path.endsWith('.js')
    ? [path]
    : readdirSync(new URL(path, web), { recursive: true }).map((name) => `${path}/${name}`)
  )
    .filter((name) => /\.jsx?$/.test(name))
    .map((name) => readFileSync(new URL(name, web), 'utf8'))
    .join('\n');

/** Where the texts of a section are said. */
const SAID = {
  core: 'phone stage desk records check shared',
  result: 'phone/results shared stage',
  swot: 'phone/swot stage desk',
  pages: 'stage desk records check shared',
  phone: 'phone shared/annulled.js shared/bars.js shared/i18n.js',
  stage: 'stage shared',
  pictures: 'stage',
  desk: 'desk shared',
  start: 'desk',
  records: 'records shared check',
  check: 'check records',
};
for (const section of Object.keys(/** @type {any} */ (books.get('ar'))))
  if (section.startsWith('phone/')) SAID[section] = 'phone';

for (const [section, places] of Object.entries(SAID))
  test(`each text of ${section} is said somewhere`, () => {
    const code = places.split(' ').map(codeOf).join('\n'),
      texts = JSON.stringify(/** @type {any} */ (books.get('ar'))[section]);
    // Said as it stands, or put together: `take_${unit}` says take_point.
    const starts = [...code.matchAll(/`(\w+_)\$\{/g)].map(([, start]) => start);
    for (const key of Object.keys(/** @type {any} */ (books.get('ar'))[section]))
      assert.ok(
        code.includes(`'${key.replace(/_\d$/, '')}'`) ||
          texts.includes(`:${key}}`) ||
          new RegExp(`\\b${key}:`).test(code) ||
          starts.some((start) => key.startsWith(start)),
        `${key} is never said`,
      );
  });

/** A module and all that it brings along, as the browser gets them. @param {string} path @returns {Map<string, string>} code by path */
function modulesOf(path, found = new Map()) {
  if (found.has(path)) return found;
  const code = readFileSync(new URL(path, web), 'utf8').replace(/^\s*\/?\*.*|^\s*\/\/.*/gm, '');
  found.set(path, code);
  for (const [, other] of code.matchAll(/\bfrom '(\.[^']+\.jsx?)'/g))
    modulesOf(new URL(other, new URL(path, web)).href.slice(web.href.length), found);
  return found;
}

/** The sections that a module asks for by itself. @param {string} path */
const sectionsOf = (path) => /'#words\/([^']+)'/.exec(readFileSync(new URL(path, web), 'utf8'))?.[1] ?? '';

/** What a page has. The phone's are asked for by page.js, and its late parts have them too. @param {string} entry */
const sectionsFor = (entry) =>
  [entry.startsWith('phone/') && sectionsOf('phone/page.js'), sectionsOf(entry)].filter(Boolean).join('+');

/** The keys that code says: whole ones, and the beginnings of those that are put together. @param {string} code */
function* keysIn(code) {
  for (const { index } of code.matchAll(/\bt\(/g)) {
    const at = index + 't('.length;
    let depth = 0,
      end = at;
    for (; depth > 0 || !/[,)]/.test(code[end]); end++)
      depth += { '(': 1, '[': 1, '{': 1, ')': -1, ']': -1, '}': -1 }[code[end]] ?? 0;
    const said = code.slice(at, end).replace(/\$\{[^`]*\}/g, '${'); // what is put into a text is no key
    // What is compared to is no key either: `state === 'open' ? 'closing' : 'opening'`.
    for (const [, whole, start] of said.matchAll(/(?:^|[?:|(])\s*(?:'(\w+)'|`(\w+_)\$\{)/g))
      yield whole ? { whole } : { start };
  }
}

const PAGES = ['phone', 'stage', 'desk', 'records', 'check'];
const late = readdirSync(new URL('phone', web), { recursive: true })
  .map((name) => `phone/${name}`)
  .filter((name) => /\/(\w+)\/\1\.js$/.test(name)); // what the phone fetches when it is needed
for (const entry of [...PAGES.map((page) => `${page}/${page}.js`), ...late])
  test(`whatever ${entry} says, with all that it brings along, has words`, () => {
    const sections = sectionsFor(entry);
    const known = Object.keys(wordsOf(sections).ar);
    for (const [path, code] of modulesOf(entry))
      for (const { whole, start } of keysIn(code))
        assert.ok(
          whole ? known.includes(whole) : known.some((key) => key.startsWith(start)),
          `${path} says ${whole ?? `${start}…`}, which ${sections} lacks`,
        );
  });

test('what the server says by a key of the sheet is not another text on a page', () => {
  for (const entry of [...PAGES.map((page) => `${page}/${page}.js`), ...late]) {
    if (!modulesOf(entry).has('shared/sheet.js')) continue;
    const known = wordsOf(sectionsFor(entry)).en;
    for (const [key, text] of Object.entries(wordsOf('sheet').en))
      assert.deepEqual(known[key], text, `${entry}: ${key}`);
  }
});

test('no words stand in the code of a page', () => {
  const code = [...PAGES, 'shared']
    .map(codeOf)
    .join('\n')
    .replace(/\/\/.*|\/\*[^]*?\*\//g, '');
  assert.deepEqual(code.match(/'[^'\n]*[\u0621-\u064a]{2,}[^'\n]*'/g), null);
});
