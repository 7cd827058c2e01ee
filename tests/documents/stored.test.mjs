// The documents of the recorded meetings are exactly those in stored/. `./dev documents` renews them; see docs/testing.md.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { test } from '../support/long_cases.mjs';
import { top } from '../support/packages.mjs';
import { scratchFolder } from '../support/program.mjs';
import { meetings } from './all_meetings.mjs';
import { outputsOf } from './outputs.mjs';
import { hashFileOf, meetingNames, scriptHash } from './recordings.mjs';

const STORED = 'tests/documents/stored';
const scratch = scratchFolder();

/** Where the present documents are written. */
const actual = process.env.SAWT_RENEW_DOCUMENTS === '1' ? STORED : 'build/documents';

function assertRecorded(name) {
  const advice = `Run: ./dev documents record ${name}`;
  assert.ok(existsSync(hashFileOf(name)), `This meeting has not been recorded. ${advice}`);
  assert.ok(
    String(readFileSync(hashFileOf(name))) === scriptHash(name),
    `Its script has changed since it was recorded. ${advice}`,
  );
}

function write(folder, outputs) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of outputs) writeFileSync(join(folder, name), text);
}

/** Arguments limit the run to those meetings. */
const named = process.argv.slice(2);
const changed = [];

for (const meeting of meetings.filter(({ name }) => named.length === 0 || named.includes(name)))
  test(`the documents of ${meeting.name} can be made`, { long: meeting.long }, async (t) => {
    const { name } = meeting;
    if (meetingNames.includes(name)) assertRecorded(name);
    write(join(top, actual, name), await outputsOf(t, meeting, mkdtempSync(join(scratch.path, 'meeting-'))));
    assert.ok(existsSync(join(top, STORED, name)), 'None are stored yet. Run: ./dev documents');
    const diff = spawnSync('diff', ['-U1', '-rN', join(STORED, name), join(actual, name)], {
      cwd: top,
      encoding: 'utf8',
    });
    if (diff.status === 0) return;
    assert.equal(diff.status, 1, diff.stderr);
    console.log(diff.stdout);
    changed.push(`${name}: ${diff.stdout.match(/(?<=^diff .*\/)[^/\s]+$/gm).join(', ')}`);
  });

if (actual !== STORED)
  test('they are the same as the stored ones', () =>
    assert.ok(
      changed.length === 0,
      `These differ, as shown above. If every difference is intended, run: ./dev documents\n${changed.join('\n')}`,
    ));

test('every folder of stored documents belongs to a meeting', () =>
  assert.deepEqual(
    readdirSync(join(top, STORED)).filter((folder) => !meetings.some(({ name }) => name === folder)),
    [],
  ));
