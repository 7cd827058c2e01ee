// How long Verify now takes in Chromium, and how long the page is held up meanwhile.

import assert from 'node:assert/strict';

import { launch } from '../browser/engines/index.mjs';
import { Records } from '../browser/room/people.mjs';
import { agendaOf } from '../support/agenda.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { Server } from '../support/server.mjs';

const PHONES_AT_ONCE = 100;
const IDS = [...'abcdefgh'];
const GROUPS = ['north', 'south', 'east'];

let state = 1;
const below = (end) => Math.floor(((state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32) * end);
const shuffled = () =>
  IDS.map((id, at) => [id, below(100) + 5 * at])
    .sort(([, a], [, b]) => a - b)
    .map(([id]) => id);
const ratings = () => ({ scores: Object.fromEntries(IDS.map((id) => [id, below(6)])) });

/** The parameters and a random ballot of each method. */
const VOTES = {
  dots: [{ dots: 5 }, () => ({ points: Object.fromEntries(shuffled().map((id, at) => [id, [3, 2][at] ?? 0])) })],
  score: [{ min: 0, max: 5 }, ratings],
  star: [{ min: 0, max: 5 }, ratings],
  schulze: [{}, () => ({ ranking: shuffled() })],
  stv: [{ seats: 3 }, () => ({ ranking: shuffled() })],
  pb_mes: [
    { budget: 1e6, costs: Object.fromEntries(IDS.map((id, at) => [id, 150_000 + 35_000 * at])), completion: 'add1' },
    () => ({ approve: shuffled().slice(0, 1 + below(4)) }),
  ],
  words: [{}, () => ({ words: [`idea ${below(200)}`, `idea ${below(5000)}`] })],
};

function sampleAgenda() {
  const options = IDS.map((id) => ({ id, text: `Option ${id}` })),
    items = Object.entries(VOTES).map(([method, [params]]) => ({
      ...{ id: method, kind: 'vote', title: 'Sample', method, params },
      ...(method !== 'words' && { options }),
    }));
  return agendaOf(items, { groups: GROUPS.map((id) => ({ id, name: id })) });
}

/** Each voter reconnects for each vote, so few sockets are open at once. @param {Server} server @param {number} size voters */
async function holdVotes(server, size) {
  const desk = await Facilitator.open(server),
    tokens = [];
  async function vote(at, item, ballot) {
    const phone = await connect(server, { group: GROUPS[at % 3], token: tokens[at] }),
      reply = await phone.cast(item, ballot);
    assert.equal(reply.type, 'receipt', JSON.stringify(reply));
    tokens[at] ??= phone.welcome.you.token;
    phone.close();
    await phone.closed;
  }
  for (const [item, [, ballot]] of Object.entries(VOTES)) {
    await desk.act('open', { item });
    for (let first = 0; first < size; first += PHONES_AT_ONCE)
      await Promise.all(
        Array.from({ length: Math.min(PHONES_AT_ONCE, size - first) }, (_, at) => vote(first + at, item, ballot())),
      );
    await desk.act('close', { item });
  }
  desk.close();
}

/** Runs in the page: presses the button, and notes the longest pause of a timer until the result is shown. */
function timeVerification() {
  const verdict = document.querySelector('[data-check]'),
    began = performance.now();
  let [last, pause] = [began, 0];
  verdict.dataset.check = 'busy';
  document.querySelector('[data-act="check"]').click();
  return new Promise((resolve) => {
    const timer = setInterval(() => {
      const now = performance.now();
      [last, pause] = [now, Math.max(pause, now - last)];
      if (verdict.dataset.check === 'busy') return;
      clearInterval(timer);
      resolve({ status: verdict.dataset.check, ms: now - began, pause });
    }, 4);
  });
}

/** A stopped server whose data folder has seven closed votes. @param {number} voters */
export async function serverWithVotes(voters) {
  const server = await Server.start(sampleAgenda());
  try {
    await holdVotes(server, voters);
  } finally {
    await server.kill();
  }
  return server;
}

/** @param {Server} server from serverWithVotes @returns {Promise<{ms: number, pause: number}>} */
export async function verifyNow(server) {
  const browser = await launch('chromium');
  try {
    await server.restart();
    const records = await Records.open(await browser.context(), server);
    await records.seesRounds(Object.keys(VOTES).length);
    const { status, ...times } = await records.page.eval(timeVerification);
    assert.equal(status, 'right', 'Verify now did not accept the sample log');
    return times;
  } finally {
    await browser.close();
    await server.kill();
  }
}
