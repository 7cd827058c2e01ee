// What sorting 1,000 ideas costs: ./dev bench sorting [SECONDS]. Prints a Markdown table, and fails if a goal is missed.
// Receipts are timed in alternating periods with and without three sorters. The next idea is timed in Chromium.
/* global document, window, addEventListener, requestAnimationFrame */

import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';

import { FREELY_WORDED } from '../../web/test/unit/sample_ideas.js';
import { launch } from '../browser/engines/index.mjs';
import { Desk } from '../browser/room/people.mjs';
import { assistantKey } from '../support/assistant.mjs';
import { Facilitator, connect } from '../support/client.mjs';
import { random } from '../support/random.mjs';
import { Server } from '../support/server.mjs';
import { openSorter } from '../support/sorter.mjs';

const PERIOD_MS = 1000 * Number(process.argv[2] ?? 15);
const [PHONES, IDEAS_EACH, BALLOT_MS, STEP_MS, TOPICS] = [250, 4, 50, 500, 9];
const [NEXT_IDEA_MS_MAX, RATIO_MAX] = [100, 1.5];

const item = 'ideas';
const texts = FREELY_WORDED.flat();
const ideasOf = (phone) =>
  Array.from({ length: IDEAS_EACH }, (_, at) => `${texts[(phone + at) % texts.length]} ${phone}`);
const p95 = (times) => times.sort((a, b) => a - b)[Math.floor(times.length * 0.95)];

/** A new workshop, so that a period without sorting has no topics either. */
async function inWorkshop(run) {
  const vote = { id: item, kind: 'vote', title: 'Sample', method: 'words', as: 'cards', results: 'live', batch: 1 },
    server = await Server.start({ sawt: 1, title: 'Sample', languages: ['ar'], items: [vote] });
  try {
    await (await Facilitator.open(server)).act('open', { item });
    const phones = await Promise.all(
      Array.from({ length: PHONES }, () => connect(server, { compact: true, on_demand: true })),
    );
    await Promise.all(phones.map((phone, at) => phone.cast(item, { words: ideasOf(at) })));
    return await run(server, phones);
  } finally {
    await server.stop();
  }
}

/** At random moments, whether or not the last step has ended. */
async function repeat(mean_ms, step) {
  const results = [];
  for (const end = performance.now() + PERIOD_MS; performance.now() < end; await pause(2 * mean_ms * random()))
    results.push(step(results.length));
  return Promise.all(results);
}

const receiptTimes = (phones) =>
  repeat(BALLOT_MS, async (at) => {
    const began = performance.now(),
      { type } = await phones[at % PHONES].cast(item, {
        words: [...ideasOf(at % PHONES).slice(1), `فكرة معدلة ${at}`],
      });
    assert.equal(type, 'receipt');
    return performance.now() - began;
  });

async function receiptsWhileSorting(server, phones) {
  const hello = { role: 'assistant', key: await assistantKey(server) },
    sorters = await Promise.all([1, 2, 3].map(() => openSorter(server, hello, item)));
  const sort = ({ session }) =>
    repeat(STEP_MS, (at) =>
      session.view.topics.length < TOPICS
        ? session.create(`موضوع ${at}`)
        : session.put(session.view.topics[at % TOPICS]),
    );
  const [times] = await Promise.all([receiptTimes(phones), ...sorters.map(sort)]);
  for (const sorter of sorters) sorter.stop();
  return times;
}

/** Runs in the page. From the key to the end of the frame that has another idea. */
function timeKeys() {
  const current = () => document.querySelector('[data-idea]').dataset.idea;
  window.key_times = [];
  addEventListener(
    'keydown',
    ({ timeStamp }) => {
      const before = current(),
        check = () =>
          current() === before
            ? requestAnimationFrame(check)
            : setTimeout(() => window.key_times.push(performance.now() - timeStamp));
      requestAnimationFrame(check);
    },
    true,
  );
}

async function nextIdeaTimes(server) {
  const browser = await launch('chromium');
  try {
    const desk = await Desk.open(await browser.context({}), server);
    await desk.presses('sort-ideas');
    await desk.currentIdea();
    await desk.page.eval(timeKeys);
    for (let at = 0; at < PERIOD_MS / 75; at++) {
      await desk.page.press(String(at < TOPICS ? 0 : 1 + (at % TOPICS)));
      await pause(200);
    }
    return await desk.page.eval(() => window.key_times);
  } finally {
    await browser.close();
  }
}

const [quiet, sorting] = [[], []];
for (let round = 0; round < 3; round++) {
  quiet.push(...(await inWorkshop((_, phones) => receiptTimes(phones))));
  sorting.push(...(await inWorkshop(receiptsWhileSorting)));
}
const next_ms = p95(await inWorkshop(nextIdeaTimes)),
  ratio = p95(sorting) / p95(quiet);
console.log(`| With 1,000 ideas | Required | Measured |
| --- | ---: | ---: |
| From a key to the next idea, p95 | ≤ ${NEXT_IDEA_MS_MAX} ms | ${next_ms.toFixed(0)} ms |
| Receipts' p95 with three people sorting, against none | ≤ ${RATIO_MAX} x | ${ratio.toFixed(2)} x (${p95(sorting).toFixed(1)} and ${p95(quiet).toFixed(1)} ms) |`);
assert.ok(next_ms <= NEXT_IDEA_MS_MAX && ratio <= RATIO_MAX, 'a goal was missed');
