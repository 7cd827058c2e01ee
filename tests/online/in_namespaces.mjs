// Runs a test file with a network, mounts and processes of its own, which all end with it.

import { spawnSync } from 'node:child_process';

const unshare = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
if (spawnSync('unshare', [...unshare, 'true']).status !== 0) {
  console.log('skipped: needs root and unshare');
  process.exit(77);
}
const words = [...unshare, process.execPath, '--test', '--test-reporter=spec', process.argv[2]];
process.exit(
  spawnSync('unshare', words, { stdio: 'inherit', env: { ...process.env, SAWT_IN_NAMESPACES: '1' } }).status ?? 1,
);
