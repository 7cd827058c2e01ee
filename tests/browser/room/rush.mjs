// A hall in which everybody votes at once while the wall shows it, and what that costs the wall's browser, which is Chromium.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { ballotOf, groupOf } from '../../load/ballots.mjs';
import { newId } from '../../support/client.mjs';
import { need, top } from '../../support/packages.mjs';
import { kindsAgenda } from './kinds.mjs';

const WebSocket = need('ws');

/** Every kind of ballot with live results, each on the ten priorities of the sample workshop. */
export function rushAgenda() {
  const sample = JSON.parse(readFileSync(join(top, 'server/agendas/hebron-sample.json'), 'utf8'));
  const options = sample.items
    .find((item) => item.options?.length === 10)
    .options.map(({ id, text }) => ({ id, text }));
  const costs = Object.fromEntries(options.map(({ id }, at) => [id, 10_000 + 3000 * at]));
  const whole = kindsAgenda({ results: 'live' });
  for (const item of whole.items) {
    if (item.options) item.options = options;
    if (item.params.costs) item.params = { ...item.params, costs };
  }
  return whole;
}

/** Voters who read nothing after their welcome: a thousand of them leave the processor to the wall. */
export async function crowdOf({ port, code }, { groups }, count) {
  const people = [];
  for (let at = 0; at < count; at++) {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/ws/${code}`, 'sawt.1', { skipUTF8Validation: true });
    const group = groupOf(at, groups);
    await once(socket, 'open');
    socket.send(JSON.stringify({ type: 'hello', role: 'voter', lang: 'en', group }));
    people.push({ socket, group, welcome: once(socket, 'message') });
  }
  await Promise.all(people.map(({ welcome }) => welcome));
  return {
    /** Those from one number to another vote, evenly within so many milliseconds. */
    async votes(item, from, to, within_ms = 0) {
      const start = performance.now();
      for (let at = from; at < to; at++) {
        const wait = start + (within_ms * (at - from)) / (to - from) - performance.now();
        if (wait > 0) await sleep(wait);
        const ballot = ballotOf(at, people[at].group, item);
        people[at].socket.send(JSON.stringify({ type: 'cast', id: newId(), item: item.id, round: 1, ballot }));
      }
    },
    leave: () => people.forEach(({ socket }) => socket.terminate()),
  };
}

export const seesVoted = (stage, item, voted) =>
  stage.sees(
    `the wall has ${voted} ballots of ${item.id}`,
    (id, count) => !!document.querySelector(`#wall[data-item="${id}"] .turnout[data-voted="${count}"]`),
    item.id,
    voted,
  );

/** @returns {Promise<(work: () => Promise<unknown>) => Promise<Record<string, number>>>} by how much the browser's counters grow during some work */
export async function meterOf(page, slower = 1) {
  const protocol = await page.raw.context().newCDPSession(page.raw);
  await protocol.send('Performance.enable');
  const read = async () =>
    Object.fromEntries((await protocol.send('Performance.getMetrics')).metrics.map(({ name, value }) => [name, value]));
  return async (work) => {
    await protocol.send('Emulation.setCPUThrottlingRate', { rate: slower });
    const before = await read();
    await work();
    const after = await read();
    await protocol.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    return Object.fromEntries(Object.keys(after).map((name) => [name, after[name] - before[name]]));
  };
}
