// The phone's page and its parts, once in each language; who chooses another one gets all its words. Reads, writes nothing.
//
//   the page     one HTML text with phone.js and phone.css inside
//   papers       one for each form of ballot; the server puts that of the open vote before the page's script
//   late parts   modules at addresses that may be kept for ever: kinds of ballots, results, receipts
// @ts-nocheck

import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';

import { transform } from 'esbuild';

import { CATALOGUES, books, wordsOf } from '../words/books.js';
import { borrowing, lendingLines, lentName } from './lending.mjs';
import { bundle, hashOf, inside, markupOf, withHashedNames } from './page.mjs';
import { pageWords, textsOf, withWords, wordPlaceholders } from './words.mjs';

const page = 'phone';
// Of these shared files the page uses a little and late parts the rest, so lending would make every page heavier: they bring a copy.
// So do those that use a package, whose files take more than names from each other.
const copied = ['bytes.js', 'numbers.js', 'result.js'];
const isCopied = (file) => copied.some((name) => file.endsWith(join('shared', name))) || file.includes('node_modules');

/** By the form of a ballot, with its variant after a hyphen, or by the secrecy of a vote: the file, its style sheet, and its own words. A choice needs none, and what tables write comes later. */
const papers = {
  dots: ['kinds/points/dots.js', 'kinds/points/dots.css', 'phone/points'],
  secret: ['secrecy/secrecy.js', 'secrecy/secrecy.css', 'phone/secrecy'],
  named: ['secrecy/secrecy.js', 'secrecy/secrecy.css', 'phone/secrecy'],
  links: ['links/links.js', 'links/links.css'],
  ...Object.fromEntries(
    [
      'budget',
      'matrix',
      'pairs',
      'ranking',
      'texts',
      'matrix-short',
      'points-allocation',
      'points-quadratic',
      'texts-plain',
      'scores-long',
      'scores-named',
      'scores-short',
    ].map((name) => {
      const [form, file = form] = name.split('-');
      const sheet = ['matrix', 'scores'].includes(form) ? file : form; // these variants have different controls
      return [name, [`kinds/${form}/${file}.js`, `kinds/${form}/${sheet}.css`, `phone/kinds+phone/${form}`]];
    }),
  ),
};

/** What the parts that are no ballot forms export, by their folder. */
const otherParts = { secrecy: 'createSecrecy', links: 'decorate' };

/** The modules of kinds, one folder each, and those that no vote needs: name and first file. */
function entriesOf(web) {
  const kinds = join(web, page, 'kinds');
  const folders = existsSync(kinds)
    ? readdirSync(kinds, { withFileTypes: true })
        .filter((one) => one.isDirectory())
        .map(({ name }) => join(kinds, name))
    : [];
  const others = [
    'branding',
    'card',
    'code',
    'encryption',
    'links',
    'pictures',
    'questions',
    'receipts',
    'results',
    'secrecy',
    'series',
    'survey',
    'swot',
    'tablet',
    'thread',
  ]
    .map((name) => join(web, page, name))
    .filter((folder) => existsSync(folder));
  return [...folders.sort(), ...others].map((folder) => {
    const name = folder.split('/').at(-1);
    return { name, script: join(folder, `${name}.js`), sheet: join(folder, `${name}.css`) };
  });
}

const text = (web, file) => JSON.stringify(`./${relative(web, file)}`);

/** A phone that changes its language gets all texts in one file, where a key has one text. @param {Set<string>} sections */
function checkKeys(sections) {
  const [[, book]] = books;
  const known = new Map();
  for (const section of sections)
    for (const [key, text] of Object.entries(book[section])) {
      const { other = section, words = text } = known.get(key) ?? {};
      if (JSON.stringify(words) !== JSON.stringify(text))
        throw new Error(`the phone has two texts "${key}", in "${other}" and in "${section}"`);
      known.set(key, { other: section, words: text });
    }
}

/** Whether code says the text of a key: as it stands, or put together, as `take_${unit}` says take_point. @param {string} code */
function saidIn(code) {
  const starts = [...code.matchAll(/`(\w+_)\$\{/g)].map(([, start]) => start);
  return (key) => code.includes(`"${key}"`) || code.includes(`:${key}}`) || starts.some((one) => key.startsWith(one));
}

/** index.html with its files inside. @param {Record<string, string>} files by the names that it has for them */
function pageOf(source, files, lang, hashedNames) {
  const { sawt, no_script } = { ...textsOf('markup+core', 'en'), ...textsOf('markup+core', lang) },
    { direction } = wordsOf('language', [lang])[lang],
    hashes = { script: [], style: [] };
  const html = markupOf(source, page)
    .replace(/<html [^>]*>/, `<html lang="${lang}" dir="${direction}">`)
    .replace(/(<title>)[^<]*/, `$1${sawt}`)
    .replace(/[^>]*(<\/a>)/, `${no_script}$1`)
    .replace(/\?lang=[\w-]+/g, `?lang=${lang}`)
    .replace(/<script src="(.+?)"><\/script>|<link rel="stylesheet" href="(.+?)">/g, (_, script, sheet) => {
      const tag = script ? 'script' : 'style',
        content = inside(withHashedNames(files[script ?? sheet], hashedNames), page);
      hashes[tag].push(hashOf(content));
      return `<${tag}>${content}</${tag}>`;
    });
  // Late modules are allowed by their origin, since no engine checks the hash of a module that is imported later; nothing else that
  // this server sends is a script, and it says so (nosniff).
  return { html, scriptHash: `${hashes.script.join(' ')} 'self'`, styleHash: hashes.style.join(' ') };
}

/**
 * @param {string} web the folder web/
 * @returns `texts` are asked for as /m/NAME.ENDING by the page in `lang`; `pageIn` takes the
 *   addresses that they got
 */
export async function phoneFiles(web) {
  const at = (name) => join(web, page, name),
    sources = [at('index.html')],
    sections = new Set(),
    lent = new Map();
  const made = async (contents, loader, ...more) => {
    const built = await bundle(web, contents, loader, page, ...more);
    sources.push(...built.sources);
    return built;
  };
  const styleOf = async (sheet) => (existsSync(sheet) ? (await made(`@import ${text(web, sheet)};`, 'css')).text : '');

  /** A script that comes after the files `before`. A first pass finds what it borrows, and which texts it says. */
  async function part(contents, before, format = 'iife') {
    const own = new Map(),
      found = await made(contents, 'js', [borrowing(before, own), pageWords(sections)]);
    let code;
    for (const [file, names] of own) lent.set(file, new Set([...(lent.get(file) ?? []), ...names]));
    return {
      files: new Set([...before, ...found.sources.filter((file) => !isCopied(file))]),
      says: saidIn(found.text),
      async in(lang, takes, more = '') {
        code ??= await made(contents + more, 'js', [borrowing(before, own, places), wordPlaceholders()], format);
        return withWords(code.text, lang, takes);
      },
    };
  }

  const main = await part(`import ${text(web, at('phone.js'))};`, new Set()),
    modules = new Map(),
    early = new Map();
  for (const { name, script, sheet } of entriesOf(web)) {
    const contents = `export * from ${text(web, script)}; export const css = ${JSON.stringify(await styleOf(sheet))};`;
    modules.set(name, await part(contents, main.files, 'esm'));
  }
  for (const [name, [script, sheet, own = 'phone']] of Object.entries(papers)) {
    const [folder] = script.split('/'),
      [as, gives] = folder in otherParts ? [folder, otherParts[folder]] : [name.split('-')[0], 'kindOf'];
    const contents = `import { ${gives} } from ${text(web, at(script))}; import { words } from '#words/core+phone+${own}';
      give({ ${gives}, words, css: ${JSON.stringify(await styleOf(at(sheet)))} });`;
    early.set(name, { as, ...(await part(contents, main.files, 'esm')) });
  }
  checkKeys(sections);
  const all = [...lent].flatMap(([file, names]) => [...names].map((name) => ({ file, name }))),
    places = all.map(({ file, name }) => lentName(file, name));

  const texts = [],
    papersOf = new Map(),
    files = new Map();
  const common = {
    'head.js': await oldScript(at('head.js')),
    'phone.css': await styleOf(at('phone.css')),
  };
  for (const lang of CATALOGUES) {
    for (const [name, one] of modules) texts.push({ name, ending: 'js', lang, text: await one.in(lang) });
    const of_page = textsOf('core+phone', 'en');
    for (const [name, one] of early) {
      const code = await one.in(lang, (key) => one.says(key) && !(key in of_page));
      papersOf.set(`first/${name}-${lang}`, inside(`parts.${one.as}=give=>{${code}}`, page));
    }
    files.set(lang, { ...common, 'phone.js': await main.in(lang, undefined, lendingLines(all)) });
  }
  const pageIn = (lang, names) => pageOf(readFileSync(at('index.html'), 'utf8'), files.get(lang), lang, names);
  return { sources: [...sources, at('head.js')], texts, papers: papersOf, pageIn };
}

/** Made small, and refused unless a browser of 2010 can read it. */
async function oldScript(file) {
  return (await transform(readFileSync(file, 'utf8'), { minify: true, target: 'es5', format: 'iife' })).code.trim();
}
