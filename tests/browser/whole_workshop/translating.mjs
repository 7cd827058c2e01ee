// A translator fills the spreadsheet, after which the Word file has nothing left in Arabic.

import { wordsOf } from '../../../web/words/books.js';
import { paragraphsOf, unzipped } from '../../plan/word_file.mjs';
import { downloadsSheet, opensInPrepare, returnsSheet, savesSheet } from '../room/before_the_day.mjs';
import { bytes } from '../room/taken_home.mjs';
import { nameOf } from './texts.mjs';

const ARABIC = /(?=\p{L})\p{Script=Arabic}/u;

/** @param {import('./workshop.mjs').Workshop} workshop */
export async function translateEverything(workshop) {
  const { desk, screens, faults, running, model } = workshop,
    lang = (await workshop.state()).languages.find((one) => one !== 'ar' && one !== workshop.scenario.local);
  if (!lang || model.projects.length === 0) return;
  await opensInPrepare(desk, 'translations');
  const rows = await downloadsSheet(desk),
    column = rows[0].findIndex((heading) => heading.endsWith(`(${lang})`));
  await returnsSheet(
    desk,
    rows.map((row, at) => (at === 0 || row[column] ? row : row.with(column, `Translation ${at}`))),
  );
  await screens.lookAt('console', desk.page, 'returned translations');
  await savesSheet(desk);

  const { report_untranslated } = wordsOf('report')[lang];
  const word = String(unzipped((await bytes(running, `strategy.docx?lang=${lang}`)).body).get('word/document.xml')),
    names = Array.from({ length: workshop.scenario.participants + 3 }, (_, at) => nameOf(at)),
    texts = paragraphsOf(word).map(({ text }) => names.reduce((rest, name) => rest.replaceAll(name, ''), text));
  // People's names are not translated.
  const left = texts.filter((text) => text.includes(report_untranslated) || ARABIC.test(text));
  for (const text of left) faults.add('completeness', `the translated Word file has "${text}"`);
}
