// Prints the software bill of materials of a release file, in CycloneDX 1.5.
//
//   node packaging/bill_of_materials.mjs BUILD_FOLDER FILE

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** @param {string} path */
const linesOf = (path) => readFileSync(path, 'utf8').split('\n').filter(Boolean);

/** The start of a package URL, by the origins of check_libraries. @type {Record<string, string>} */
const PACKAGE_TYPES = { debian: 'deb/debian', upstream: 'generic', conda: 'conda' };
/** @type {Record<string, string>} */
const QUALIFIERS = { debian: '?arch=source', upstream: '', conda: '?channel=conda-forge' };

/** @param {string} row of libraries.tsv */
function nativeLibrary(row) {
  const [origin, name, version] = row.split('\t'),
    path = `${PACKAGE_TYPES[origin]}/${encodeURIComponent(name)}@${encodeURIComponent(version)}`;
  return { type: 'library', name, version, purl: `pkg:${path}${QUALIFIERS[origin]}` };
}

/** @param {string} name */
function npmPackage(name) {
  const manifest = new URL(`../web/node_modules/${name}/package.json`, import.meta.url),
    { version, license } = JSON.parse(readFileSync(manifest, 'utf8'));
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
  return { type: 'library', name, version, purl, ...(license && { licenses: [{ expression: license }] }) };
}

const [build, file] = process.argv.slice(2);
if (!file) {
  console.error('usage: node packaging/bill_of_materials.mjs BUILD_FOLDER FILE');
  process.exit(2);
}

const component = {
  type: 'application',
  name: basename(file),
  version: /^CMAKE_PROJECT_VERSION:STATIC=(.*)$/m.exec(readFileSync(join(build, 'CMakeCache.txt'), 'utf8'))?.[1],
  hashes: [{ alg: 'SHA-256', content: createHash('sha256').update(readFileSync(file)).digest('hex') }],
  properties: linesOf(join(build, 'trial.txt')).map((value) => ({ name: 'sawt:trial-build', value })),
};
const components = [
  ...linesOf(join(build, 'libraries.tsv')).map(nativeLibrary),
  ...linesOf(join(build, 'pages/npm_packages.txt')).map(npmPackage),
];
console.log(
  JSON.stringify(
    { bomFormat: 'CycloneDX', specVersion: '1.5', version: 1, metadata: { component }, components },
    null,
    2,
  ),
);
