// The console's on-demand bundles and the data files of its PDF renderer. Each is served under a name that contains its hash.
//
// A module loads a bundle with an ordinary dynamic import of its entry file, such as `import('./deck/pdf.js')`. A bundle has its own
// copy of every module that it imports, so it receives shared state, such as the `desk` object, as arguments.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';

import { bundle, withHashedNames } from './page.mjs';
import { pageWords } from './words.mjs';

/** Entry files under web/desk, by bundle name. A bundle can load only those listed before it. Missing entries are skipped. */
const ENTRIES = {
  'pdf-worker': 'deck/pdf_worker.js',
  pdf: 'deck/pdf.js',
  'document-worker': 'files/document_worker.js',
  reader: 'files/file_reader.js',
  roster: 'roster/roster.jsx',
  spreadsheets: 'files/spreadsheets.js',
  html: 'files/html.js',
  cards: 'cards/cards.jsx',
  phone: '../phone/preview.js',
};

/**
 * What pdf.js fetches from /m/pdf/: decoders for JPEG 2000, JBIG2 and colour profiles, and the two standard fonts that computers
 * have no substitute for. Its Liberation fonts are left out, because they are under the GPL.
 */
const PDF_DATA = [
  'wasm/openjpeg.wasm',
  'wasm/jbig2.wasm',
  'wasm/qcms_bg.wasm',
  'standard_fonts/FoxitSymbol.pfb',
  'standard_fonts/FoxitDingbats.pfb',
];

const PDF_DATA_LICENCES = [
  ...['OPENJPEG', 'JBIG2', 'QCMS'].flatMap((name) => [`wasm/LICENSE_${name}`, `wasm/LICENSE_PDFJS_${name}`]),
  'standard_fonts/LICENSE_FOXIT',
];

/** A worker has its own content security policy. These parse untrusted files, and one runs the decoders above. */
const WORKER_SCRIPTS = "'self' 'wasm-unsafe-eval'";

/** @typedef {{name: string, type: string, plain: Buffer, scriptHash: string}} BundleFile */

/** @param {Buffer[]} contents */
const shortHash = (contents) => createHash('sha256').update(Buffer.concat(contents)).digest('hex').slice(0, 10);

/**
 * Replaces dynamic imports of entry files by their URLs.
 * @param {Map<string, string>} urls by entry file @returns {import('esbuild').Plugin}
 */
const onDemand = (urls) => ({
  name: 'on-demand',
  setup(build) {
    build.onResolve({ filter: /^\..*\.jsx?$/ }, ({ path, resolveDir, kind }) => {
      const url = kind === 'dynamic-import' ? urls.get(resolve(resolveDir, path)) : undefined;
      return url ? { path: url, external: true } : null;
    });
  },
});

/** write-excel-file would compress large sheets in a worker, which the page's policy forbids. @type {import('esbuild').Plugin} */
const zipWithoutWorkers = {
  name: 'zip-without-workers',
  setup(build) {
    build.onLoad({ filter: /write-excel-file.*zipToArrayBuffer\.js$/ }, () => ({
      contents: `import zip from './zipToArrayBufferSync.js'; export default async (files) => zip(files);`,
    }));
  },
};

/** The npm packages that these files belong to. @param {string[]} sources */
export const packagesOf = (sources) => [
  ...new Set(sources.flatMap((path) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)\//.exec(path)?.[1] ?? [])),
];

/**
 * @param {string} web the folder web/
 * @param {Map<string, string>} known hashed addresses of other files
 * @returns {Promise<{files: BundleFile[], plugin: import('esbuild').Plugin, sources: string[], packages: string[], licences: string[]}>}
 *   `plugin` is for bundling the console's page. `packages` have code in the bundles, and `licences` are the notices of the data
 *   files, relative to node_modules.
 */
export async function deskBundles(web, known) {
  const sources = PDF_DATA.map((path) => join(web, 'node_modules/pdfjs-dist', path));
  const contents = sources.map((path) => readFileSync(path));
  const folder = `m/pdf-${shortHash(contents)}/`;
  /** @type {BundleFile[]} */
  const files = PDF_DATA.map((path, at) => ({
    name: folder + basename(path),
    type: path.endsWith('.wasm') ? 'application/wasm' : 'application/octet-stream',
    plain: contents[at],
    scriptHash: '',
  }));
  const hashedNames = new Map([...[...known].filter(([name]) => name.startsWith('/m/')), ['/m/pdf/', `/${folder}`]]);
  const urls = new Map();
  const plugin = onDemand(urls);
  for (const [name, entry] of Object.entries(ENTRIES)) {
    const path = join(web, 'desk', entry);
    if (!existsSync(path)) continue;
    // The phone's preview brings its style sheet as text, for a frame of its own.
    const sheet = entry.replace(/\.jsx?$/, '.css');
    const style = name === 'phone' ? await bundle(web, `@import './desk/${sheet}';`, 'css', 'on_demand') : undefined;
    const code = `export * from './desk/${entry}';${style ? `export const css = ${JSON.stringify(style.text)};` : ''}`;
    const built = await bundle(web, code, 'js', 'on_demand', [plugin, pageWords(), zipWithoutWorkers]);
    const plain = Buffer.from(withHashedNames(built.text, hashedNames));
    const hashed = `m/desk-${name}-${shortHash([plain])}.js`;
    const scriptHash = name.endsWith('-worker') ? WORKER_SCRIPTS : '';
    files.push({ name: hashed, type: 'text/javascript; charset=utf-8', plain, scriptHash });
    hashedNames.set(`/m/desk-${name}.js`, `/${hashed}`);
    urls.set(path, `/${hashed}`);
    sources.push(...built.sources, ...(style?.sources ?? []));
  }
  const licences = PDF_DATA_LICENCES.map((path) => `pdfjs-dist/${path}`);
  return { files, plugin, sources, packages: packagesOf(sources), licences };
}
