// A contact sheet: the pictures of one layout side by side, each with its name and its first fault.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const WIDTH = 2000;

const escaped = (text) => text.replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`);

/** @param {{name: string, faults: string[]}} picture */
const figureOf = ({ name, faults }) =>
  `<figure><img src="pictures/${name}.jpg" alt="Not taken"><figcaption>${name}` +
  (faults.length > 0 ? `<b>${faults.length} × ${escaped(faults[0])}</b>` : '') +
  '</figcaption></figure>';

/**
 * Writes NAME.jpg.
 * @param {any} page @param {string} folder which holds `pictures` @param {string} name
 * @param {{name: string, faults: string[]}[]} pictures
 */
export async function writeSheet(page, folder, name, pictures) {
  const columns = pictures.length > 12 ? 4 : pictures.length > 4 ? 3 : 2;
  const html = join(folder, `${name}.html`);
  writeFileSync(
    html,
    `<!doctype html><meta charset="utf-8"><style>
      body { display: grid; grid-template-columns: repeat(${columns}, minmax(0, 1fr)); gap: 10px; margin: 10px; background: #667; }
      figure { margin: 0; font: 16px sans-serif; color: #fff; }
      img { display: block; width: 100%; aspect-ratio: 3 / 2; object-fit: contain; object-position: bottom; }
      b { display: block; overflow: hidden; white-space: nowrap; font-size: 13px; background: #b00; }
    </style>${pictures.map(figureOf).join('')}`,
  );
  await page.viewport(WIDTH, 200);
  await page.open(pathToFileURL(html).href);
  await page.screenshot(join(folder, `${name}.jpg`), { fullPage: true, quality: 90 });
  rmSync(html);
}
