// Packs the pages and the font into the program: node web/pack.mjs OUT_DIR [--allow-missing]
//
// Each page becomes one HTML text with its style and script inside, allowed by hash, because on a hall's network round
// trips cost more than bytes. The phone's is packed once in each language, and what a phone may need later lies beside it
// (build/phone.mjs), as do the console's on-demand bundles (build/desk.mjs).
// The page that recounts a log is a file of its own, with the font inside. OUT_DIR gets the
// packed files, pages.S (which takes their bytes into the program),
// pages.cpp (which is server/assets/packed_pages.hpp) and pages.d (what all this was made of, for the build). The same sources
// give the same files, and a file whose content is as before is not touched.
//
// With SAWT_FAST_PACK=1, for test builds, zlib compresses everything but the phone's page, whose size is tested.
// @ts-nocheck

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

import { CATALOGUE_FOLDER, catalogueFiles } from './build/catalogue_files.mjs';
import { deskBundles, packagesOf } from './build/desk.mjs';
import { assembly, depfile, table, writeIfChanged } from './build/embed.mjs';
import { helpFiles } from './build/help.mjs';
import { bundle, bundlePage, hashOf, withHashedNames } from './build/page.mjs';
import { phoneFiles } from './build/phone.mjs';
import { sources as wordSources } from './build/words.mjs';
import { CATALOGUES, LANGS, checkCatalogues } from './words/books.js';

// Gzip, but looked for long: it is done once, and each phone in each hall waits for a twentieth less.
const { gzipAsync } = createRequire(import.meta.url)('@gfx/zopfli');

const web = dirname(fileURLToPath(import.meta.url));
const pageNames = ['phone', 'stage', 'desk', 'records', 'check'];
const lentCode = ['@noble/hashes', '@noble/curves', 'tweetnacl', 'preact', 'd3-cloud', 'culori']; // packed into the pages
const SAMPLE_FILES = {
  'story.json': 'agendas/hebron-story.json',
  'tour.json': 'agendas/hebron-sample.json',
  'finished.jsonl': 'assets/finished_sample.jsonl',
};
const markLength = 10; // of a hash in a name: enough to tell versions apart

/** @param {string} name @param {Buffer} plain @returns {Promise<Buffer>} */
async function compressed(name, plain) {
  if (process.env.SAWT_FAST_PACK === '1' && !name.startsWith('phone-')) return gzipSync(plain, { level: 9 });
  return Buffer.from(await gzipAsync(plain, { numiterations: 15 }));
}

/** What the program answers with for one name. */
async function packed(name, type, plain, more = {}) {
  const gzip = more.gzip ?? (await compressed(name, plain));
  const digest = createHash('sha256').update(plain).digest('base64url').slice(0, 22);
  return {
    name,
    type,
    plain,
    gzip: gzip.length < plain.length * 0.95 ? gzip : Buffer.alloc(0),
    etag: `W/"${digest}"`, // weak, since the plain and the compressed answer share it
    scriptHash: '',
    styleHash: '',
    immutable: false,
    ...more,
  };
}

/** Zopfli would take too long for every language. */
const rarelyUsed = (plain) => ({ gzip: gzipSync(plain, { level: 9 }) });

/** The font's parts, each under its plain name and under one that holds a piece of its hash, and its licence. */
async function fontFiles() {
  const folder = dirname(createRequire(import.meta.url).resolve('@fontsource-variable/cairo/package.json'));
  const files = [];
  const hashedNames = new Map();
  const sources = [];
  for (const part of ['arabic', 'latin', 'latin-ext']) {
    const source = join(folder, 'files', `cairo-${part}-wght-normal.woff2`);
    const bytes = readFileSync(source);
    const mark = createHash('sha256').update(bytes).digest('hex').slice(0, markLength);
    const name = `fonts/cairo-${part}.woff2`;
    const hashedName = `fonts/cairo-${part}-${mark}.woff2`;
    files.push(await packed(name, 'font/woff2', bytes, { gzip: Buffer.alloc(0) }));
    files.push(await packed(hashedName, 'font/woff2', bytes, { gzip: Buffer.alloc(0), immutable: true, sameAs: name }));
    hashedNames.set(`/${name}`, `/${hashedName}`);
    sources.push(source);
  }
  const licence = join(folder, 'LICENSE');
  files.push(await packed('fonts/OFL.txt', 'text/plain; charset=utf-8', readFileSync(licence)));
  return { files, hashedNames, sources: [...sources, licence] };
}

/** Maps the URL of each part of the font to a data URL with its bytes. */
const fontDataUrls = (fontFiles) =>
  new Map(
    fontFiles
      .filter(({ sameAs }) => sameAs)
      .map(({ sameAs, plain }) => [`/${sameAs}`, `data:font/woff2;base64,${plain.toString('base64')}`]),
  );

/** shared/fonts.css with the font inside, for the HTML files of server/downloads/downloads.cpp. No URL leads to it. */
async function exportFonts(fontFiles) {
  const { text, sources } = await bundle(web, '@import "./shared/fonts.css";', 'css', 'records'),
    plain = Buffer.from(withHashedNames(text, fontDataUrls(fontFiles)));
  return { file: await packed('export/fonts.css', 'text/css; charset=utf-8', plain, rarelyUsed(plain)), sources };
}

/** The licences of the packages whose code is in the pages, as those ask for; the names are in the code itself. */
async function licences(bundles) {
  const modules = join(web, 'node_modules');
  const packages = [...new Set([...lentCode, ...bundles.packages])];
  const licenceOf = (name) =>
    readdirSync(join(modules, name)).find((file) => /^licen[cs]e/i.test(file)) ?? fail(`${name} has no licence file`);
  const paths = [...packages.map((name) => `${name}/${licenceOf(name)}`), ...bundles.licences];
  const sources = paths.map((path) => join(modules, path));
  const names = [...packages, ...bundles.licences];
  const whole = names.map((name, i) => `${name}\n\n${readFileSync(sources[i], 'utf8').trim()}\n`).join('\n');
  return { file: await packed('m/licences.txt', 'text/plain; charset=utf-8', Buffer.from(whole)), sources };
}

/** The rules of counting, for whoever counts again. */
const rulesText = join(web, '..', 'server', 'record', 'counting-rules.txt');
const rulesFile = () => packed('counting-rules.txt', 'text/plain; charset=utf-8', readFileSync(rulesText));

/** What the phone fetches later, each only under a name that holds a piece of its hash, and those names by language. */
async function latePacked(late, hashedNames) {
  const namesIn = new Map(CATALOGUES.map((lang) => [lang, new Map(hashedNames)]));
  const files = new Map();
  for (const { name, ending, lang, text } of late.texts) {
    const plain = withHashedNames(text, hashedNames);
    const mark = createHash('sha256').update(plain).digest('hex').slice(0, markLength);
    const packedName = `m/${name}-${mark}.${ending}`;
    namesIn.get(lang).set(`/m/${name}.${ending}`, `/${packedName}`);
    if (files.has(packedName)) continue;
    const more = { immutable: true, ...(!LANGS.includes(lang) && rarelyUsed(plain)) };
    files.set(packedName, await packed(packedName, 'text/javascript; charset=utf-8', Buffer.from(plain), more));
  }
  return { files: [...files.values()], namesIn };
}

/** The phone's page in one language. */
function phonePage(files, lang, hashedNames) {
  const page = files.pageIn(lang, hashedNames);
  const unknown = page.html
    .match(/["'`](\/m\/[\w-]+\.js(?:on)?)["'`]/g)
    ?.filter((name) => !new RegExp(`-[0-9a-f]{${markLength}}\\.`).test(name));
  if (unknown?.length) fail(`the phone's page names ${unknown.join(', ')}, which is not there`);
  return page;
}

/** The page that recounts a log, which must work from a stick: it asks for nothing, and brings its policy along. */
async function checkPage(fontFiles) {
  const { html, scriptHash, styleHash, sources } = await bundlePage(web, 'check', fontDataUrls(fontFiles));
  const policy = `default-src 'none'; script-src ${scriptHash}; style-src ${styleHash}; font-src data:; img-src data:; base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'`;
  return { html: html.replace('POLICY', () => policy), scriptHash, styleHash, sources };
}

function fail(text) {
  console.error(`pack: ${text}`);
  process.exit(1);
}

const args = process.argv.slice(2);
const allowMissing = args.includes('--allow-missing');
const [outDir, ...rest] = args.filter((word) => word !== '--allow-missing');
if (!outDir || rest.length > 0 || outDir.startsWith('-')) {
  console.error('usage: node web/pack.mjs OUT_DIR [--allow-missing]');
  process.exit(2);
}

checkCatalogues();
const out = resolve(outDir);
const fonts = await fontFiles();
const own = ['pack.mjs', 'package-lock.json', ...readdirSync(join(web, 'build')).map((name) => `build/${name}`)];
const catalogues = catalogueFiles();
fonts.hashedNames.set(CATALOGUE_FOLDER, catalogues.folder);
const bundles = await deskBundles(web, fonts.hashedNames).catch((error) => fail(error.message));
const notices = await licences(bundles);
const sources = [
  ...fonts.sources,
  ...bundles.sources,
  ...notices.sources,
  ...wordSources,
  rulesText,
  ...own.map((name) => join(web, name)),
];
const pages = [];
const late = [];
for (const { name, plain } of catalogues.files)
  late.push(await packed(name, 'application/json; charset=utf-8', plain, { immutable: true, ...rarelyUsed(plain) }));
const addPage = async (name, { html, scriptHash, styleHash }, more) =>
  pages.push(await packed(name, 'text/html; charset=utf-8', Buffer.from(html), { scriptHash, styleHash, ...more }));
for (const name of pageNames) {
  if (!existsSync(join(web, name, 'index.html'))) {
    if (!allowMissing) fail(`web/${name}/index.html is not there`);
    console.log(`${name}: no index.html yet, left out`);
    continue;
  }
  try {
    if (name === 'check') {
      const page = await checkPage(fonts.files);
      sources.push(...page.sources);
      // Zopfli would take minutes for this megabyte.
      await addPage(name, page, { gzip: gzipSync(page.html, { level: 9 }) });
      continue;
    }
    if (name === 'desk') {
      const page = await bundlePage(web, name, fonts.hashedNames, [bundles.plugin]);
      sources.push(...page.sources);
      await addPage(name, page, { scriptHash: `${page.scriptHash} 'self'` });
      // Zopfli would take minutes for these megabytes, which only the facilitator's computer loads.
      for (const { name: file, type, plain, scriptHash } of bundles.files)
        late.push(await packed(file, type, plain, { gzip: gzipSync(plain), immutable: true, scriptHash }));
      continue;
    }
    if (name !== 'phone') {
      const page = await bundlePage(web, name, fonts.hashedNames);
      sources.push(...page.sources);
      await addPage(name, page);
      continue;
    }
    const files = await phoneFiles(web);
    const { files: packedFiles, namesIn } = await latePacked(files, fonts.hashedNames);
    late.push(...packedFiles);
    for (const lang of CATALOGUES) {
      const page = phonePage(files, lang, namesIn.get(lang));
      await addPage(`phone-${lang}`, page, LANGS.includes(lang) ? {} : rarelyUsed(page.html));
    }
    for (const [paper, code] of files.papers) {
      const stored = LANGS.some((lang) => paper.endsWith(`-${lang}`)) ? { gzip: Buffer.alloc(0) } : rarelyUsed(code);
      late.push(await packed(paper, 'text/javascript', Buffer.from(code), { ...stored, scriptHash: hashOf(code) }));
    }
    sources.push(...files.sources);
  } catch (error) {
    fail(error.message);
  }
}

const help = await helpFiles(web, fonts.hashedNames).catch((error) => fail(error.message));
sources.push(...help.sources);
for (const { name, type, plain, styleHash } of help.files)
  late.push(await packed(name, type, plain, { ...rarelyUsed(plain), styleHash, scriptHash: styleHash && "'none'" }));

const embeddedFonts = await exportFonts(fonts.files).catch((error) => fail(error.message));
sources.push(...embeddedFonts.sources);
late.push(embeddedFonts.file);

// For server/hall/sample.cpp. No address leads to them.
for (const [name, file] of Object.entries(SAMPLE_FILES)) {
  const path = join(web, '..', 'server', file),
    plain = readFileSync(path);
  sources.push(path);
  late.push(await packed(`sample/${name}`, 'application/json', plain, rarelyUsed(plain)));
}

mkdirSync(out, { recursive: true });
for (const old of readdirSync(out).filter((name) => name.startsWith('m_'))) rmSync(join(out, old)); // names with hashes would pile up
const files = [...pages, ...late, ...fonts.files, notices.file, await rulesFile()];
for (const file of files.filter((f) => !f.sameAs)) {
  file.path = join(out, file.name.replaceAll('/', '_'));
  writeIfChanged(file.path, file.plain);
  if (file.gzip.length > 0) writeIfChanged(`${file.path}.gz`, file.gzip);
}
writeIfChanged(join(out, 'npm_packages.txt'), packagesOf(sources).sort().join('\n')); // for the bill of materials
writeIfChanged(join(out, 'pages.S'), assembly(files));
writeIfChanged(join(out, 'pages.cpp'), table(files));
writeIfChanged(join(out, 'pages.d'), depfile(join(out, 'pages.cpp'), sources));

for (const { name, plain, gzip } of files.filter((f) => !f.sameAs)) {
  const sizes = gzip.length > 0 ? `${plain.length} bytes, ${gzip.length} compressed` : `${plain.length} bytes`;
  console.log(`${name.padEnd(26)} ${sizes}`);
}
