// The translation table and the check before the day. Each function takes a `Desk` from people.mjs.

import { readFile } from 'node:fs/promises';

import { readTableFile } from '../../../web/desk/roster/table_file.js';
import { xlsxOf } from '../../../web/test/unit/spreadsheets.js';
import { entersMode } from './editor.mjs';

/** @param {string} item '' for the workshop's own texts */
export const cellOf = (item, path, lang) => `[data-texts="${item}"] [data-path="${path}"] [data-lang="${lang}"]`;

export async function opensInPrepare(desk, act, dialog = act) {
  await entersMode(desk, 'prepare');
  await desk.click(`[data-act="${act}"]`);
  await desk.sees(
    `the ${dialog} dialog is open`,
    (name) => !!document.querySelector(`[data-dialog="${name}"][open]`),
    dialog,
  );
}

/** Replaces a cell's text and leaves it, which saves it. */
export async function fillsCell(desk, cell, text) {
  await desk.page.raw.fill(`${cell} textarea`, text);
  await desk.page.raw.keyboard.press('Tab');
}

/** @param {string[]} kinds */
export const seesFindings = (desk, kinds) =>
  desk.sees(
    `the check finds ${kinds}`,
    (wanted) =>
      [...document.querySelectorAll('[data-finding]')].map(({ dataset }) => dataset.finding).join() === wanted,
    kinds.join(),
  );

/** From the open check. */
export async function makesCleanStart(desk) {
  await desk.click('[data-finding="tested"] [data-act="clean-start"]');
  await desk.click('[data-act="clean-start-sure"]');
  await desk.sees('the test is cleared', () => !document.querySelector('dialog[open]'));
}

/** From the open translation table. @returns {Promise<string[][]>} the rows of the translator's spreadsheet */
export async function downloadsSheet(desk) {
  const [download] = await Promise.all([
    desk.page.raw.waitForEvent('download'),
    desk.click('[data-act="save-translations"]'),
  ]);
  return (await readTableFile(await readFile(await download.path()), { keeps_lines: true })).sheets[0].rows;
}

/** From the open translation table, as far as the preview. @param {string[][]} rows */
export async function returnsSheet(desk, rows) {
  const file = {
    name: 'translated.xlsx',
    mimeType: 'application/octet-stream',
    buffer: Buffer.from(xlsxOf({ Texts: rows })),
  };
  await desk.page.raw.setInputFiles('[data-field="translations-file"]', file);
  await desk.sees('the changes are listed', () => !!document.querySelector('[data-dialog="returned-sheet"][open]'));
}

/** From that preview. */
export async function savesSheet(desk) {
  await desk.click('[data-act="returned-sheet-sure"]');
  await desk.sees('the changes are saved', () => !document.querySelector('[data-dialog="returned-sheet"]'));
}
