// The table of printed texts, the commands that save its cells, and the translator's spreadsheet.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { strFromU8, unzipSync } from 'fflate';

import { readTable } from '../../desk/files/read_document.js';
import { writeSpreadsheet } from '../../desk/files/spreadsheets.js';
import { commandsFor, commandsToReuse, problemOf } from '../../desk/translations/edits.js';
import { printedRows, wordingOf } from '../../desk/translations/printed.js';
import { changesIn, headingOf, idOf } from '../../desk/translations/sheet.js';
import './file_reader.js';
import { csvOf } from './spreadsheets.js';

const languages = ['ar', 'en'];
const vote = (id, more) => ({
  ...{ id, kind: 'vote', title: 'سؤال', method: 'plurality', form: { ballot: 'choice' }, status: 'waiting', round: 1 },
  ...{ options: [{ id: 'a', text: 'ري' }], rounds: [{ round: 1, status: 'waiting', ballots: 0 }], ...more },
});
const held = { status: 'closed', rounds: [{ round: 1, status: 'closed', ballots: 3 }] };
const stateOf = (items, workshop) => ({
  workshop: { title: { ar: 'نموذج', en: 'Sample' }, languages, ...workshop },
  items: Object.fromEntries(items.map((item) => [item.id, item])),
  ...{ order: items.map(({ id }) => id), tallies: {}, projects: {} },
});
function saving(state, key, lang, words, written) {
  const rows = printedRows(state, written);
  return commandsFor(state, rows, [{ row: rows.find((row) => row.key === key), lang, words }]);
}

test('a cell updates, confirms or drops an outdated translation without touching the original', () => {
  const state = stateOf([vote('v', { title: { ar: 'جديد' }, outdated: { title: { en: 'Old' } } })]);
  for (const words of ['New', 'Old', '']) {
    const [{ what }] = saving(state, 'v/title', 'en', words);
    assert.deepEqual([what.title, what.outdated], [{ ar: 'جديد', ...(words && { en: words }) }, undefined]);
  }
  assert.equal(problemOf({ row: printedRows(state)[1], lang: 'ar', words: '' }), 'texts_original_needed');
});

const planWritten = (more) => ({ tallies: [], questions: [], ...more });

test('a translation of news goes to the register as well as to the documents', () => {
  const state = { ...stateOf([]), entry: 7 },
    written = planWritten({ news: [{ subject: 'fair', key: '2027-01-01', text: { '': 'بدأ العمل' } }] }),
    row = printedRows(state, written).find(({ news }) => news),
    change = { subject: 'fair', field: 'news_translation', key: '2027-01-01/en', value: 'Work began' };
  assert.deepEqual(saving(state, row.key, 'en', 'Work began', written), [
    { do: 'register', base: 7, set: { changes: [change] } },
    { do: 'agenda', what: { translations: { 'بدأ العمل': { en: 'Work began' } } } },
  ]);
  assert.equal(problemOf({ row, lang: 'en', words: 'a'.repeat(241) }), 'texts_too_long');
});

test('a lead that is translated in one place is not asked for in another', () => {
  const lead = 'الجامعة',
    tables = vote('t', { method: 'sheets', form: { ballot: 'sheets' }, params: { asks: ['what', 'lead'] }, ...held }),
    withProject = (translations, workshop) => ({
      ...stateOf([tables], workshop),
      projects: { 't/1': { 'a-1': { base: 1, written: { lead }, translations } } },
    }),
    known = { [lead]: { en: 'University' } },
    rowsOf = (state) => printedRows(state, planWritten({ plan: [lead, 'الاتحاد'] }));
  const in_project = withProject({ lead: known[lead] });
  assert.deepEqual(commandsToReuse(in_project, rowsOf(in_project)), [{ do: 'agenda', what: { translations: known } }]);
  const in_plan = withProject({}, { translations: known });
  assert.equal(rowsOf(in_plan).find(({ project }) => project).current.en, 'University');
  assert.deepEqual(commandsToReuse(in_plan, rowsOf(in_plan)), []);
});

test('a text of the plan is in the language of its writer, unless it is translated into that', () => {
  const originalOf = (plan_language, translations) =>
    printedRows(
      stateOf([], { languages: ['ar', 'en', 'fr'], translations }),
      planWritten({ plan: ['Un cuir reconnu'], plan_language }),
    ).find(({ label }) => label === 'text_plan').original;
  assert.equal(originalOf('fr'), 'fr');
  assert.equal(originalOf('ar'), 'en');
  assert.equal(originalOf('en', { 'Un cuir reconnu': { en: 'Renowned leather' } }), 'fr');
});

test('a group that people may have chosen is translated without being renamed', () => {
  const state = { ...stateOf([], { groups: [{ id: 'g', name: 'المزارعون' }] }), room: { voters: 3 } };
  assert.deepEqual(saving(state, '/groups/g/name', 'en', 'Growers'), [
    { do: 'agenda', what: { translations: { المزارعون: { en: 'Growers' } } } },
  ]);
});

test('only the original’s cell outdates the other languages', () => {
  assert.deepEqual(saving(stateOf([]), '/title', 'en', 'Example'), [
    { do: 'agenda', what: { title: { ar: 'نموذج', en: 'Example' } } },
  ]);
  assert.deepEqual(saving(stateOf([]), '/title', 'ar', 'مثال')[0].what, {
    title: { ar: 'مثال' },
    outdated: { title: { en: 'Sample' } },
  });
});

test('a vote with ballots is amended, and its other texts are translated for documents', () => {
  const state = stateOf([vote('v', { ...held, note: 'شرح' })]);
  const [{ do: name, option, text }] = saving(state, 'v/options/a/text', 'en', 'Irrigation');
  assert.deepEqual([name, option, text], ['amend', 'a', { ar: 'ري', en: 'Irrigation' }]);
  assert.deepEqual(saving(state, 'v/note', 'en', 'Note'), [
    { do: 'agenda', what: { translations: { شرح: { en: 'Note' } } } },
  ]);
});

test('an idea and the options made from it are one row, and are translated together', () => {
  const state = stateOf([
    vote('ideas', { ...held, method: 'words', options: [], form: { ballot: 'texts' } }),
    vote('carried', { options: [{ id: 'a', text: 'ري', from: { item: 'ideas' } }] }),
    vote('other', { options: [{ id: 'a', text: { ar: 'ري', en: 'Watering' } }] }),
  ]);
  const written = { questions: [], tallies: [{ item: 'ideas', result: { scores: { ري: 2, constructor: 1 } } }] },
    shown = printedRows(state, written).filter((row) => row.can_be_carried && !row.is_copy);
  assert.deepEqual(
    shown.map((row) => `${row.item} ${wordingOf(row)}`),
    ['ideas ري', 'ideas constructor', 'other ري'],
  );
  assert.deepEqual(
    saving(state, shown[0].key, 'en', 'Irrigation', written).map(({ item, what }) => [
      item,
      what.translations ?? what.options[0].text,
    ]),
    [
      ['carried', { ar: 'ري', en: 'Irrigation' }],
      [undefined, { ري: { en: 'Irrigation' } }],
    ],
  );
});

const sheetOf = (rows) => [
  ['Text', ...languages.map(headingOf), 'ID'],
  ...rows.map((row) => [row.label, ...languages.map((lang) => row.current[lang] ?? ''), idOf(row, languages)]),
];
const summary = (sheet, state) =>
  changesIn([sheet], printedRows(state), languages)
    .changes.map(({ row, lang, words, doubt, problem }) =>
      [row.key, lang, words, doubt, problem].filter(Boolean).join(' '),
    )
    .sort();

test('texts stay text in the spreadsheet, and an untouched one changes nothing', async () => {
  const texts = ['=1+1', '+962 6', '@x', '007', '1/2', '<b>&', 'سطر\nثان', '_x000D_', 'TRUE'],
    state = stateOf([vote('v', { options: texts.map((text, at) => ({ id: `o${at}`, text })) })]),
    sheet = sheetOf(printedRows(state));
  const file = await writeSpreadsheet(
      sheet.map((row) => row.map((text) => ({ text }))),
      { name: 'T', widths: [], is_rtl: false },
    ),
    cells = strFromU8(unzipSync(new Uint8Array(await file.arrayBuffer()))['xl/worksheets/sheet1.xml']);
  assert.doesNotMatch(cells, /<f>|<c (?![^>]*t="s")[^>/]*>/);
  const [{ rows }] = (await readTable(file, { keeps_lines: true })).sheets;
  assert.deepEqual(
    rows.slice(3).map(([, ar, en]) => ar || en),
    texts,
  );
  assert.deepEqual(summary(rows, state), []);
});

test('a returned file may be sorted, rearranged or saved as CSV', async () => {
  const state = stateOf([vote('v')]),
    [head, ...body] = sheetOf(printedRows(state)).map((row, at) => (at > 1 ? row.with(2, `Text; "${at}"`) : row));
  const moved = [['Sample title'], [], ...[head, ...body.reverse()].map((row) => ['', ...[...row].reverse()])],
    csv = await readTable(new File([`\ufeff${csvOf([head, ...body], ';')}`], 'a.csv'), { keeps_lines: true });
  for (const sheet of [moved, csv.sheets[0].rows])
    assert.deepEqual(summary(sheet, state), ['v/options/a/text en Text; "3"', 'v/title en Text; "2"']);
  assert.equal(changesIn([[['Name'], ['x']]], printedRows(state), languages), null);
});

test('rows that changed meanwhile, changed originals, errors and unknown rows are pointed out', () => {
  const options = ['a', 'b', 'c', 'd'].map((id) => ({ id, text: `خيار ${id}` })),
    sheet = sheetOf(printedRows(stateOf([vote('v', { options })])));
  sheet[1][2] = '';
  sheet[2][1] = 'سؤال آخر';
  for (const [at, words] of ['A', 'B', '#NAME?', 'D'].entries()) sheet[3 + at][2] = words;
  const now = stateOf([
    vote('v', { options: [{ id: 'a', text: 'غيره' }, { id: 'b', text: { ar: 'خيار b', en: 'Mine' } }, options[2]] }),
  ]);
  assert.deepEqual(summary(sheet, now), [
    '/title en removed',
    'v/options/a/text en A original_meanwhile',
    'v/options/b/text en B meanwhile',
    'v/options/c/text en #NAME? texts_cell_error',
    'v/title ar سؤال آخر original',
  ]);
  assert.deepEqual(changesIn([sheet], printedRows(now), languages).unknown, [{ row: 7, text: 'D' }]);
});

test('a translator’s sheet comes back in languages whose tags have several parts', () => {
  const all = ['ar', 'zh-Hans', 'es-419'],
    rows = printedRows(stateOf([], { title: { ar: 'نموذج', 'es-419': 'Ejemplo' }, languages: all }));
  const sheet = [
    [...all.map(headingOf), 'ID'],
    ['نموذج', '示例', 'Ejemplo', idOf(rows[0], all)],
  ];
  assert.deepEqual(
    changesIn([sheet], rows, all).changes.map(({ lang, words, doubt }) => [lang, words, doubt]),
    [['zh-Hans', '示例', undefined]],
  );
});
