// The translation table and the check before the day. Each function takes a `Desk` from people.mjs.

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
