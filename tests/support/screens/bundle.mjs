// Bundles a page's script for Node.js, so that it can start many times. `connect` of shared/socket.js comes from the window.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';

import { wordsOf } from '../../../web/words/books.js';
import { need, top } from '../packages.mjs';

const web = join(top, 'web');

/** The phone imports its late modules by address. In this bundle, such an import calls `require`. */
function lateModules() {
  const addresses = readFileSync(join(web, 'phone/late.js'), 'utf8').matchAll(/'(\/m\/(\w+)\.js)'/g);
  return [...addresses].map(([, address, name]) => {
    const folder = existsSync(join(web, 'phone/kinds', name)) ? `kinds/${name}` : name;
    return `window.modules['${address}'] = () => require('./phone/${folder}/${name}.js');`;
  });
}

const ENTRIES = {
  stage: () => [`import './stage/stage.js';`],
  desk: () => [`import './desk/desk.js';`],
  phone: () => [...lateModules(), `require('./phone/phone.js');`],
};

const withoutNetwork = {
  name: 'without-network',
  setup(build) {
    build.onResolve({ filter: /\/socket\.js$/, namespace: 'file' }, () => ({ path: 'socket', namespace: 'test' }));
    build.onLoad({ filter: /^socket$/, namespace: 'test' }, () => ({
      contents: `export * from './shared/socket.js'; export const connect = (page) => window.connect(page);`,
      resolveDir: web,
    }));
    // The console's readers of files are large, and no screen needs them.
    build.onResolve({ filter: /^\./ }, ({ path, kind }) =>
      kind === 'dynamic-import' ? { path, external: true } : null,
    );
  },
};

/** The catalogues stay outside the bundle, so that loading the phone's modules does not build them again. */
const sharedWords = {
  name: 'shared-words',
  setup(build) {
    build.onResolve({ filter: /^#words\// }, ({ path }) => ({
      path: path.slice('#words/'.length),
      namespace: 'words',
    }));
    build.onLoad({ filter: /.*/, namespace: 'words' }, ({ path }) => ({
      contents: `export const words = (window.words['${path}'] ??= window.wordsOf('${path}'));`,
    }));
  },
};

/** Loading the console's modules takes longer than rendering it, so only the statements after the entry's imports run again. */
const restartable = {
  name: 'restartable',
  setup(build) {
    build.onLoad({ filter: /[\\/](stage[\\/]stage|desk[\\/]desk)\.js$/ }, ({ path }) => ({
      contents: `${readFileSync(path, 'utf8').replace(/.*^import [^;]*;/ms, '$& window.start = () => {')}};`,
    }));
  },
};

/** @param {'stage' | 'desk' | 'phone'} page @param {object} window its members are the globals @returns {Promise<Function>} starts the page */
export async function compilePage(page, window) {
  const globals = Object.keys(window);
  const { outputFiles } = await need('esbuild').build({
    stdin: { contents: ENTRIES[page]().join('\n'), resolveDir: web },
    absWorkingDir: web,
    bundle: true,
    write: false,
    format: 'iife',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    supported: { 'dynamic-import': false },
    logLevel: 'silent',
    plugins: [withoutNetwork, restartable, sharedWords],
  });
  Object.assign(window, { words: {}, wordsOf });
  const script = compileFunction(`'use strict';${outputFiles[0].text}`, globals, { filename: `${page}_bundle.js` }),
    load = () => script(...globals.map((name) => window[name]));
  if (page === 'phone') return load; // its modules hold state and elements, so all of them are loaded again
  load();
  return window.start;
}
