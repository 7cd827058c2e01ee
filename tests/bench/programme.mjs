// The start page and the projects page of a large programme: ./dev bench programme [ROUNDS]. A server with 1,000 finished
// workshops and one with 100 take turns. Then 50 phones cast 400 ballots a second on the larger one, while both of its lists are
// downloaded in every other period of two seconds. Prints a Markdown table.

/* global document */

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

import { launch } from '../browser/engines/index.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { admin, create } from '../support/http.mjs';
import { program, scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';
import { connect } from './phones.mjs';

const ROUNDS = Number(process.argv[2] ?? 7);
const PERIOD_MS = 2000;
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

/** The first start writes the index. At the second, the finished workshops are dormant. */
async function serverWith(workshops) {
  const data = join(scratchFolder().path, 'data');
  execFileSync(join(dirname(program), 'tests/bench/generate_workshops'), [data, `${workshops}`, '60', '3', 'projects']);
  const first = new ServerProcess(['--data', data]);
  await first.ready;
  await first.end('SIGTERM');
  const life = new ServerProcess(['--data', data]);
  return { life, ready: await life.ready, projects: 10 * workshops };
}

/** From the start of the navigation until the first rows are in the page, with an empty cache. */
async function pageMs(browser, { ready }, search, row) {
  const context = await browser.context({ still: true }),
    page = await context.page();
  await page.open(`http://${ready.listen}/desk${search}#key=${ready.admin_key}`);
  const seen = await page.raw.waitForFunction((selector) => document.querySelector(selector) && performance.now(), row),
    ms = await seen.jsonValue();
  await context.close();
  return ms;
}

async function listMs({ ready }, route) {
  const began = performance.now();
  for await (const chunk of (await admin(ready, route)).body) void chunk;
  return performance.now() - began;
}

/** For each round, the 95th percentile of the receipts with and without the downloads. */
async function receiptPairs(server) {
  const options = [...'abcde'].map((id) => ({ id, text: `Option ${id}` })),
    { code, keys } = await create(server.ready, agendaOf([poll('v', { options })])),
    url = `ws://${server.ready.listen}/ws/${code}`,
    desk = await connect(url, { role: 'facilitator', key: keys.facilitator });
  await desk.request({ type: 'act', do: 'open', item: 'v' });
  const workerData = { url, hellos: Array(50).fill({}), seconds: (2 * ROUNDS * PERIOD_MS) / 1000 + 3 },
    probe = new Worker(new URL('receipt_probe.mjs', import.meta.url), { workerData });
  await once(probe, 'message');
  const measured = once(probe, 'message'),
    starts = [];
  await sleep(1000);
  while (starts.length < ROUNDS) {
    starts.push(Date.now());
    await Promise.all([sleep(2 * PERIOD_MS), listMs(server, 'workshops'), listMs(server, 'projects')]);
  }
  const [{ receipts }] = await measured;
  await probe.terminate();
  function p95From(from) {
    const times = receipts.filter(({ sent }) => sent >= from && sent < from + PERIOD_MS).map(({ ms }) => ms);
    return times.sort((a, b) => a - b)[Math.floor(times.length * 0.95)];
  }
  return starts.map((start) => [p95From(start), p95From(start + PERIOD_MS)]);
}

function printRow(title, goal, pairs) {
  const [ours, theirs] = [0, 1].map((side) => median(pairs.map((pair) => pair[side])).toFixed(1));
  console.log(
    `| ${title} | ${goal} | ${median(pairs.map(([a, b]) => a / b)).toFixed(2)} x | ${ours} ms | ${theirs} ms |`,
  );
}

const servers = [await serverWith(1000), await serverWith(100)],
  browser = await launch('chromium');
try {
  for (const { ready, projects } of servers) {
    const { workshops } = await (await admin(ready, 'projects')).json();
    if (workshops.flatMap((one) => one.projects).length !== projects) throw new Error('projects are missing');
  }
  console.log('| Work | Required | Ratio | Median | Reference |\n| --- | ---: | ---: | ---: | ---: |');
  for (const [title, search, row] of [
    ['Start page with 1,000 workshops, against 100', '', '[data-code]'],
    ['Projects page with 10,000 projects, against 1,000', '?view=projects', '[data-project]'],
  ]) {
    const pairs = [];
    while (pairs.length < ROUNDS)
      pairs.push([await pageMs(browser, servers[0], search, row), await pageMs(browser, servers[1], search, row)]);
    printRow(title, '≤ 10 x', pairs);
  }
  printRow(
    'Receipts at p95 while both lists are downloaded, against a quiet server',
    '≤ 2 x',
    await receiptPairs(servers[0]),
  );
} finally {
  await browser.close();
  await Promise.all(servers.map(({ life }) => life.end()));
}
