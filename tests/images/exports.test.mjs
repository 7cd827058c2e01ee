// Pictures, branding, audience questions, categories and voting cards in every export.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { readDropped } from '../../web/check/dropped_file.js';
import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';
import { paragraphsOf, unzipped } from '../plan/word_file.mjs';
import { call, create } from '../support/http.mjs';
import { slidesText } from '../documents/office_text.mjs';
import { need } from '../support/packages.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { hashOf } from './jpeg.mjs';
import { logos, markup, pages, pictures, presentedDay, secrets } from './presented_day.mjs';

const { default: readSheets } = need('read-excel-file/node');

const entities = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" };
const textOf = (html) => html.replace(/<[^>]*>/g, '').replace(/&(amp|lt|gt|quot|#39);/g, (_, name) => entities[name]);
const all = (html, pattern) => [...html.matchAll(pattern)].map((found) => found.slice(1).map(textOf));

let day, report;
const cleanups = [];
before(async () => {
  day = await presentedDay({ after: (cleanup) => cleanups.push(cleanup) });
  report = String(await day.file('report.html'));
});
after(() => Promise.all(cleanups.map((cleanup) => cleanup())));

test('the report embeds logos and option pictures with their alternative text, and no slide', () => {
  assert.deepEqual(
    all(report, /<img [^>]*?alt="([^"]*)"[^>]*?src="data:image\/jpeg;base64,([^"]*)">/g),
    [...logos, ...pictures].map(({ file, image }) => [image.alt.en, file.toString('base64')]),
  );
  const steps = all(report.split('steps-done')[1], /<tr>(.*?)<\/tr>/g).filter(([row]) => /analysis|page-/.test(row));
  assert.deepEqual(
    steps.map(([row]) => row.match(/Item \w+ · \d+ slides/)?.[0]),
    ['Item added · 19 slides', 'Item deleted · 2 slides'],
  );
});

test('the Word file and the plan page have the logos, and all share one readable accent', async () => {
  const accent = report.match(/.*--act:#(\w{6})/s)[1],
    parts = unzipped(await day.file('strategy.docx')),
    answer = await fetch(`http://${day.workshop.listen}/plan/${day.workshop.code}?lang=en`),
    page = await answer.text();
  assert.match(accent, /^[89a-c]\w[4-6]\w00$/, 'a darker orange');
  assert.ok(page.includes(`--act:#${accent}`) && parts.get('word/styles.xml').includes(accent));
  assert.deepEqual(
    all(String(parts.get('word/header1.xml')), /<wp:docPr [^>]*descr="([^"]*)"/g).flat(),
    logos.map(({ image }) => image.alt.en),
  );
  assert.match(answer.headers.get('content-security-policy'), /img-src data: 'self'/);
  const sources = all(page, /<img [^>]*src="([^"]*)"/g).flat();
  for (const [i, { file }] of logos.entries()) {
    assert.deepEqual(parts.get(`word/media/logo${i + 1}.jpg`), file);
    assert.deepEqual(Buffer.from(await (await fetch(new URL(sources[i], answer.url))).arrayBuffer()), file);
  }
});

test('the slides say that they leave out the options’ pictures', async () => {
  assert.match(slidesText(await day.file('slides.pptx?lang=en')), /Not shown in these slides\n[^]* · Images/);
});

test('without the files, the alternative text stands in', async (t) => {
  const { file } = await presentedDay(t, false),
    html = String(await file('report.html')),
    parts = unzipped(await file('strategy.docx'));
  assert.doesNotMatch(html, /<img/);
  for (const { image } of [...logos, ...pictures]) assert.ok(textOf(html).includes(image.alt.en));
  assert.ok(textOf(String(parts.get('word/header1.xml'))).includes(logos[0].image.alt.en));
  const names = [...parts.keys(), ...unzipped(await file('hand-over.zip')).keys()];
  assert.ok(!names.some((name) => name.endsWith('.jpg')));
});

test('the ZIP has every image that the log refers to, and can be verified and recounted', async () => {
  const zip = await day.file('hand-over.zip'),
    images = [...unzipped(zip)].filter(([name]) => name.endsWith('.jpg')),
    path = join(scratchFolder().path, 'all.zip');
  assert.deepEqual(
    new Map(images),
    new Map(
      [...logos, ...pictures, ...pages].map(({ file }) => [
        `sawt-${day.workshop.code}/images/${hashOf(file)}.jpg`,
        file,
      ]),
    ),
  );
  writeFileSync(path, zip);
  const verified = await runAsync(['verify', path, '--key', day.workshop.log_key]);
  assert.equal(verified.code, 0, verified.stderr);

  const book = replay(await (await readDropped(new File([zip], 'all.zip'))).log.text()),
    results = JSON.parse(await day.file('results'));
  assert.deepEqual([book.newer, book.faults, book.refusals, book.participants], [0, [], [], 7]);
  assert.deepEqual(
    compareRounds(book, results).flatMap(({ differences }) => differences),
    [],
  );
  assert.equal(book.items.get('budget').rounds[0].eligible, 8);
  assert.equal(results.items.find(({ id }) => id === 'budget').rounds[0].result.turnout.quorum_met, true);
});

test('approved and answered questions are in the report and the workbook, as text and with their votes', async () => {
  const asked = 'متى يبدأ تمويل المختبر المشترك، ومن سيديره؟',
    sheets = await readSheets(await day.file('log.xlsx'));
  assert.deepEqual(all(report, /<tr data-question="(\w+)"><th[^>]*>(.*?)<\/th><td[^>]*>(\d+)/g), [
    ['answered', asked, '4'],
    ['approved', markup, '1'],
  ]);
  assert.match(report, /hidden or not approved: 2/);
  assert.deepEqual(sheets.find(({ sheet }) => sheet === 'Audience questions').data.slice(1), [
    [1, asked, 4, '✓'],
    [2, markup, 1, null],
  ]);
});

test('speaker notes and pending or hidden text are in no export but the log, and markup is in none as markup', async () => {
  const files = new Map();
  const collect = (name, bytes) => {
    if (/\.(zip|xlsx|docx|pptx)$/.test(name))
      for (const [inner, part] of unzipped(bytes)) collect(`${name}/${inner}`, part);
    else files.set(name, String(bytes));
  };
  for (const name of ['hand-over.zip', 'log.csv', 'log.xlsx', 'report.html', 'strategy.docx', 'agenda.json', 'results'])
    collect(name, await day.file(name));
  collect('plan.html', await (await fetch(`http://${day.workshop.listen}/plan/${day.workshop.code}`)).text());
  const holding = (text) =>
    [...files].filter(([, content]) => content.includes(text)).map(([name]) => name.split('/').pop());
  assert.deepEqual(holding(secrets[0]), ['log.jsonl', 'agenda.json']);
  for (const text of secrets.slice(1)) assert.deepEqual(holding(text), ['log.jsonl'], text);
  assert.deepEqual(new Set(holding('<img src=x')), new Set(['log.csv', 'log.jsonl', 'results']));
  assert.deepEqual(holding('<f>'), [], 'no cell is a formula');
  assert.match(files.get('log.csv'), /No testing lab \[threats\] \| =1\+1/);
  assert.doesNotMatch(files.get('log.csv'), /(^|[,;"])=1\+1/m);
});

test('ideas stand in their categories after merging and moving, and options name the category they came from', async () => {
  const board = {
    strengths: ['حرفيون مهرة 2'],
    weaknesses: ['No laboratory = No testing lab 2', `${markup} 1`],
    opportunities: ['أسواق التصدير 1'],
    threats: ['Cheap imports 2'],
  };
  const fields = [...report.matchAll(/<td data-category="(\w+)">(.*?)<\/td>/g)];
  assert.deepEqual(Object.fromEntries(fields.map(([, id, html]) => [id, all(html, /<li>(.*?)<\/li>/g).flat()])), board);
  assert.match(all(report, /data-from="p1">(.*?)<\/p>/g)[0][0], /: Cheap imports \(Threats\)$/);

  const cards = paragraphsOf(String(unzipped(await day.file('strategy.docx')).get('word/document.xml'))).filter(
    ({ under, style }) => under === 'Strengths, weaknesses, opportunities and threats' && style === 'ListBullet',
  );
  assert.deepEqual(
    cards.map(({ row, cell, text }) => [
      row - 1 + cell,
      text.replace(/[\u200e\u202b\u202c]/g, '').replace(/\((\d)\)$/, '$1'),
    ]),
    // The strategy names merged ideas by their first wording.
    Object.values(board).flatMap((texts, field) => texts.map((text) => [field, text.replace(' = No testing lab', '')])),
  );
});

test('the report counts the voting cards, and a named vote names cards', async () => {
  assert.deepEqual(all(report, /data-cards="\w+">(.*?)<\/span>/g).flat(), [
    'issued 10',
    'claimed 7',
    'reissued 1',
    'revoked 2',
  ]);
  assert.equal(all(report, /<p class="by-name">(.*?)<\/p>/g)[0][0], 'No (1): Card 7');
  assert.match(String(await day.file('report.html?lang=ar')), /البطاقة 7/);
  assert.match(String(await day.file('log.csv')), /,Card 7,.*,No,/);
});

test('an agenda file without branding or admission resets both', async () => {
  const copy = await create(day.server.ready, { copy: day.workshop.code }),
    current = async () => (await call(copy, 'agenda.json')).json(),
    { branding, settings, ...plain } = await current();
  assert.deepEqual([branding.accent, settings.admission], ['#ff8800', 'cards']);
  assert.equal((await call(copy, 'agenda.json', plain)).status, 200);
  const replaced = await current();
  assert.deepEqual([replaced.branding, replaced.settings?.admission], [undefined, undefined]);
});
