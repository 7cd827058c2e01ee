// How the time of Verify now grows with the ballots, and how long the page is held up meanwhile: ./dev bench verify [VOTERS [ROUNDS]].
// Two logs, one with ten times the voters of the other, are verified in turn in Chromium. Prints a Markdown table.

import { canonical } from '../../web/test/unit/sealed_log.js';
import { launch } from '../browser/engines/index.mjs';
import { Records } from '../browser/room/people.mjs';
import { agendaOf } from '../support/agenda.mjs';
import { runCommand } from '../support/program.mjs';
import { Server } from '../support/server.mjs';

const [voters = 2000, rounds = 5] = process.argv.slice(2).map(Number);
const RATIO_MAX = 12;
const PAUSE_MAX_MS = 100;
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

/** A sample log, and the server's results for it. @param {number} size voters */
function sampleWorkshop(size) {
  const lines = [],
    add = (entry) => lines.push(`${canonical({ ...entry, at: '2026-11-24T08:00:00Z', entry: lines.length + 1 })}\n`),
    options = IDS.map((id) => ({ id, text: `Option ${id}` })),
    items = Object.entries(VOTES).map(([method, [params]]) => ({
      ...{ id: method, kind: 'vote', title: 'Sample', method, params },
      ...(method !== 'words' && { options }),
    }));
  add({
    type: 'workshop',
    code: '482913',
    agenda: agendaOf(items, { groups: GROUPS.map((id) => ({ id, name: id })) }),
  });
  for (let at = 0; at < size; at++) add({ type: 'join', participant: `p${at}`, group: GROUPS[at % 3] });
  for (const [item, [, ballot]] of Object.entries(VOTES)) {
    add({ type: 'open', by: 'facilitator', item });
    for (let at = 0; at < size; at++) {
      const [id, voter, group] = [`ballot-${lines.length}`, `v${at}`, GROUPS[at % 3]];
      add({ type: 'ballot', id, item, round: 1, voter, group, channel: 'phone', ballot: ballot() });
    }
    add({ type: 'close', by: 'facilitator', item });
  }
  const log = lines.join(''),
    { results } = JSON.parse(runCommand(['verify', '-', '--json'], { input: log }).stdout);
  return { 'log.jsonl': log, results: JSON.stringify(results) };
}

/** Runs in the page: presses the button, and notes the longest pause of a timer until the result is shown. */
function timeVerification(name) {
  window.fetch = async (url) => new Response(window.samples[name][String(url).split('/').pop()] ?? '{"number":"0"}');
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

/** Runs in the page, which shows an empty workshop: the samples are compared with their results only. */
function skipDisplayedRounds() {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (input) {
    postMessage.call(this, { ...input, displayed: undefined });
  };
}

const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];

const running = await Server.start(agendaOf([{ id: 'start', kind: 'slide', title: 'Sample' }])),
  browser = await launch('chromium'),
  times = { small: [], large: [] };
try {
  const records = await Records.open(await browser.context(), running);
  await records.seesRounds(0);
  await records.page.eval(skipDisplayedRounds);
  for (const [name, size] of Object.entries({ small: voters, large: 10 * voters }))
    await records.page.eval(
      (key, files) => {
        const blobs = Object.entries(files).map(([file, text]) => [file, new Blob([text])]);
        (window.samples ??= {})[key] = Object.fromEntries(blobs);
      },
      name,
      sampleWorkshop(size),
    );
  for (let round = 0; round < rounds; round++)
    for (const name of Object.keys(times)) times[name].push(await records.page.eval(timeVerification, name));
} finally {
  await browser.close();
  await running.stop();
}

const all = Object.values(times).flat(),
  ratio = median(times.large.map(({ ms }, at) => ms / times.small[at].ms)),
  pause = Math.max(...all.map((one) => one.pause)),
  [small, large] = Object.values(times).map((runs) =>
    Math.round(median(runs.map(({ ms }) => ms))).toLocaleString('en'),
  ),
  ballots = (size) => (size * Object.keys(VOTES).length).toLocaleString('en');
if (all.some(({ status }) => status !== 'right')) throw new Error('Verify now did not accept the sample logs');
console.log(`| Measure | Required | Result |
| --- | ---: | ---: |
| ${ballots(10 * voters)} ballots (${large} ms) against ${ballots(voters)} (${small} ms) | ≤ ${RATIO_MAX} x | ${ratio.toFixed(2)} x |
| The page's longest pause, in any run | ≤ ${PAUSE_MAX_MS} ms | ${Math.round(pause)} ms |`);
process.exitCode = ratio <= RATIO_MAX && pause <= PAUSE_MAX_MS ? 0 : 1;
