// Prints the tests for `./dev test changed [--list] [COMMIT]`. tests/gate.sh reads the lines Suites and Browser tests.

import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';

import { select } from './selection.mjs';

/** @param {string} message */
function stop(message) {
  console.error(`./dev test changed: ${message}`);
  process.exit(2);
}

/** @param {...string} args @returns {string[]} */
function pathsFromGit(...args) {
  const { status, stdout, stderr, error } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: 2 ** 28 });
  if (status !== 0) stop(error ? `needs git (${error.message})` : stderr.split('\n')[0]);
  return stdout.split('\0').filter(Boolean);
}

const [commit = 'HEAD', ...rest] = process.argv.slice(2).filter((word) => word !== '--list');
if (rest.length > 0 || commit.startsWith('-')) stop('the arguments are [--list] [COMMIT]');

const paths = [
  ...pathsFromGit('ls-files', '-z', '--others', '--exclude-standard'),
  ...pathsFromGit('diff', '-z', '--name-only', '--no-renames', commit, '--'),
];
if (paths.length === 0) {
  console.log(`Nothing has changed since ${commit}. To test committed work, name an earlier commit.`);
} else {
  const { suites, browser, unknown } = select(paths),
    places = new Set(paths.map((path) => (path.includes('/') ? dirname(path) : path)));
  console.log(`Changed since ${commit}: ${[...places].sort().join(' ')}`);
  if (unknown.length > 0)
    console.log(`Every test is chosen, because tests/changed/areas.mjs lacks: ${unknown.join(' ')}`);
  console.log('The JavaScript unit tests always run.');
  if (suites.length > 0) console.log(`Suites: ${suites.join(' ')}`);
  if (browser.length > 0) console.log(`Browser tests: ${browser.join(' ')}`);
}
