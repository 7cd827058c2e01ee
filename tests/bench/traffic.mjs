// What a live vote sends to phones, beside another build: ./dev bench traffic OTHER-SAWT [ROUNDS]. The builds take turns. Phones behave
// as the participant page does: each votes once, at a seeded random time, and then follows the result. Prints a Markdown table.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { fraction } from '../load/ballots.mjs';
import { median, short } from '../load/compare/tables.mjs';
import { Facilitator } from '../support/client.mjs';
import { need } from '../support/packages.mjs';
import { Server } from '../support/server.mjs';

const WebSocket = need('ws');
const SECONDS = 30;
const READING_MS = 2000; // nobody votes while the question arrives
const LINK_MESSAGES_PER_S = 600;

const [other, rounds = 3] = process.argv.slice(2);
if (!other) throw new Error('usage: ./dev bench traffic OTHER-SAWT [ROUNDS]');

const options = Array.from({ length: 10 }, (_, at) => ({ id: `o${at}`, text: `Sample priority ${at}` }));
const vote = { id: 'v', kind: 'vote', title: 'Sample', method: 'dots', params: { dots: 5 }, results: 'live', batch: 1 };
const agenda = { sawt: 1, sample: true, title: 'Sample', languages: ['en'], items: [{ ...vote, options }] };

/**
 * One queue for both directions of all phones, as on a Wi-Fi channel. A tally or heartbeat replaces the one that still waits for the
 * same phone, which is the best that a server can do when it sends too much.
 */
class SharedLink {
  #free_at = 0;
  #waiting = new Map();

  /** @param {() => void} deliver @param {string} [subject] */
  carry(deliver, subject) {
    const is_waiting = this.#waiting.has(subject);
    if (subject) this.#waiting.set(subject, deliver);
    if (is_waiting) return;
    const now = performance.now();
    this.#free_at = Math.max(this.#free_at, now) + 1000 / LINK_MESSAGES_PER_S;
    setTimeout(() => {
      const newest = this.#waiting.get(subject) ?? deliver;
      this.#waiting.delete(subject);
      newest();
    }, this.#free_at - now);
  }
}
const directLink = { carry: (deliver) => deliver() };

/** @param {Server} server @param {number} number @param {{carry: Function}} link @param {boolean} reads_tallies */
async function openPhone(server, number, link, reads_tallies) {
  const socket = new WebSocket(`ws://127.0.0.1:${server.port}/ws/${server.code}`, 'sawt.1', {
    skipUTF8Validation: true,
    perMessageDeflate: false,
  });
  await once(socket, 'open');
  socket.send(JSON.stringify({ type: 'hello', role: 'voter', compact: true, paced: true, on_demand: true }));
  await once(socket, 'message');
  socket.on('error', () => {}); // the server is stopped at the end
  const phone = {
    socket,
    tallies: 0,
    results: [],
    send: (text) => link.carry(() => socket.send(JSON.stringify(text))),
  };
  socket.on('message', (data) => {
    const type = ['tally', 'receipt', 'room', 'beat'].find((one) => data.includes(`"type":"${one}"`));
    if (type === 'tally') phone.tallies += 1;
    const deliver = () => {
      if (type === 'receipt') phone.receipt_at = performance.now();
      if (type === 'tally' && reads_tallies) phone.results.push([performance.now(), JSON.parse(data).ballots]);
    };
    link.carry(deliver, type && type !== 'receipt' ? `${number}/${type}` : undefined);
  });
  return phone;
}

/** In seconds, of all its threads. @param {number} pid */
function processorTime(pid) {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ').slice(11, 13);
  return (Number(user) + Number(system)) / 100;
}

const quantile = (values, share) => [...values].sort((a, b) => a - b)[Math.ceil(share * values.length) - 1];

/** From each ballot until it is on each phone that voted no later. */
const resultDelays = (phones) =>
  [...phones]
    .sort((a, b) => a.cast_at - b.cast_at)
    .flatMap(({ cast_at }, before, in_order) =>
      in_order.slice(0, before + 1).map(({ results }) => results.find(([, ballots]) => ballots > before)[0] - cast_at),
    );

/** @param {string | undefined} build @param {{size: number, is_shared?: boolean}} room */
async function holdVote(build, { size, is_shared }) {
  const server = await Server.start(agenda, ['--threads', '1'], build),
    link = is_shared ? new SharedLink() : directLink,
    is_small = size <= 20,
    phones = [];
  try {
    const desk = await Facilitator.open(server);
    while (phones.length < size) {
      const numbers = Array.from({ length: Math.min(100, size - phones.length) }, (_, at) => phones.length + at);
      phones.push(...(await Promise.all(numbers.map((number) => openPhone(server, number, link, is_small)))));
      await sleep(50);
    }
    const before = processorTime(server.child.pid);
    await desk.act('open', { item: 'v' });
    await Promise.all(
      phones.map(async (phone, at) => {
        await sleep(READING_MS + 1000 * SECONDS * fraction('time', at));
        const ballot = { points: { [`o${at % 7}`]: 3, [`o${7 + (at % 3)}`]: 2 } };
        phone.cast_at = performance.now();
        phone.send({ type: 'cast', id: `ballot-${at}-of-${size}`, item: 'v', round: 1, ballot });
        if (build === undefined) phone.send({ type: 'follow', item: 'v' });
      }),
    );
    await sleep(2000);
    await desk.act('close', { item: 'v' });
    await sleep(2000);
    if (phones.some(({ receipt_at }) => !receipt_at)) throw new Error('a phone has no receipt');
    return {
      tallies: phones.reduce((sum, { tallies }) => sum + tallies, 0),
      seconds: processorTime(server.child.pid) - before,
      receipt: quantile(
        phones.map(({ cast_at, receipt_at }) => receipt_at - cast_at),
        0.99,
      ),
      result: is_small ? quantile(resultDelays(phones), 0.95) : null,
    };
  } finally {
    for (const { socket } of phones) socket.terminate();
    await server.stop();
  }
}

// In a small room, the limit allows for the 20 ms between two sends and for the timers of this script.
const goals = [
  { name: 'Tallies sent to 300 phones', room: { size: 300 }, figure: 'tallies', unit: '', most: 0.2 },
  { name: 'Ballot to the results on 20 phones, p95', room: { size: 20 }, figure: 'result', unit: ' ms', most: 1.25 },
  { name: 'Processor time for 10,000 phones', room: { size: 10_000 }, figure: 'seconds', unit: ' s', most: 0.5 },
  {
    name: 'Receipt on a shared link, 300 phones, p99',
    room: { size: 300, is_shared: true },
    figure: 'receipt',
    unit: ' ms',
    most: 0.25,
  },
];

console.log(
  '| Measure | Required | Ratio | Each round | This build | The other |\n| --- | ---: | ---: | ---: | ---: | ---: |',
);
for (const { name, room, figure, unit, most } of goals) {
  const own = [],
    others = [];
  for (let round = 0; round < Number(rounds); round++)
    for (const build of round % 2 ? [other, undefined] : [undefined, other])
      (build ? others : own).push((await holdVote(build, room))[figure]);
  const ratios = own.map((value, at) => value / others[at]);
  if (median(ratios) > most) process.exitCode = 1;
  console.log(
    `| ${name} | ≤ ${most} x | ${short(median(ratios))} x | ${ratios.map(short).join(' ')} | ${short(median(own))}${unit} | ${short(median(others))}${unit} |`,
  );
}
