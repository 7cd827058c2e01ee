// Servers of a comparison as processes: started, waited for, and stopped by their own id, also when the comparison itself is interrupted.

import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

/** How many a process may have open. */
export const descriptors = Number(
  readFileSync('/proc/self/limits', 'utf8').match(/^Max open files\s+\d+\s+(\d+)/m)?.[1] ?? 1024,
);

const patienceMs = 20000;
const living = new Set();
process.once('exit', () => living.forEach((child) => child.kill('SIGTERM'))); // which nginx passes on to its worker
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130)); // so that "exit" tidies up

/** Ends with this process at the latest. @template T @param {T} child @returns {T} */
export function kept(child) {
  living.add(child);
  child.once('close', () => living.delete(child));
  return child;
}

/** @returns {{pid: number, child: object, said: () => string, ended: Promise<void>, stop: () => Promise<void>}} */
export function start(program, words, env = {}) {
  const child = kept(spawn(program, words, { stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, ...env } }));
  let said = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => (said = (said + text).slice(-20000)));
  const ended = new Promise((done) => {
    child.once('error', (error) => {
      said += error.message;
      done();
    });
    child.once('close', done);
  });
  const stop = async () => {
    child.kill('SIGTERM');
    const late = setTimeout(() => child.kill('SIGKILL'), 10000);
    await ended;
    clearTimeout(late);
  };
  return { pid: child.pid, child, said: () => said, ended, stop };
}

export function freePort() {
  return new Promise((done, fail) => {
    const server = createServer().once('error', fail);
    server.listen(0, '127.0.0.1', () => {
      const { port } = server.address();
      server.close(() => done(port));
    });
  });
}

const answers = (port) =>
  new Promise((done) => {
    const socket = connect(port, '127.0.0.1');
    socket.once('connect', () => (socket.destroy(), done(true)));
    socket.once('error', () => done(false));
  });

async function until(server, what, look) {
  let over = false;
  server.ended.then(() => (over = true));
  for (const end = Date.now() + patienceMs; Date.now() < end && !over; await pause(20)) {
    const found = await look();
    if (found) return found;
  }
  throw new Error(
    `${server.child.spawnargs.join(' ')}: ${over ? 'ended' : 'still running'} without ${what}\n${server.said()}`,
  );
}

/** Resolves once the server takes connections. */
export const listening = (server, port) => until(server, `listening on port ${port}`, () => answers(port));

/** For programs that print `ready {"listen":"HOST:PORT", …}`. */
export async function ready(server) {
  const line = await until(server, 'a ready line', () => server.said().match(/^ready (\{.*\})\n/m)?.[1]);
  return { line, port: Number(JSON.parse(line).listen.split(':').pop()) };
}

/** The id of the process that a server has started to do its work. */
export const worker = (server) =>
  until(server, 'a worker', () =>
    Number(readFileSync(`/proc/${server.pid}/task/${server.pid}/children`, 'utf8').trim().split(' ')[0]),
  );
