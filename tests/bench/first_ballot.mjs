// How soon the first ballot appears on slow 3G, against another build: ./dev bench phone OTHER_PROGRAM [ROUNDS].
// The two programs take turns, each time for a browser with an empty cache. Prints a Markdown table.

/* global document, window, MutationObserver, requestAnimationFrame */

import { launch } from '../browser/engines/chromium.mjs';
import { FORMS, agendaWith } from '../browser/phone/forms.mjs';
import { Link } from '../browser/room/link.mjs';
import { Facilitator } from '../support/client.mjs';
import { Server } from '../support/server.mjs';
import { until } from '../support/until.mjs';

const [other, rounds = 7] = process.argv.slice(2);
const ROUND_TRIP_MS = 400;
const BYTES_PER_SECOND = 50_000;
const FIRST_FLIGHT = 10 * 1448; // the rest waits for a round trip (RFC 6928)
const RATIO_MAX = 1.05;
const NAMES = [
  'choice',
  'dots',
  'allocation',
  'ranking',
  'budget',
  'stars',
  'delphi',
  'agreement',
  'matrix',
  'pairs',
  'ideas',
  'categories',
  'secret',
];

const median = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];

/** In the page: notes when the frame with the ballot form has been drawn. */
function watch() {
  const observer = new MutationObserver(() => {
    if (!document.querySelector('[data-paper="there"]')) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => (window.shown_ms = performance.now())));
  });
  observer.observe(document, { subtree: true, childList: true, attributes: true });
}

async function measure(browser, running) {
  const link = await Link.open({ port: running.port, delayMs: ROUND_TRIP_MS / 2, bytesPerSecond: BYTES_PER_SECOND }),
    context = await browser.context({ touch: true }),
    page = await context.page();
  link.allowance = FIRST_FLIGHT;
  await page.raw.addInitScript(watch);
  await page.raw.goto(running.address('phone', { port: link.port }), { waitUntil: 'commit' });
  const rest = setTimeout(() => link.flow(), ROUND_TRIP_MS / 2);
  const shown_ms = await until('the ballot is shown', () => page.eval(() => window.shown_ms));
  clearTimeout(rest);
  await context.close();
  link.close();
  return shown_ms;
}

if (!other) throw new Error('usage: ./dev bench phone OTHER_PROGRAM [ROUNDS]');
const browser = await launch(),
  agenda = JSON.parse(
    JSON.stringify({ ...agendaWith(...NAMES), groups: [] }, (key, value) => (key === 'money' ? undefined : value)),
  ), // 0.4.0 has no currencies
  servers = [await Server.start(agenda, [], other), await Server.start(agenda)],
  desks = await Promise.all(servers.map((running) => Facilitator.open(running)));
console.log('| Form | Method | Other build | This build | Ratio |\n|---|---|--:|--:|--:|');
for (const name of NAMES) {
  const times = [[], []];
  for (const desk of desks) await desk.act('open', { item: name });
  for (let round = 0; round < rounds; round++)
    for (const at of round % 2 ? [0, 1] : [1, 0]) times[at].push(await measure(browser, servers[at]));
  for (const desk of desks) await desk.act('close', { item: name });
  const [before, now] = times.map(median);
  console.log(
    `| ${name} | \`${FORMS[name].method}\` | ${Math.round(before)} ms | ${Math.round(now)} ms | ${(now / before).toFixed(2)} |`,
  );
  if (now / before > RATIO_MAX) process.exitCode = 1;
}
for (const desk of desks) desk.close();
await Promise.all([browser.close(), ...servers.map((running) => running.stop())]);
