// Texts that a table may write and that are made to do harm: in no file is one of them markup or a formula, and none turns the direction
// of what follows.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { readCsv } from '../browser/room/recount.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { need } from '../support/packages.mjs';
import { hostile, StrategyDay } from './strategy_day.mjs';
import { chartsOf, slidesOf, unzipped } from './word_file.mjs';

const TURNS = /[\u202A-\u202E]/u;
const escaped = (text) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
const asXml = (text) => escaped(text).replaceAll('"', '&quot;');

test('hostile texts stay texts on the page, in the report, the Word file, the slides, the sheets and the CSV', async (t) => {
  const day = await StrategyDay.open(t);
  await day.whole();

  const page = await day.running.get(`/plan/${day.running.code}?lang=ar`),
    report = (await day.file('report.html?lang=ar')).toString();
  for (const html of [page, report]) {
    assert.doesNotMatch(html, /<img/);
    assert.ok(html.includes(asXml(hostile.markup)));
    for (const text of [hostile.formula, hostile.emoji, hostile.long]) assert.ok(html.includes(text), text);
  }
  assert.doesNotMatch(page, TURNS);

  // These two files embed names in their own direction, and end each embedding within its paragraph.
  const word = unzipped(await day.file('strategy.docx?lang=ar')),
    slides = unzipped(await day.file('slides.pptx?lang=ar'));
  const parts = [...word, ...slides].flatMap(([name, content]) =>
    name.endsWith('.xlsx') ? [...unzipped(content)] : [[name, content]],
  );
  for (const [name, content] of parts) {
    assert.doesNotMatch(String(content), /<img|<f[ >]|[\u202D\u202E]/u, name);
    for (const text of String(content).split(/<\/(?:w:p|a:p|c:v|is)>/))
      assert.equal(text.split(/[\u202A\u202B]/u).length, text.split('\u202C').length, `${name}: ${text.slice(-200)}`);
  }
  assert.ok(slidesOf(slides).some(({ texts }) => texts.some((text) => text.startsWith(hostile.markup))));
  const charts = [...chartsOf(slides, 'ppt'), ...chartsOf(word, 'word')];
  assert.ok(charts.some(({ stored }) => stored.some(([label]) => label.includes(hostile.markup))));
  assert.ok(word.get('word/document.xml').toString().includes(asXml(hostile.markup)));

  const sheets = unzipped(await day.file('log.xlsx?lang=ar'));
  const texts = [...sheets]
    .filter(([name]) => /sheet|sharedStrings/i.test(name))
    .map(([, content]) => content.toString());
  assert.ok(texts.some((xml) => xml.includes('&lt;img src=x')));
  for (const xml of texts) assert.doesNotMatch(xml, /<f[ >]|<img/);

  const rows = readCsv((await day.file('log.csv')).toString());
  assert.ok(rows.some((row) => row.some((cell) => cell.includes(hostile.markup.slice(0, 14)))));
  for (const row of rows) for (const cell of row) assert.doesNotMatch(cell, /^[=+@\t]/);
});

test('a text with a separator in it stays one cell of the CSV, whichever separator is used', async (t) => {
  const delimiters = { comma: ',', semicolon: ';', tab: '\t' },
    items = Object.entries(delimiters).map(([id, sign]) => poll(id, { title: `one${sign}two` })),
    day = await StrategyDay.open(t, agendaOf(items), [null]);
  for (const { id } of items) await day.holds(id, [{ choice: 'a' }]);
  for (const [name, delimiter] of Object.entries(delimiters)) {
    const text = String(await day.file(`log.csv?delimiter=${name}`)),
      { data } = need('papaparse').parse(text, { delimiter, header: true, skipEmptyLines: true });
    assert.deepEqual(
      data.filter(({ event }) => event === 'ballot').map(({ title, state }) => [title, state]),
      items.map(({ title }) => [title, 'counted']),
      name,
    );
  }
});
