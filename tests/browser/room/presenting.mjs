// What a facilitator does with decks and images, and how tests look at the result.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { until } from '../../support/until.mjs';
import { choosesInAddMenu } from './editor.mjs';

export const emptyAgenda = (items = []) => ({ sawt: 1, title: 'ورشة (عيّنة)', languages: ['ar', 'en'], items });

/** The agenda as the server has it. */
export const savedAgenda = async (running) =>
  JSON.parse(await running.get(`/api/workshops/${running.code}/agenda.json?as=repeat`, running.keys.facilitator));

/** Writes a file that is deleted with the server's folder. @returns {string} its path */
export function fileFor(running, name, content) {
  const path = join(running.folder, name);
  writeFileSync(path, content);
  return path;
}

/** Chooses a file in the open import dialog, and waits for its thumbnails or its error. */
export async function choosesPdf(desk, path) {
  await desk.page.upload('[data-field="deck-file"]', [path]);
  await waitsForImport(desk, path.split('/').pop());
}

/** @returns {Promise<void>} once the dialog has nothing more to do for the file of this name */
export const waitsForImport = (desk, name) =>
  until(
    `${name} has been read`,
    () =>
      desk.page.eval(
        (wanted) => document.querySelector('[data-phase="idle"] .deck-file-name')?.textContent === wanted,
        name,
      ),
    { timeoutMs: 120_000 },
  );

export const importProblem = (desk) =>
  desk.page.eval(() => document.querySelector('.deck-progress .wrong').textContent);

export async function savesDialog(desk, act = 'save') {
  await desk.click(`dialog[open] [data-act="${act}"]`);
  await desk.sees('the dialog has closed', () => !document.querySelector('dialog[open]'));
}

export async function importsPdf(desk, path) {
  await choosesInAddMenu(desk, 'import-deck');
  await choosesPdf(desk, path);
  await savesDialog(desk, 'deck-save');
}

export async function selectsPage(desk, id) {
  await desk.click(`[data-act="select-page"][data-page="${id}"]`);
  await desk.sees(
    `${id} is in the middle`,
    (wanted) => !!document.querySelector(`[data-item-now="${wanted}"], [data-editing="${wanted}"]`),
    id,
  );
}

/** Uploads a file in an image field, and waits until the field shows it. @param {string} scope contains the field */
export async function choosesImage(desk, scope, path) {
  await desk.page.upload(`${scope} [data-field="image"]`, [path]);
  await desk.sees('the image is shown', (where) => document.querySelector(`${where} img`)?.naturalWidth > 0, scope);
}

/**
 * An image file drawn by the browser: transparent, with a disc on its left half.
 * @param {{width: number, height: number, colour: string, type?: string}} image @returns {Promise<Buffer>}
 */
export async function drawnImage(page, image) {
  const url = await page.eval(({ width, height, colour, type }) => {
    const canvas = Object.assign(document.createElement('canvas'), { width, height });
    const context = canvas.getContext('2d');
    context.fillStyle = colour;
    context.arc(width / 4, height / 2, Math.min(width / 4, height / 2), 0, 2 * Math.PI);
    context.fill();
    return canvas.toDataURL(type);
  }, image);
  return Buffer.from(url.split(',')[1], 'base64');
}

/**
 * An image's size, its mean brightness, and its colours at some points.
 * @param {string} url @param {[number, number][]} [points] as fractions of width and height
 * @returns {Promise<{width: number, height: number, mean: number, colours: number[][]}>}
 */
export const pixelsOf = (page, url, points = []) =>
  page.eval(
    async (src, wanted) => {
      const image = Object.assign(new Image(), { src });
      await image.decode();
      const { width, height } = image;
      const canvas = Object.assign(document.createElement('canvas'), { width, height });
      const context = canvas.getContext('2d', { willReadFrequently: true });
      let data = [];
      // On a busy machine, WebKit sometimes draws nothing right after decode().
      for (let tries = 0; !data.some((byte) => byte !== 0); tries++) {
        if (tries === 100) throw new Error('the image draws nothing');
        if (tries > 0) await new Promise((done) => setTimeout(done, 100));
        context.drawImage(image, 0, 0);
        ({ data } = context.getImageData(0, 0, width, height));
      }
      let sum = 0;
      for (let at = 1; at < data.length; at += 4) sum += data[at];
      const colours = wanted.map(([x, y]) => [...context.getImageData(x * width, y * height, 1, 1).data.slice(0, 3)]);
      return { width, height, mean: sum / (width * height), colours };
    },
    url,
    points,
  );

export const imagePath = (running, hash) => `/api/workshops/${running.code}/images/${hash}`;

/** @param {import('./phone.mjs').Phone} phone */
export async function writesInCategory(phone, category, text) {
  await phone.page.type(`main [data-category="${category}"] :is(input, textarea)`, text);
  await phone.send();
}
