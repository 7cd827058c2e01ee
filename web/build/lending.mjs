// A later part of the phone's page brings no second copy of what came before it. An import of such a file becomes a look into
// `globalThis.sawt`, where the page lends what later parts use; so the module of a kind is that kind and nothing else. What is lent has a
// place there and no name: the page would carry the names, and each module is fetched by the hash of its content.
// @ts-nocheck

import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';

export const lentName = (file, name) => `${name} of ${file}`;

/** The names that a file takes from another: `import { el, keyed as list } from "../dom.js"` takes el and keyed. */
function namesTaken(file, from) {
  const names = new Set();
  for (const [, list, path] of readFileSync(file, 'utf8').matchAll(/\bimport\s+([^;]*?)\s+from\s+["']([^"']+)["']/g)) {
    if (path !== from) continue;
    if (!/^\{[\s\S]*\}$/.test(list)) throw new Error(`${file} takes more than names from ${from}`);
    for (const one of list
      .slice(1, -1)
      .split(',')
      .filter((part) => part.trim()))
      names.add(one.trim().split(/\s+as\s+/)[0]);
  }
  return names;
}

/**
 * Puts the look into `globalThis.sawt` in place of the page's files. `lent` learns which names of which file; `places`, where each
 * is lent, are known only after a first pass over all modules, in which a file may be asked for any name.
 * @param {Set<string>} pageFiles @param {Map<string, Set<string>>} lent @param {string[]} [places] file and name, as `lentName` puts them
 */
export function borrowing(pageFiles, lent, places) {
  return {
    name: 'borrowing',
    setup(build) {
      build.onResolve({ filter: /^\./ }, ({ path, importer, resolveDir, kind }) => {
        const file = resolve(resolveDir, path);
        if (
          kind !== 'import-statement' ||
          !pageFiles.has(file) ||
          !importer ||
          importer === '<stdin>' ||
          !existsSync(importer)
        )
          return undefined;
        const names = lent.get(file) ?? new Set();
        for (const name of namesTaken(importer, path)) names.add(name);
        lent.set(file, names);
        return { path: file, namespace: 'page', sideEffects: false };
      });
      build.onLoad({ filter: /.*/, namespace: 'page' }, ({ path }) => ({
        contents: places
          ? [...lent.get(path)]
              .map((name) => `export const ${name} = globalThis.sawt[${places.indexOf(lentName(path, name))}];`)
              .join('\n')
          : 'module.exports = {};',
        loader: 'js',
      }));
    },
  };
}

/** What the page's script says to lend these names. @param {{file: string, name: string}[]} all */
export function lendingLines(all) {
  const imports = all.map(({ file, name }, at) => `import { ${name} as lent${at} } from ${JSON.stringify(file)};\n`);
  return `${imports.join('')}globalThis.sawt = [${all.map((_, at) => `lent${at}`).join(', ')}];`;
}
