// What the figures were measured on, read from the machine itself, and how much of it others took meanwhile: a comparison on a busy machine says
// less, and whoever reads it must be able to tell.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { cpus, loadavg, release, totalmem } from 'node:os';
import { fileURLToPath } from 'node:url';

const top = fileURLToPath(new URL('../../..', import.meta.url));
const read = (path) => readFileSync(path, 'utf8');

/** What a program prints about itself; some do so on standard error. */
function said(program, ...words) {
  const { error, stdout, stderr } = spawnSync(program, words, { encoding: 'utf8' });
  return error ? 'not found' : `${stdout}${stderr}`.trim().split('\n')[0];
}

const packaged = (name) => JSON.parse(read(new URL(`node_modules/${name}/package.json`, import.meta.url))).version;
const unpacked = (name) =>
  read(`${top}/build/peers/versions`).match(new RegExp(`^${name} (.*)$`, 'm'))?.[1] ?? 'unknown';

export const conditions = () =>
  `${cpus().length} cores (${cpus()[0].model}), ${Math.round(totalmem() / 2 ** 30)} GiB, Linux ${release().match(/^[\d.]+/)[0]} and GCC ${said('g++', '-dumpfullversion')}`;

export const peerVersions = () =>
  `node ${process.versions.node}, ws ${packaged('ws')}, socket.io ${packaged('socket.io')}, nginx ${unpacked('nginx')} with nchan ${unpacked('libnginx-mod-nchan')}, nats-server ${unpacked('nats-server')}`;

/** In clock ticks since the machine started: all cores' work, what the host took from this machine, and the work of this process and its ended children. */
function ticks() {
  const [user, nice, system, , , irq, softirq, steal] = read('/proc/stat')
    .split('\n')[0]
    .split(/\s+/)
    .slice(1)
    .map(Number);
  const own = read('/proc/self/stat')
    .replace(/^.*\) /s, '')
    .split(' ')
    .slice(11, 15)
    .map(Number);
  return {
    at: performance.now(),
    work: user + nice + system + irq + softirq,
    steal,
    own: own.reduce((sum, part) => sum + part, 0),
  };
}

/** Call it at the start; what it returns, called when all servers have ended, says how busy the machine was with other work since. */
export function watchOthers() {
  const before = ticks(),
    perSecond = Number(said('getconf', 'CLK_TCK')) || 100;
  return () => {
    const after = ticks(),
      seconds = (after.at - before.at) / 1000;
    const cores = (part) => part / perSecond / seconds;
    return {
      others: Math.max(0, cores(after.work - before.work - (after.own - before.own))),
      stolen: cores(after.steal - before.steal),
      load: loadavg()[1],
      minutes: seconds / 60,
    };
  };
}
