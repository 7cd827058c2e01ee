// One page as one HTML text: the style sheets and the module that index.html names, bundled, made small and put inside,
// with the hashes that the content security policy allows them by. Reads the page's folder, writes nothing.
// @ts-nocheck

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

import * as esbuild from 'esbuild';

import { BROWSERS, lowerStyle, targetOf } from './browsers.mjs';
import { HIDE_WHILE_LOADING, MESSAGE_STYLE, REMOVE_MESSAGE, messageFor } from './start_failure.mjs';
import { pageWords } from './words.mjs';

const stylesheetTag = /<link\b[^>]*\brel="?stylesheet"?[^>]*>/g;
const scriptTag = /<script\b[^>]*\bsrc="?([^">\s]+)"?[^>]*>\s*<\/script>/g;

function attribute(tag, name) {
  const found = tag.match(new RegExp(`\\b${name}="?([^">\\s]+)"?`));
  if (!found) throw new Error(`${tag} has no ${name}`);
  return found[1];
}

/** The lines that name the files of a page, in their order. */
function importsOf(web, files, keyword) {
  return files.map((file) => `${keyword} ${JSON.stringify(`./${relative(web, file)}`)};\n`).join('');
}

/**
 * Bundles what a few lines name into one text of one kind.
 * @param {string} web @param {string} contents @param {"css"|"js"} loader @param {string} page a key of BROWSERS @param {esbuild.Plugin[]} [plugins]
 */
export async function bundle(web, contents, loader, page, plugins = [], format = 'esm') {
  const built = await esbuild
    .build({
      absWorkingDir: web,
      stdin: { contents, loader, resolveDir: web, sourcefile: `${page}.${loader}` },
      bundle: true,
      minify: true,
      write: false,
      outdir: 'out',
      metafile: true,
      format,
      target: targetOf(BROWSERS[page]),
      // Lowering `?.` would add a kilobyte to the phone's page, for a fault of Chrome before 91 that the test of browsers rules out.
      supported: { 'optional-chain': true },
      jsx: 'automatic',
      jsxImportSource: 'preact',
      charset: 'utf8',
      legalComments: 'inline', // whose code it is goes with the code
      external: ['/fonts/*'],
      logLevel: 'silent',
      plugins,
    })
    .catch((error) => {
      const lines = (error.errors ?? []).map((e) => `${e.location?.file}:${e.location?.line}: ${e.text}`);
      throw new Error(`${page} does not bundle\n${lines.join('\n') || error.message}`);
    });
  // A style sheet imported by a module would come out as a second file, and be lost.
  if (built.outputFiles.length !== 1) throw new Error(`${page}: its ${loader} makes more than one file`);
  const text = built.outputFiles[0].text.trim();
  return {
    text: loader === 'css' ? lowerStyle(text) : text,
    sources: Object.keys(built.metafile.inputs)
      .map((path) => resolve(web, path))
      .filter((path) => existsSync(path)),
  };
}

/**
 * An import of `#worker/FILE` gives the bundle of that file under web/ as a string, from which the page starts a worker.
 * @param {string} web @param {string} page @param {string[]} sources gets the files of each such bundle @returns {esbuild.Plugin}
 */
const workerScripts = (web, page, sources) => ({
  name: 'worker',
  setup(build) {
    build.onResolve({ filter: /^#worker\// }, ({ path }) => ({ path: path.slice(8), namespace: 'worker' }));
    build.onLoad({ filter: /.*/, namespace: 'worker' }, async ({ path }) => {
      // A page that is opened from a file cannot start a module worker.
      const built = await bundle(web, `import './${path}';`, 'js', page, [], 'iife');
      sources.push(...built.sources);
      return { contents: `export const script = ${JSON.stringify(built.text)};`, loader: 'js' };
    });
  },
});

/** The icon goes inside too: a browser asks for it before anything else, and the server has no such file. */
function withIcon(text, web) {
  return text.replace(/(<link rel="icon" href=")(\/[^"]+\.svg)"/, (_, tag, address) => {
    const drawing = readFileSync(join(web, address), 'utf8').trim().replaceAll('"', "'");
    return `${tag}data:image/svg+xml,${drawing.replace(/[#%<>]/g, encodeURIComponent)}"`;
  });
}

export const hashOf = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

export function withHashedNames(text, hashedNames) {
  let changed = text;
  for (const [name, hashed] of hashedNames) changed = changed.replaceAll(name, hashed);
  return changed;
}

/** Without comments and indentation. What the policy would refuse at the visitor's is said at build time instead. */
export function markupOf(source, page) {
  const wrong = source.match(/<[a-z][^>]*\s(style|on[a-z]+)\s*=/i);
  if (wrong) throw new Error(`web/${page}/index.html: the content security policy refuses the attribute ${wrong[1]}`);
  return source
    .replace(/<!--[\s\S]*?-->/g, '')
    .replace(/^[ \t]+/gm, '')
    .replace(/\n{2,}/g, '\n');
}

/** A script or a style sheet that can stand in its element. */
export function inside(text, page) {
  const at = text.search(/<\/(script|style)|<!--/i);
  if (at >= 0)
    throw new Error(`web/${page} has text that would end a script or style element: ${text.slice(at, at + 80)}`);
  return text;
}

/**
 * @param {string} web the folder web/
 * @param {string} page "phone"
 * @param {Map<string, string>} hashedNames addresses to be replaced by ones that may be kept for ever
 * @param {esbuild.Plugin[]} [plugins] for the script
 */
export async function bundlePage(web, page, hashedNames, plugins = []) {
  const index = join(web, page, 'index.html');
  const source = readFileSync(index, 'utf8');
  const links = [...source.matchAll(stylesheetTag)].map((found) => found[0]);
  const scripts = [...source.matchAll(scriptTag)].map((found) => found[0]);
  if (links.length === 0) throw new Error(`web/${page}/index.html has no style sheet`);
  if (scripts.length !== 1) throw new Error(`web/${page}/index.html has ${scripts.length} scripts instead of one`);
  const local = (address) => (address.startsWith('/') ? join(web, address) : join(dirname(index), address));

  const css = await bundle(
    web,
    importsOf(
      web,
      links.map((tag) => local(attribute(tag, 'href'))),
      '@import',
    ) + MESSAGE_STYLE,
    'css',
    page,
  );
  /** @type {string[]} */
  const workerSources = [];
  const js = await bundle(
    web,
    importsOf(
      web,
      scripts.map((tag) => local(attribute(tag, 'src'))),
      'import',
    ) + REMOVE_MESSAGE,
    'js',
    page,
    [...plugins, pageWords(), workerScripts(web, page, workerSources)],
  );
  const style = withHashedNames(css.text, hashedNames);
  const code = withHashedNames(js.text, hashedNames);
  const markup = markupOf(source, page).replace('<body>', `<body>\n${messageFor(BROWSERS[page])}`);
  let html = withHashedNames(withIcon(markup, web), hashedNames)
    .replace(links[0], () => `<style>${inside(style, page)}</style>`)
    .replace(
      scripts[0],
      () => `<script>${HIDE_WHILE_LOADING}</script>\n<script type="module">${inside(code, page)}</script>`,
    );
  for (const link of links.slice(1)) html = html.replace(`${link}\n`, '');

  return {
    html,
    // The server puts this after `script-src` in the page's policy.
    scriptHash: `${hashOf(HIDE_WHILE_LOADING)} ${hashOf(code)}${workerSources.length > 0 ? '; worker-src blob:; child-src blob:' : ''}`,
    styleHash: hashOf(style),
    sources: [index, join(web, 'shared/icon.svg'), ...css.sources, ...js.sources, ...workerSources],
  };
}
