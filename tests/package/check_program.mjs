// Runs a whole workshop and some kills with a release file. It needs only Node.js and `npm ci --prefix web`, so it also runs on
// Windows and macOS.
//
//   node tests/package/check_program.mjs PROGRAM [KILLS]

import { spawnSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const [given, kills = '30'] = process.argv.slice(2);
if (!given) {
  console.error('usage: node tests/package/check_program.mjs PROGRAM [KILLS]');
  process.exit(2);
}
const program = resolve(given);
chmodSync(program, 0o755); // a download loses this

const script = (path) => fileURLToPath(new URL(path, import.meta.url));
const steps = [
  [program, '--version'],
  [process.execPath, '--test', '--test-reporter=spec', script('workshop.test.mjs')],
  [process.execPath, script('../kill/kill_run.mjs'), kills],
];
for (const [command, ...args] of steps) {
  const { status, error } = spawnSync(command, args, {
    stdio: 'inherit',
    env: { ...process.env, SAWT_PROGRAM: program },
    timeout: 20 * 60_000,
  });
  if (status !== 0) {
    console.error(`failed: ${[command, ...args].join(' ')}${error ? `: ${error.message}` : ''}`);
    process.exit(1);
  }
}
