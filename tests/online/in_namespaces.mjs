// Runs test files at the same time, each with a network, mounts and processes of its own, which all end with it.
// With --any-user, a user
// other than root is root only in there.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';

const files = process.argv.slice(2).filter((word) => word !== '--any-user');
const unshare = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
if (process.argv.includes('--any-user') && process.getuid() !== 0) unshare.push('--map-root-user');
if (spawnSync('unshare', [...unshare, 'true']).status !== 0) {
  console.log('skipped: needs root and unshare');
  process.exit(77);
}
const options = { stdio: 'inherit', env: { ...process.env, SAWT_IN_NAMESPACES: '1' } };
const run = (file) =>
  once(spawn('unshare', [...unshare, process.execPath, '--test', '--test-reporter=spec', file], options), 'exit');
process.exit((await Promise.all(files.map(run))).every(([status]) => status === 0) ? 0 : 1);
