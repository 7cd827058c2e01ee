import assert from 'node:assert/strict';
import { test } from 'node:test';

import { strToU8, zipSync } from 'fflate';

import { findHeader } from '../../desk/roster/columns.js';
import { assignCards, peopleIn } from '../../desk/roster/people.js';
import { readTableFile, readText } from '../../desk/roster/table_file.js';
import { csvOf, encoded, xlsxOf } from './spreadsheets.js';

const groups = [
  { id: 'tanneries', name: { ar: 'المدابغ', en: 'Tanneries' } },
  { id: 'zone', name: { ar: 'المنطقة 2', en: 'Zone 2' } },
];
const header = ['الاسم', 'المؤسسة', 'الفئة'];
const members = [
  ['عضو أول', 'مدبغة "الأمل", فرع 1', 'المدابغ'],
  ['عضو ثان', '', 'المنطقة 2'],
  ['=1+1 <b>', 'Sample; Co', ''],
];
const expected = [
  { name: 'عضو أول', org: 'مدبغة "الأمل", فرع 1', group: 'tanneries', flags: [] },
  { name: 'عضو ثان', org: '', group: 'zone', flags: [] },
  { name: '=1+1 <b>', org: 'Sample; Co', group: '', flags: [] },
];
const clean = [header, ...members];
const utf16 = (text) => new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le'));

function peopleOf({ sheets: [{ rows }] }, known = {}, chosen = new Map()) {
  const { row, columns } = findHeader(rows);
  return peopleIn(rows, { header: row, columns, groups: chosen }, { groups, cards: [], rows: [], ...known });
}
const flagsOf = (text, known) => peopleOf(readText(text), known).map(({ flags }) => flags.join());

const layouts = {
  'a clean list': clean,
  'a title and empty rows': [
    ['قائمة الأعضاء, 2027'],
    [],
    ['', '', ''],
    header,
    [],
    members[0],
    ['', '', ''],
    ...members.slice(1),
  ],
  'an empty first column, and other columns': clean.map((row, at) => [
    '',
    at ? String(at) : 'م',
    ...row,
    at ? '059' : 'الهاتف',
  ]),
  'other letter case and spaces': [
    [' NAME: ', 'Company*', 'group'],
    ...members.map(([name, org, group]) => [` ${name}\u00a0`, org, group.replace('المدابغ', 'TANNERIES')]),
  ],
  'bilingual headings in another order': [
    ['الفئة / Group', 'الإسم (Name)', 'Organisation - المؤسسة'],
    ...members.map(([name, org, group]) => [group, name, org]),
  ],
};
const formats = {
  XLSX: (rows) => xlsxOf({ Members: rows }),
  CSV: (rows) => strToU8(csvOf(rows)),
  'CSV with a byte-order mark and semicolons': (rows) => strToU8(`\ufeff${csvOf(rows, ';', '\n')}`),
  'CSV with a sep line': (rows) => strToU8(`sep=;\r\n${csvOf(rows, ';')}`),
  'Windows-1256 CSV': (rows) => encoded(csvOf(rows, ';'), 'windows-1256'),
  'UTF-16 with tabs': (rows) => utf16(csvOf(rows, '\t')),
  'CSV with Arabic-Indic digits in its groups': (rows) =>
    strToU8(csvOf(rows, ',', '\r').replace('المنطقة 2', 'المنطقة ٢')),
};
for (const [layout, rows] of Object.entries(layouts))
  test(`${layout}: every format gives the same people`, async () => {
    for (const [format, save] of Object.entries(formats)) {
      const people = peopleOf(await readTableFile(save(rows)));
      assert.deepEqual(
        people.map(({ name, org, group, flags }) => ({ name, org, group, flags })),
        expected,
        format,
      );
    }
  });

test('row numbers are those of the file', async () => {
  for (const save of [formats.XLSX, formats.CSV])
    assert.deepEqual(
      peopleOf(await readTableFile(save(layouts['a title and empty rows']))).map(({ row }) => row),
      [6, 8, 9],
    );
});

test('Western accents are recognised, and given and family names are joined', async () => {
  const table = await readTableFile(encoded('Nom;Prénom;Société\nMuñoz;Membre;Compañía\n', 'windows-1252'));
  assert.equal(table.encoding, 'windows-1252');
  assert.deepEqual(
    peopleOf(table).map(({ name, org }) => [name, org]),
    [['Membre Muñoz', 'Compañía']],
  );
});

test('a single column keeps the commas in its names', () => {
  assert.deepEqual(
    peopleOf(readText('Name\nOne, Member\nTwo, Member')).map(({ name }) => name),
    ['One, Member', 'Two, Member'],
  );
});

test('an ambiguous table leaves the choice open', () => {
  assert.equal(findHeader(readText('Member one;Firm\nMember two;Firm').sheets[0].rows), null);
  assert.deepEqual(readText('Member one;Firm\nMember two;Firm').sheets[0].rows[0], ['Member one', 'Firm']);
  assert.equal(findHeader(readText('One;Chair\nTwo;Member').sheets[0].rows), null);
  assert.deepEqual(findHeader([['الاسم', 'Name', 'Group']]), {
    row: 0,
    matches: 2,
    columns: { group: 2 },
    ambiguous: ['name'],
  });
});

test('every doubtful row is returned with its flag', () => {
  const text = csvOf([
    ['Name', 'Company', 'Group'],
    ['أحمد', 'A', ''],
    ['احمد', 'a', ''],
    ['أحمد', 'B', ''],
    ['', 'C', ''],
    ['', '', 'Tanneries'],
    ['NAME', 'Company', 'Group'],
    ['???? ???', 'D', ''],
    ['x'.repeat(321), '', ''],
    ['One', 'E', 'Weavers'],
    ['Two', 'F', '', 'spilled'],
    ['Listed', 'G', ''],
    ['Total: 11', '', ''],
    ['---', '', ''],
  ]);
  const known = { rows: [{ card: 1, name: 'listed', org: 'g' }] };
  assert.deepEqual(flagsOf(text, known), [
    '',
    'duplicate',
    '',
    'org_only',
    'blank',
    'header',
    'garbled',
    'long',
    'group',
    'extra',
    'listed',
    'total',
    'blank',
  ]);
  assert.equal(peopleOf(readText(text), known, new Map([['weavers', 'zone']]))[8].group, 'zone');
});

const cards = [
  { card: 1, state: 'unclaimed', group: 'tanneries' },
  { card: 2, state: 'claimed', claimed_at: 1 },
  { card: 3, state: 'revoked' },
  { card: 4, state: 'unclaimed' },
  { card: 5, state: 'unclaimed' },
];

test('a card number may be in Arabic-Indic digits, and must be of a free card', () => {
  const text = 'Name,Voting card,Group\nA,٢,\nB,2,\nC,3,\nD,9,\nE,x,\nF,1,Zone 2\nG,4,\nH,,';
  assert.deepEqual(flagsOf(text, { cards, rows: [{ card: 4, name: 'Z' }] }), [
    '',
    'card',
    'card',
    'card',
    'card',
    'card',
    'card',
    '',
  ]);
});

test('people get free cards of their own group before new ones are made', () => {
  const people = peopleOf(readText('Name,Card,Group\nA,,\nB,4,\nC,,Tanneries\nD,,Tanneries\nE,,'), { cards });
  const { rows, missing } = assignCards(people, cards, []);
  assert.deepEqual(rows, [
    { card: 5, name: 'A' },
    { card: 4, name: 'B' },
    { card: 1, name: 'C' },
  ]);
  assert.deepEqual(
    [...missing],
    [
      ['tanneries', 1],
      ['', 1],
    ],
  );
});

test('a file that cannot be read says why', async () => {
  const workbook = xlsxOf({ Members: clean });
  const files = [
    [new Uint8Array(5_000_001), { problem: 'too_big' }],
    [zipSync({ 'xl/workbook.xml': new Uint8Array(20_000_001) }, { level: 1 }), { problem: 'too_big' }],
    [Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0, 0), { problem: 'not_xlsx' }],
    [zipSync({ 'content.xml': strToU8('<a/>') }), { problem: 'not_xlsx' }],
    [workbook.slice(0, workbook.length >> 1), { problem: 'damaged' }],
    [strToU8('%PDF-1.4\n'), { problem: 'not_a_table' }],
    [Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0, 0), { problem: 'not_a_table' }],
    [new Uint8Array(), { problem: 'empty' }],
    [xlsxOf({ Empty: [] }), { problem: 'empty' }],
    [strToU8('Name,Company\nA,B\n"C,D\nE,F\n'), { problem: 'quotes', row: 3 }],
  ];
  for (const [bytes, problem] of files) assert.deepEqual(await readTableFile(bytes), problem);
});
