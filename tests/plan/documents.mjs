// The exports as the text that people read in them.

import { paragraphsOf, slidesOf, unzipped } from './word_file.mjs';

/** @typedef {import('./strategy_day.mjs').StrategyDay} StrategyDay */

/** Without markup and marks of direction. @param {unknown} html */
export const textOf = (html) =>
  String(html)
    .replace(/<style>.*<\/style>/su, '')
    .replace(/<\/(p|li|td|th|h\d)>|<br>/gu, '\n')
    .replace(/<[^>]*>|\p{Cf}/gu, '');

/** @param {StrategyDay} day @param {string} [lang] @param {'strategy' | 'minutes'} [name] */
export const wordOf = async (day, lang = 'en', name = 'strategy') =>
  paragraphsOf(String(unzipped(await day.file(`${name}.docx?lang=${lang}`)).get('word/document.xml'))).map((one) => ({
    ...one,
    text: one.text.replace(/\p{Cf}/gu, ''),
  }));

/** @param {StrategyDay} day */
export const slideTextsOf = async (day) => slidesOf(unzipped(await day.file('slides.pptx?lang=en')));

/** The front page of the report, and the events under all votes. @param {StrategyDay} day @param {string} [lang] */
export async function frontOf(day, lang = 'en') {
  const report = String(await day.file(`report.html?lang=${lang}`)),
    [html] = report.split('</header>');
  const events = [...report.matchAll(/<li data-event="([^"]+)">.*?<\/small> (.*?)<\/li>/gu)].map(([, kind, text]) => ({
    kind,
    text: textOf(text),
  }));
  return { html, events };
}
