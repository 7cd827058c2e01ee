import { readFile } from 'node:fs/promises';

import { paragraphsOf, unzipped } from '../../plan/word_file.mjs';
import { Records } from './people.mjs';

/** The text of the Word file, downloaded with the button on the results page. */
export async function wordFile(context, running, lang) {
  const records = await Records.open(context, running);
  await records.setsLanguage(lang);
  const [download] = await Promise.all([
    records.page.raw.waitForEvent('download'),
    records.click('[data-act="download-plan"]'),
  ]);
  const xml = unzipped(await readFile(await download.path())).get('word/document.xml');
  await records.page.close();
  return paragraphsOf(String(xml))
    .map(({ text }) => text)
    .join('\n');
}
