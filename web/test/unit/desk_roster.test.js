import assert from 'node:assert/strict';
import { test } from 'node:test';

import { strToU8, zipSync } from 'fflate';

import { attendeesOf, findAttendees } from '../../desk/cards/attendees.js';
import { containsWords, nameWords } from '../../desk/cards/name_form.js';
import { findHeader } from '../../desk/roster/columns.js';
import { firstChoices, importPeople, planImport } from '../../desk/roster/import_plan.js';
import { LEFT_OUT, assignCards, peopleIn } from '../../desk/roster/people.js';
import { readTableFile, readText } from '../../desk/roster/table_file.js';
import './file_reader.js';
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
  { name: '=1+1 <b>', org: 'Sample; Co', group: '', flags: ['no_group'] },
];
const clean = [header, ...members];
const utf16 = (text) => new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le'));

function peopleOf({ sheets: [sheet] }, known = {}, chosen = new Map()) {
  const { row, columns } = findHeader(sheet.rows);
  return peopleIn(sheet, { header: row, columns, groups: chosen }, { groups, cards: [], rows: [], ...known });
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

test('two columns are split below a title, and the organiser is asked if no delimiter can be guessed', () => {
  const planOf = (table) =>
      planImport({ t: (key) => key }, table, firstChoices(table), { groups, cards: [], rows: [] }),
    ragged = 'Name,Company\nA,Sample 1\nB\n',
    plain = ['Members, 2027\nSample\nName,Company\nA,Sample 1\nB,\n', 'Name,Company\n  \nA,Sample 1\nB,\n'];
  assert.equal(planOf(readText(ragged)).question, 'roster_ask_delimiter');
  assert.equal(planOf(readText('A\nB\n')).question, 'roster_ask_names');
  for (const table of [readText(ragged, { delimiter: ',' }), ...plain.map((text) => readText(text))])
    assert.deepEqual(
      planOf(table).chosen.map(({ name, org }) => [name, org]),
      [
        ['A', 'Sample 1'],
        ['B', ''],
      ],
    );
});

test('given and family names are joined', async () => {
  const table = await readTableFile(strToU8('Nom;Prénom;Société\nMuñoz;Membre;Compañía\n'));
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
    ['NAME', 'Company', 'Group'],
    ['???? ???', 'D', ''],
    ['x'.repeat(321), '', ''],
    ['Two', 'F', '', 'spilled'],
    ['Listed', 'G', ''],
    ['Total: 11', '', ''],
    ['---', '', ''],
    ['', '', 'Tanneries'],
    ['One', 'E', 'Weavers'],
    ['Three', 'H', ''],
  ]);
  const known = { rows: [{ card: 1, name: 'listed', org: 'g' }] };
  assert.deepEqual(flagsOf(text, known), [
    '',
    'duplicate',
    'same_name',
    'org_only',
    'header',
    'garbled',
    'long',
    'extra',
    'listed',
    'total',
    'blank',
    'blank',
    'group',
    'no_group',
  ]);
  assert.equal(peopleOf(readText(text), known, new Map([['weavers', 'zone']]))[12].group, 'zone');
});

const summaryOf = (table) => peopleOf(table).map(({ name, group, flags }) => [name, group, ...flags].join('|'));

test('a merged group counts for all its rows, and a merged name gets one card', async () => {
  const rows = [
    ['Members', '', ''],
    ['Group', 'Name', 'Phone'],
    ['Tanneries', 'One', '1'],
    ['', '', '2'],
    ['', 'Two', ''],
    [],
    ['Zone 2', 'Three', ''],
    ['', 'Four', ''],
  ];
  const merged = ['A1:C1', 'A3:A6', 'B3:B4', 'A7:A1048576'];
  assert.deepEqual(summaryOf(await readTableFile(xlsxOf({ List: rows }, { List: { merged } }))), [
    'One|tanneries',
    'One|tanneries|merged',
    'Two|tanneries',
    'Three|zone',
    'Four|zone',
  ]);
});

test('hidden and crossed-out rows and error values start unticked', async () => {
  const rows = [
    ['First name', 'Surname', 'Note'],
    ['Shown', 'One', { struck: 'unpaid' }],
    ['Filtered', 'Two'],
    [{ struck: 'Left' }, { struck: 'Three' }],
    ['Failed', { error: '#REF!' }],
  ];
  const table = await readTableFile(xlsxOf({ List: rows }, { List: { hidden_rows: [3] } }));
  assert.deepEqual(summaryOf(table), [
    'Shown One|',
    'Filtered Two||hidden',
    'Left Three||struck',
    'Failed #REF!||error',
  ]);
  for (const flag of ['hidden', 'struck', 'merged', 'error', 'listed_name']) assert.ok(LEFT_OUT.includes(flag), flag);

  const errors = ['#N/A', '#N/D', '#DIV/0!', '#NAME?', '#¡VALOR!', '#¿NOMBRE?', '#VALEUR!', 'Err:502', '#####'];
  assert.deepEqual(new Set(flagsOf(`Name\n${errors.join('\n')}`)), new Set(['error']));
  const [person] = peopleOf(readText('Name,Company\n#1 Shoes,#N/A'));
  assert.deepEqual([person.name, person.org, person.flags], ['#1 Shoes', '', []]);
});

test('a chart sheet, a hidden sheet and a number in a date format do not stop the import', async () => {
  const list = [
    ['Name', 'Phone', 'Joined'],
    ['One', { date: 599123456 }, { date: 46037 }],
  ];
  const { sheets } = await readTableFile(xlsxOf({ Chart: null, Old: clean, List: list }, { Old: { state: 'hidden' } }));
  assert.deepEqual(
    sheets.map(({ name, hidden }) => `${name} ${hidden}`),
    ['Old true', 'List false'],
  );
  assert.deepEqual(sheets[1].rows[1], ['One', '####', '2026-01-15']);
});

test('a name is joined from all its columns, and an unclear one is asked about', () => {
  const nameIn = (text) => peopleOf(readText(text))[0].name;
  assert.equal(nameIn('Apellido paterno;Apellido materno;Nombre\nUno;Dos;Socia'), 'Socia Uno Dos');
  assert.equal(nameIn('Nombre;Primer apellido;Segundo apellido\nSocia;Uno;Dos'), 'Socia Uno Dos');
  assert.equal(nameIn('الاسم الأول,اسم الأب,اسم الجد,العائلة\nأول,ثان,ثالث,رابع'), 'أول ثان ثالث رابع');
  assert.equal(nameIn('الاسم الرباعي,اسم الأب\nأول ثان ثالث رابع,ثان'), 'أول ثان ثالث رابع');
  assert.deepEqual(findHeader([['Nombre', 'Apellidos del socio', 'Empresa']]).ambiguous, ['family']);
  assert.deepEqual(findHeader([['Nombre y apellidos', 'Empresa']]).ambiguous, []);
});

test('people on the list are recognised in another spelling or with another organisation', () => {
  const rows = [
    { card: 1, name: 'Zoé Exemple', org: 'Oak' },
    { card: 2, name: 'عبد الله التجريبي' },
  ];
  const text = 'Name;Company\nEXEMPLE, Zoe;oak\nZoé Exemple;Oak Ltd\nعبدالله التجريبى;منشأة\nZoé Autre;Oak';
  assert.deepEqual(flagsOf(text, { rows }), ['listed', 'listed_name,same_name', 'listed_name', '']);
});

test('the check-in search ignores accents, hamzas and spaces', () => {
  const finds = (typed) => containsWords(['Zoé Østby-O’Neil', 'عبد الرؤوف', undefined], nameWords(typed));
  for (const typed of ['zoe', 'ostby ZOÉ', 'oneil', 'عبدالرووف']) assert.ok(finds(typed), typed);
  assert.equal(finds('zoe other'), false);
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
    'no_group,card',
    'no_group',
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
    [encoded(csvOf(clean, ';'), 'windows-1256'), { problem: 'encoding', row: 1 }],
    [encoded('Name,Company\nA,B\nMuñoz,C\n', 'windows-1252'), { problem: 'encoding', row: 3 }],
    [new Uint8Array(), { problem: 'empty' }],
    [xlsxOf({ Empty: [] }), { problem: 'empty' }],
    [strToU8('Name,Company\nA,B\n"C,D\nE,F\n'), { problem: 'quotes', row: 3 }],
  ];
  for (const [bytes, problem] of files) assert.deepEqual(await readTableFile(bytes), problem);
});

test('check-in finds a card by its number in any digits, and people by name or group', () => {
  const attendees = attendeesOf({
    cards: [{ card: 1 }, { card: 2, group: 'Makers' }, { card: 12 }],
    rows: [{ card: 12, name: 'Sample 2' }],
  });
  const found = (query) => findAttendees(attendees, query, (id) => id ?? '').map(({ card }) => card);
  assert.deepEqual(['', '٢', 'sample', 'makers', 'nobody'].map(found), [[1, 2, 12], [2], [12], [2], []]);
});

test('a column beside given names is read as family names, or asked about', () => {
  function familyColumn(heading, name = 'عبد الله', cell = 'النموذجي') {
    const { columns, ambiguous } = firstChoices(
      readText(`الاسم,${heading},الفئة\n${name},${cell},أ\n${name},${cell},ب`),
    );
    return ambiguous.includes('family') ? 'asks' : columns.family;
  }
  for (const heading of ['اسم الأسرة', 'النسب', 'اسم الشهرة', 'لقب العائلة'])
    assert.equal(familyColumn(heading), 1, heading);
  for (const heading of ['اللقب', 'الكنية', 'العشيرة', '']) assert.equal(familyColumn(heading), 'asks', heading);
  assert.equal(familyColumn('الهاتف', 'عضو', '0791'), undefined);
  assert.equal(familyColumn('اللقب', 'عضو نموذجي أول', 'مهندس'), 'asks', 'also beside long names');
});

test('an import keeps the people who are on the list, and makes the cards that are missing', async () => {
  const list = {
    cards: [1, 2].map((card) => ({ card, state: 'unclaimed' })),
    rows: [{ card: 1, name: 'Sample 1' }],
    load() {},
    run({ count }) {
      for (let made = 0; made < count; made++) list.cards.push({ card: list.cards.length + 1, state: 'unclaimed' });
    },
    changeRows: (change) => (list.rows = change(list.rows)),
  };
  await importPeople(
    { t: (key) => key },
    list,
    [2, 3].map((number) => ({ name: `Sample ${number}`, group: '' })),
  );
  assert.deepEqual(
    list.rows,
    [1, 2, 3].map((card) => ({ card, name: `Sample ${card}` })),
  );
});
