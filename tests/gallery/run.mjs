// Photographs every layout of the projector into build/gallery: one contact sheet for each layout, the single pictures in `pictures`,
// and clipped or covered text and page errors in faults.txt. Exits with 1 if there is any.
//
//   node tests/gallery/run.mjs [FILTER ...]
//
// A filter is a regular expression for names such as rounds-12o-60v-closed-ar-dark-1920-long. SAWT_JOBS pages work at once.

import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';

import { launch } from '../browser/engines/chromium.mjs';
import { settle } from '../browser/room/settle.mjs';
import { readPage } from '../browser/whole_workshop/page_probes.mjs';
import { top } from '../support/packages.mjs';
import { until } from '../support/until.mjs';
import { LAYOUTS } from './layouts.mjs';
import { drawLogos } from './logos.mjs';
import { allPictures } from './pictures.mjs';
import { writeSheet } from './sheet.mjs';
import { Workshop } from './workshop.mjs';

/** @typedef {import('./pictures.mjs').Picture & {faults: string[]}} Picture */

const FOLDER = join(top, 'build/gallery');
const JOBS = Number(process.env.SAWT_JOBS ?? Math.min(4, availableParallelism()));

/** @template T @param {T[]} list @param {(one: T) => string} keyOf @returns {T[][]} */
const grouped = (list, keyOf) => [...new Set(list.map(keyOf))].map((key) => list.filter((one) => keyOf(one) === key));

/** @param {any} page @param {string[]} views */
function showsView(page, views) {
  const view = () => page.eval(() => document.getElementById('wall')?.dataset.view);
  return until(`the projector shows ${views}`, async () => views.includes(await view()), { tell: view });
}

/** The blank screen in between tells this picture from the one before. @param {any} page @param {Workshop} workshop @param {Picture} picture */
async function photograph(page, workshop, picture, show) {
  const { name, layout, lang, theme, size } = picture;
  await workshop.act('show', { view: 'black', lang, theme });
  await showsView(page, ['black']);
  await page.viewport(...size.split('x').map(Number));
  await workshop.act('show', show);
  await showsView(page, LAYOUTS[layout].views);
  await settle(page);
  const { faults, placeholders } = await page.eval(readPage, {
    address: workshop.address,
    is_fixed: true,
    changing: 'time',
  });
  await page.raw.screenshot({ path: join(FOLDER, 'pictures', `${name}.jpg`), quality: 90, caret: 'initial' });
  picture.faults.push(...page.errors.splice(0).map((text) => `page error: ${text}`), ...faults, ...placeholders);
}

/** @param {any} page @param {Picture[]} pictures that share a workshop @param {import('./logos.mjs').Logo[]} logos */
async function photographWorkshop(page, pictures, logos) {
  const [{ layout, long, voters }] = pictures;
  const workshop = await Workshop.start({ long, logos });
  try {
    await workshop.admit(layout === 'join' ? voters : 64);
    const shows = [];
    for (const picture of pictures) shows.push(await LAYOUTS[layout].prepare(workshop, picture));
    await workshop.act('show', { view: 'black' });
    await page.open(workshop.server.address('stage'));
    for (const [at, picture] of pictures.entries())
      await photograph(page, workshop, picture, shows[at]).catch((error) =>
        picture.faults.push(`not taken: ${error.message}`),
      );
  } finally {
    await page.open('about:blank');
    await workshop.stop();
  }
}

/** Takes layouts from the queue until it is empty. @param {any} browser @param {Picture[][]} queue */
async function work(browser, queue) {
  const page = await (await browser.context({ still: true })).page();
  page.raw.on('console', (message) => message.type() === 'error' && page.errors.push(message.text()));
  const logos = await drawLogos(page);
  for (let pictures = queue.shift(); pictures; pictures = queue.shift()) {
    const [{ layout }] = pictures;
    for (const together of grouped(pictures, ({ name, long }) => (LAYOUTS[layout].alone ? name : String(long))))
      await photographWorkshop(page, together, logos).catch((error) => {
        for (const { faults } of together) faults.push(`not taken: ${error.message.replace(/\s+/g, ' ')}`);
      });
    await writeSheet(page, FOLDER, layout, pictures);
    page.errors.length = 0;
    const faulty = pictures.filter(({ faults }) => faults.length > 0).length;
    console.log(`build/gallery/${layout}.jpg: ${pictures.length} pictures${faulty ? `, ${faulty} with faults` : ''}`);
  }
}

const filters = process.argv.slice(2).map((filter) => new RegExp(filter));
const isWanted = (name) => filters.length === 0 || filters.some((filter) => filter.test(name));
const pictures = allPictures().flatMap((picture) => (isWanted(picture.name) ? { ...picture, faults: [] } : []));
if (pictures.length === 0) {
  console.error(`No picture matches. The layouts are: ${Object.keys(LAYOUTS).join(' ')}`);
  process.exit(2);
}

mkdirSync(join(FOLDER, 'pictures'), { recursive: true });
for (const file of readdirSync(join(FOLDER, 'pictures')))
  if (isWanted(file.replace('.jpg', ''))) rmSync(join(FOLDER, 'pictures', file));
const browser = await launch({ only_lan: true });
try {
  const queue = grouped(pictures, ({ layout }) => layout);
  await Promise.all(Array.from({ length: Math.min(JOBS, queue.length) }, () => work(browser, queue)));
} finally {
  await browser.close();
}
const faults = pictures.flatMap(({ name, faults: found }) => found.map((fault) => `${name}: ${fault}\n`));
writeFileSync(join(FOLDER, 'faults.txt'), faults.join(''));
console.log(
  `${pictures.length} pictures in ${Math.round(process.uptime())} s; ${faults.length} faults in build/gallery/faults.txt`,
);
if (faults.length > 0) process.exitCode = 1;
