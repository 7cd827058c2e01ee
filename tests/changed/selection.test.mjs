// `./dev test changed` chooses the right tests, and its table is complete.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { top } from '../support/packages.mjs';
import { AREAS, SUBJECTS } from './areas.mjs';
import { allBrowserTests, allSuites, select, wordsOf } from './selection.mjs';

test('tests/changed/areas.mjs names every browser test file and source folder, and only tests that exist', () => {
  assert.deepEqual([...new Set(Object.values(SUBJECTS).flatMap(wordsOf))].sort(), allBrowserTests);
  const files = ['server', 'web', 'tests'].flatMap((parent) =>
    readdirSync(join(top, parent), { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && !/^(\.|node_modules$)/.test(entry.name))
      .map(({ name }) => `${parent}/${name}/file`),
  );
  assert.deepEqual(select(files).unknown, []);
  for (const [, suites, subjects] of AREAS) {
    for (const name of wordsOf(suites)) assert.ok(['*', ...allSuites].includes(name), name);
    for (const name of wordsOf(subjects)) assert.ok(name === '*' || name in SUBJECTS, name);
  }
});

test('the longest matching path decides', () => {
  assert.ok(select(['web/desk/new/a.jsx']).browser.includes('idea_board'));
  const { browser } = select(['web/desk/start/a.jsx']);
  assert.ok(browser.includes('start_page') && !browser.includes('idea_board'));
});

test('a test selects itself unless it was deleted, and a helper selects its users', () => {
  assert.deepEqual(select(['tests/browser/door.test.mjs', 'tests/browser/deleted.test.mjs']).browser, ['door']);
  assert.ok(select(['tests/browser/room/person.mjs']).browser.includes('door'));
});

test('an unknown folder selects everything', () => {
  const unknown = ['server/new/a.cpp'];
  assert.deepEqual(select(unknown), { suites: allSuites, browser: allBrowserTests, unknown });
});

test('the command lists tests for changed and untracked files, and fails for an unknown commit', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'sawt-changed-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const git = `#!/bin/sh
    case "$*" in
    ls-files*--others*) printf 'docs/new.md\\0' ;;
    diff*' main --') printf 'server/plain/a.cpp\\0' ;;
    *) echo 'bad revision' >&2; exit 128 ;;
    esac`;
  writeFileSync(join(folder, 'git'), git, { mode: 0o755 });
  const env = { PATH: `${folder}:${process.env.PATH}` },
    list = (commit) => spawnSync(join(top, 'dev'), ['test', 'changed', '--list', commit], { encoding: 'utf8', env });
  assert.match(list('main').stdout, /\nSuites: docs plain privacy\nBrowser tests: plain plain_layout\n$/);
  assert.equal(list('mian').status, 2);
});
