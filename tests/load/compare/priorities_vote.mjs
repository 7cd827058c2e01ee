// The strategy day's vote on priorities, with groups, a projector and a console. Each phone votes once and then follows the result.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join as joinPath } from 'node:path';

import { join, joinPhones } from '../../bench/crowd.mjs';
import { paced } from '../../bench/phones.mjs';
import { labelsOf } from '../../gallery/texts.mjs';
import { request } from '../../support/http.mjs';
import { need } from '../../support/packages.mjs';
import { until } from '../../support/until.mjs';
import { fraction } from '../ballots.mjs';
import { checkLog, LostBallots } from './losses.mjs';
import { sawt } from './sawt.mjs';

const WebSocket = need('ws');
const ITEM = 'priorities';
const OPTIONS = 10;
const GROUPS = Array.from({ length: 7 }, (_, at) => `g${at}`);

/** The template, plus what a room supplies: groups and options. Every build gets this checkout's template, so all hold the same vote. */
function sampleAgenda() {
  const agenda = JSON.parse(readFileSync(new URL('../../../server/agendas/cluster-day.json', import.meta.url), 'utf8'));
  agenda.items.find(({ id }) => id === ITEM).options = labelsOf(OPTIONS, false).map((text, at) => ({
    id: `o${at}`,
    text,
  }));
  return { ...agenda, sample: true, groups: GROUPS.map((id) => ({ id, name: `Sample group ${id}` })) };
}

function ballotOf(phone) {
  const first = Math.floor(OPTIONS * fraction('first', phone)),
    second = (first + 1 + Math.floor((OPTIONS - 1) * fraction('second', phone))) % OPTIONS;
  return { points: { [`o${first}`]: 3, [`o${second}`]: 2 } };
}

/** Nanoseconds by thread. The process's own total counts in steps of 10 ms, which is too coarse for a small room. */
const threadTimes = (pid) =>
  new Map(
    readdirSync(`/proc/${pid}/task`).map((id) => [
      id,
      parseInt(readFileSync(`/proc/${pid}/task/${id}/schedstat`, 'utf8')),
    ]),
  );

function percentiles(values) {
  const sorted = [...values].sort((a, b) => a - b);
  return { p50: sorted[sorted.length >> 1], p99: sorted[Math.ceil(0.99 * sorted.length) - 1] };
}

/** `shown_at[n]` is when the projector first had a result that was counted after more than n ballots. */
async function openProjector({ listen, code, keys }) {
  const socket = new WebSocket(`ws://${listen}/ws/${code}`, 'sawt.1', { perMessageDeflate: false }),
    projector = { shown_at: [], tallies: 0, is_welcome: false, close: () => socket.terminate() };
  socket.on('error', () => {}); // the missing messages fail the measurement
  socket.on('open', () => socket.send(JSON.stringify({ type: 'hello', role: 'stage', key: keys.stage })));
  socket.on('message', (data) => {
    const now = performance.now(),
      { type, result, ballots } = JSON.parse(data);
    if (type === 'welcome') projector.is_welcome = true;
    if (type !== 'tally' || !result) return;
    projector.tallies++;
    while (projector.shown_at.length < ballots) projector.shown_at.push(now);
  });
  await until('a welcome for the projector', () => projector.is_welcome);
  return projector;
}

/** @returns {Promise<{id: string, ballot: object, entry: number, sent_at: number, ms: number}[]>} in the order of the log */
async function castBallots(phones, seconds) {
  const ballots = phones.map((_, at) => ballotOf(at)),
    receipts = [];
  let problem;
  await paced(phones.length / seconds, seconds, (at) => {
    const id = `ballot-${at}`,
      ballot = ballots[at],
      sent_at = performance.now();
    phones[at].request({ type: 'cast', id, item: ITEM, round: 1, ballot }).then(
      ({ entry }) => receipts.push({ id, ballot, entry, sent_at, ms: performance.now() - sent_at }),
      (error) => (problem = error),
    );
    phones[at].send({ type: 'follow', item: ITEM });
  });
  await until('every receipt', () => problem || receipts.length === phones.length).catch((error) => (problem = error));
  if (problem) throw new LostBallots(`${phones.length - receipts.length} have no receipt (${problem.message})`);
  return receipts.sort((a, b) => a.entry - b.entry);
}

async function readLog(workshop) {
  const response = await request(workshop, `/api/workshops/${workshop.code}/log.jsonl`, {
    key: workshop.keys.organiser,
  });
  if (!response.ok) throw new Error(`the log could not be read: status ${response.status}`);
  return (await response.text())
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

/**
 * Throws LostBallots unless the log and the projector have exactly the ballots that were sent.
 * @param {string} folder empty, for the server's data
 * @param {{size: number, seconds: number, build: import('./builds.mjs').Build}} vote
 */
export async function prioritiesVote(folder, { size, seconds, build }) {
  const agenda = joinPath(folder, 'agenda.json');
  writeFileSync(agenda, JSON.stringify(sampleAgenda()));
  const server = await sawt(folder, { agenda, build, serve: { '--threads': 1 } });
  let clients = [];
  try {
    const { listen, workshops } = JSON.parse(readFileSync(server.ready, 'utf8')),
      workshop = { listen, ...workshops[0] },
      desk = await join(workshop, { role: 'facilitator', key: workshop.keys.facilitator, compact: true }),
      projector = await openProjector(workshop);
    // The phones join an open vote, so that no ballot waits behind the broadcast of the question.
    await desk.request({ type: 'act', id: 'open-the-vote', do: 'open', item: ITEM });
    const phones = await joinPhones(workshop, size, GROUPS),
      messages = () => phones.reduce((sum, { broadcasts }) => sum + broadcasts, 0);
    clients = [desk, projector, ...phones];

    const messages_before = messages(),
      before = threadTimes(server.pid),
      receipts = await castBallots(phones, seconds);
    await until('the projector has every ballot', () => projector.shown_at.length >= size);
    const used_ns = [...threadTimes(server.pid)].reduce((sum, [id, ns]) => sum + ns - (before.get(id) ?? 0), 0);
    const figures = {
      cpu_us_per_ballot: used_ns / 1000 / size,
      receipt_ms: percentiles(receipts.map(({ ms }) => ms)),
      projector_ms: percentiles(receipts.map(({ sent_at }, at) => projector.shown_at[at] - sent_at)),
      projector_tallies_per_s: projector.tallies / seconds,
      messages_per_phone: (messages() - messages_before) / size,
    };

    await desk.request({ type: 'act', id: 'close-the-vote', do: 'close', item: ITEM });
    checkLog(receipts, await readLog(workshop));
    if (projector.shown_at.length !== size)
      throw new LostBallots(`the projector counts ${projector.shown_at.length} of ${size}`);
    return figures;
  } finally {
    // The server closes first, or the clients' ports would stay reserved during the next rounds.
    server.child.kill('SIGKILL');
    await server.ended;
    for (const client of clients) client.close();
  }
}
