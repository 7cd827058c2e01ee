// Who takes part in the comparison, in the order in which each round runs them and the tables name them.

import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { peers } from './peers.mjs';
import { sawt } from './sawt.mjs';
import { freePort, listening, ready, start } from './servers.mjs';

export const loadProgram =
  process.env.SAWT_LOAD ?? fileURLToPath(new URL('../../../build/release/sawt-load', import.meta.url));
const built = (name) => join(dirname(loadProgram), name);

/** The yardstick: what the system itself takes for so many send() calls, with next to nothing around them. */
async function raw(threads) {
  const server = start(built('raw-server'), ['--threads', String(threads)]);
  return { ...server, port: (await ready(server)).port };
}

async function beast() {
  const port = await freePort();
  const server = start(built('beast-server'), [String(port)]);
  await listening(server, port);
  return { ...server, port };
}

const relays =
  (begin, dialect) =>
  async (folder, { bytes }) => {
    const server = await begin(folder);
    return {
      ...server,
      words: ['--dialect', dialect, '--url', `http://127.0.0.1:${server.port}`, '--bytes', String(bytes)],
    };
  };

const votes =
  (threads) =>
  async (folder, { bytes, build, serve = {} }) => {
    const server = await sawt(folder, {
      build,
      bytes,
      serve: { ...(threads && { '--threads': threads }), '--phone-tallies': 10, ...serve },
    });
    return { ...server, words: ['--ready', server.ready] };
  };

/** @type {Record<string, {name: string, begin: (folder: string, wanted: {bytes: number, serve?: object}) => Promise<object>}>} `words` is what sawt-load must be told of the server */
export const contenders = {
  raw: { name: 'plain loop of send(), 1 thread', begin: relays(() => raw(1), 'relay') },
  raw2: { name: 'plain loop of send(), 2 threads', begin: relays(() => raw(2), 'relay') },
  sawt: { name: '**Sawt, 1 thread**', begin: votes(1) },
  sawt2: { name: '**Sawt, 2 threads**', begin: votes(2) },
  // The phones need a core of their own, which in a hall they have: a server that takes them all only waits for its own guests.
  hall: { name: 'Sawt', begin: votes(Math.max(1, availableParallelism() - 1)) },
  beast: { name: 'Boost.Beast with async_write, 1 thread', begin: relays(beast, 'relay') },
  nchan: { name: 'nginx with nchan, 1 worker', begin: relays(peers.nchan, 'nchan') },
  nats: { name: 'nats-server, all cores', begin: relays(peers.nats, 'nats') },
  ws: { name: 'node with ws', begin: relays(peers.ws, 'relay') },
  socket_io: { name: 'node with socket.io', begin: relays(peers['socket.io'], 'socket.io') },
};
