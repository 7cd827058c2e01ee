// The verification page and `sawt verify` find the same in every log that a release recorded, with the same check codes.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

import { examine } from '../../web/check/examine.js';
import { releases } from '../releases/recorded.mjs';
import { call } from '../support/http.mjs';
import { program, scratchFolder } from '../support/program.mjs';
import { emptyServer } from '../transfer/workshops.mjs';
import { foundByCommand, foundByPage } from './both_verifiers.mjs';

/** @param {string} log @param {{key?: string, code?: string}} knows */
async function agreed(log, knows) {
  const words = Object.entries(knows).flatMap(([name, value]) => [`--${name}`, value]),
    { stdout } = spawnSync(program, ['verify', '-', '--json', ...words], { input: log, maxBuffer: 2 ** 26 }),
    printed = JSON.parse(stdout),
    examined = await examine(new Blob([log]), knows);
  assert.deepEqual(foundByPage(examined), foundByCommand(printed), words.join(' '));
  return { printed, examined };
}

/** @param {any[]} items @returns {string[][]} each round that has a check code, with that code */
const checkCodes = (items) =>
  items.flatMap(({ id, rounds }) => rounds.flatMap(({ round, check }) => (check ? [[`${id}/${round}`, check]] : [])));

for (const { version, archive } of releases)
  test(`the logs of ${version}`, async (t) => {
    const { path } = scratchFolder();
    execFileSync('tar', ['-xzf', archive, '--no-same-owner', '-C', path]);
    const { ready } = await emptyServer(t, join(path, 'data'));
    let compared = 0;
    for (const workshop of ready.workshops) {
      const log = await (await call({ ...ready, ...workshop }, 'log.jsonl')).text(),
        { printed, examined } = await agreed(log, { key: workshop.log_key }),
        codes = checkCodes(printed.results.items);
      assert.equal(printed.verdict, 'sound');
      assert.deepEqual(checkCodes(examined.workshop.items), codes);
      compared += codes.length;
      // Whether the last vote's code proves the whole log depends on the entries after it.
      if (codes.length > 0) await agreed(log, { code: codes.map(([, code]) => code).join(' ') });
      const { printed: altered } = await agreed(log.replace(/\n\{"at":"2/, '\n{"at":"3'), {});
      assert.equal(altered.fault?.entry, printed.entries > 1 ? 2 : undefined);
    }
    assert.ok(compared > 0);
  });
