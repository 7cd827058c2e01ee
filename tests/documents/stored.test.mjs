// The documents of the recorded meetings are exactly those in stored/. `./dev documents` renews them; see docs/testing.md.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { top } from '../support/packages.mjs';
import { scratchFolder } from '../support/program.mjs';
import { outputsOf } from './outputs.mjs';

const STORED = 'tests/documents/stored';
const ACTUAL = 'build/documents';
const scratch = scratchFolder();
const renews = process.env.SAWT_RENEW_DOCUMENTS === '1';

const namesIn = (folder, ending) =>
  readdirSync(join(top, folder))
    .filter((file) => file.endsWith(ending))
    .map((file) => file.slice(0, -ending.length));

/** Of a release's data folder, the workshop with the features that it added. */
function releaseMeeting(version) {
  const path = join(top, 'tests/releases/data', version),
    { meeting, tied_day, features, workshop } = JSON.parse(readFileSync(`${path}.json`)),
    { code } = meeting ?? tied_day ?? features?.day ?? workshop;
  return { name: `release_${version}`, archive: `${path}.tar.gz`, code };
}

const meetings = [
  ...namesIn('tests/documents/logs', '.tar.gz').map((name) => ({
    name,
    archive: join(top, `tests/documents/logs/${name}.tar.gz`),
  })),
  ...namesIn('tests/releases/data', '.json').map(releaseMeeting),
];

function write(folder, outputs) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of outputs) writeFileSync(join(folder, name), text);
}

for (const meeting of meetings)
  test(`the documents of ${meeting.name}`, async (t) => {
    const stored = join(STORED, meeting.name),
      actual = join(renews ? STORED : ACTUAL, meeting.name),
      folder = mkdtempSync(join(scratch.path, 'meeting-'));
    write(join(top, actual), await outputsOf(t, meeting, folder));
    const { status, stdout, stderr } = spawnSync('diff', ['-U1', '-rN', stored, actual], {
      cwd: top,
      encoding: 'utf8',
    });
    assert.ok(
      status === 0,
      `They have changed. If every difference is intended, run ./dev documents.\n${stdout}${stderr}`,
    );
  });

test('every folder of stored documents belongs to a meeting', () =>
  assert.deepEqual(readdirSync(join(top, STORED)).sort(), meetings.map(({ name }) => name).sort()));
