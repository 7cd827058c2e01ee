// Photographs every ballot form, alone in its workshop, into build/gallery/phone: a contact sheet for each form, with the pictures at
// their real size, and the layout faults in faults.txt. Exits with 1 if there is any.
//
//   node tests/gallery/phone.mjs [FILTER]
//
// The filter is a regular expression for the forms' names. Each state is checked in all views and photographed in a quarter of them,
// so that each form's sheet has every view. SAWT_FULL=1 photographs all.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { launch } from '../browser/engines/chromium.mjs';
import { FORMS } from '../browser/phone/forms.mjs';
import { VIEWS, applyView, faultsOf } from '../browser/phone/layout.mjs';
import { expectedOf, walkThrough } from '../browser/phone/walk.mjs';
import { isFull } from '../browser/room/sampling.mjs';
import { top } from '../support/packages.mjs';

const FOLDER = join(top, 'build/gallery/phone');
const STATES = ['empty', 'filled', 'sent', 'results', 'page'];

/** @param {any} page @param {string} name @param {{name: string, has_faults: boolean}[]} pictures */
async function writeSheet(page, name, pictures) {
  const html = join(FOLDER, `${name}.html`),
    figureOf = (picture) =>
      `<figure${picture.has_faults ? ' class="fault"' : ''}><img src="pictures/${picture.name}.png" alt=""><figcaption>${picture.name}</figcaption></figure>`;
  writeFileSync(
    html,
    `<!doctype html><meta charset="utf-8"><style>
      body { display: flex; flex-wrap: wrap; gap: 6px; margin: 6px; background: #667; color: #fff; font: 13px sans-serif; }
      figure { margin: 0; } img { display: block; } .fault figcaption { background: #b00; }
    </style>${pictures.map(figureOf).join('')}`,
  );
  await page.viewport(1750, 200);
  await page.open(pathToFileURL(html).href);
  await page.screenshot(join(FOLDER, `${name}.jpg`), { fullPage: true, quality: 85 });
  rmSync(html);
}

/** @param {any} browser @param {string} name of the form @returns {Promise<string[]>} its faults */
async function photograph(browser, name) {
  const context = await browser.context({ still: true }),
    offset = Object.keys(FORMS).indexOf(name),
    pictures = [],
    faults = [];
  await walkThrough(context, name, async (phone, state) => {
    for (const [at, view] of VIEWS.entries()) {
      await applyView(phone, view);
      const found = await faultsOf(phone.page, expectedOf(name, state, view)),
        picture = `${name}-${state}-${view.name}`;
      faults.push(...found.map((fault) => `${picture}: ${fault}`));
      if (!isFull && (at + offset + STATES.indexOf(state)) % 4 !== 0) continue;
      await phone.page.screenshot(join(FOLDER, `pictures/${picture}.png`));
      pictures.push({ name: picture, has_faults: found.length > 0, height: view.height });
    }
    await applyView(phone, VIEWS[3]);
  });
  await writeSheet(
    await context.page(),
    name,
    pictures.sort((a, b) => b.height - a.height),
  );
  await context.close();
  return faults;
}

const filter = new RegExp(process.argv[2] ?? ''),
  queue = Object.keys(FORMS).filter((name) => filter.test(name)),
  browser = await launch(),
  faults = [];
mkdirSync(join(FOLDER, 'pictures'), { recursive: true });
const work = async () => {
  for (let name; (name = queue.shift());)
    faults.push(...(await photograph(browser, name).catch((error) => [`${name}: ${error.message}`])));
};
await Promise.all([work(), work()]);
await browser.close();
writeFileSync(join(FOLDER, 'faults.txt'), faults.map((fault) => `${fault}\n`).join(''));
console.log(`The sheets are in ${FOLDER}. Faults in faults.txt: ${faults.length}`);
process.exitCode = faults.length > 0 ? 1 : 0;
