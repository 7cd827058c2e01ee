// The projects page.

import { readFile } from 'node:fs/promises';

import { unzipped } from '../../plan/word_file.mjs';

/** @returns {Promise<string>} all the XML of the Excel file */
export async function downloadedWorkbook(desk) {
  const [download] = await Promise.all([
    desk.page.raw.waitForEvent('download'),
    desk.click('[data-act="download-projects"]'),
  ]);
  return [...unzipped(await readFile(await download.path())).values()].join('');
}

export async function closesProgress(desk) {
  await desk.click('[data-dialog="progress"] [data-act="close-dialog"]');
  await desk.sees('the form has closed', () => !document.querySelector('[data-form]'));
}

export async function backToConsole(desk) {
  await desk.click('[data-act="back-to-console"]');
  await desk.sees('the console is back', () => document.body.dataset.view === 'cockpit');
}
