// Holds a sample meeting on the real server, and stores its data folder in logs/NAME.tar.gz.
//
//   node tests/documents/record.mjs NAME ...
//
// Record a meeting once: a new recording has other times, keys and check codes, which changes all of its stored documents.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { commandOutput } from '../support/program.mjs';

const names = process.argv.slice(2);
if (names.length === 0) {
  console.error('usage: node tests/documents/record.mjs NAME ..., for tests/documents/meetings/NAME.mjs');
  process.exit(2);
}

for (const name of names) {
  const cleanups = [],
    { hold } = await import(`./meetings/${name}.mjs`),
    { running } = await hold({ after: (cleanup) => cleanups.push(cleanup) }),
    archive = fileURLToPath(new URL(`logs/${name}.tar.gz`, import.meta.url));
  commandOutput(['backup', join(running.folder, 'copy/data'), '--data', join(running.folder, 'data')]);
  execFileSync('tar', ['-czf', archive, '--owner=0', '--group=0', '-C', join(running.folder, 'copy'), 'data']);
  for (const cleanup of cleanups.reverse()) await cleanup();
  console.log(`recorded ${name}`);
}
