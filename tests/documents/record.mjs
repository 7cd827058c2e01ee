// Holds a sample meeting on the real server, and stores its data folder in logs/NAME.tar.gz.
//
//   ./dev documents record NAME ...
//
// Record a meeting once: a new recording has other times, keys and check codes, which changes all of its stored documents.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { call } from '../support/http.mjs';
import { top } from '../support/packages.mjs';
import { commandOutput } from '../support/program.mjs';
import { archiveOf, hashFileOf, meetingNames, scriptHash } from './recordings.mjs';

const names = process.argv.slice(2);
if (names.length === 0 || names.some((name) => !meetingNames.includes(name))) {
  console.error(`Name a meeting of tests/documents/meetings: ${meetingNames.join(', ')}`);
  process.exit(2);
}

for (const name of names) {
  const cleanups = [],
    { hold, BUILT_IN_LOG } = await import(`./meetings/${name}.mjs`),
    { running } = await hold({ after: (cleanup) => cleanups.push(cleanup) }),
    archive = archiveOf(name);
  commandOutput(['backup', join(running.folder, 'copy/data'), '--data', join(running.folder, 'data')]);
  execFileSync('tar', ['-czf', archive, '--owner=0', '--group=0', '-C', join(running.folder, 'copy'), 'data']);
  if (BUILT_IN_LOG) {
    const lines = (await (await call(running, 'log.jsonl')).text())
      .split('\n')
      .filter((line) => line && JSON.parse(line).entry);
    writeFileSync(join(top, BUILT_IN_LOG), `${lines.join('\n')}\n`);
  }
  writeFileSync(hashFileOf(name), scriptHash(name));
  for (const cleanup of cleanups.reverse()) await cleanup();
  console.log(`recorded ${name}`);
}
