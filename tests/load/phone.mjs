// Time and bytes from the address to a ballot on a slow link (400 kbit/s, 400 ms there and back), beside other builds:
//   node tests/load/phone.mjs [OTHER-SAWT …]
// The link is a proxy, so TCP's own handshake and slow start cost nothing here: on a real one each connection takes a round trip more.
/* global document */

import { launch } from '../browser/engines/index.mjs';
import { agenda } from '../browser/room/agenda.mjs';
import { Link } from '../browser/room/link.mjs';
import { Facilitator } from '../support/client.mjs';
import { program } from '../support/program.mjs';
import { Server } from '../support/server.mjs';

const browser = await launch('chromium');

async function visits(build) {
  const running = await Server.start({ ...agenda(), groups: [], settings: {} }, [], build),
    desk = await Facilitator.open(running),
    link = await Link.open({ port: running.port, delayMs: 200, bytesPerSecond: 50_000 }),
    context = await browser.context({ touch: true }),
    figures = {};
  await desk.act('open', { item: 'points' });
  for (const visit of ['first', 'second']) {
    const { raw: page } = await context.page();
    link.bytesCame = 0;
    await page.goto(running.address('phone', { port: link.port }), { waitUntil: 'commit' });
    const at = await page.waitForFunction(() => document.querySelector('[data-action="plus"]') && performance.now());
    figures[`${visit} visit, bytes`] = link.bytesCame;
    figures[`${visit} visit, ms`] = Math.round(await at.jsonValue());
    await page.waitForTimeout(4000); // for the late parts
    await page.close();
  }
  for (const one of [context, link, desk]) await one.close();
  await running.stop();
  return figures;
}

const all = {};
for (const round of [1, 2, 3])
  for (const build of [program, ...process.argv.slice(2)]) all[`${build} ${round}`] = await visits(build);
console.table(all);
await browser.close();
