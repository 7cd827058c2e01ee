// Bundles a page's script for Node.js. The pages' own code is unchanged, except that `connect` of shared/socket.js comes from the window.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';

import { pageWords } from '../../../web/build/words.mjs';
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
      contents: `export * from './shared/socket.js'; export const { connect } = window;`,
      resolveDir: web,
    }));
    // The console's readers of files are large, and no screen needs them.
    build.onResolve({ filter: /^\./ }, ({ path, kind }) =>
      kind === 'dynamic-import' ? { path, external: true } : null,
    );
  },
};

/** @param {'stage' | 'desk' | 'phone'} page @param {string[]} globals @returns {Promise<Function>} runs the page with these globals of a window */
export async function compilePage(page, globals) {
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
    plugins: [withoutNetwork, pageWords()],
  });
  const run = compileFunction(`'use strict';${outputFiles[0].text}`, globals, { filename: `${page}_bundle.js` });
  return (window) => run(...globals.map((name) => window[name]));
}
