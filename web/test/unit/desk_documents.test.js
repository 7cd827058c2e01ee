// Questionnaires and programmes, as text, HTML, Word and Excel, and the corrections of the preview. All content is sample.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { textOfClipboard, textOfDocument } from '../../desk/files/document_file.js';
import { readAgenda } from '../../desk/paste/agenda.js';
import { corrected, definitionOfPasted, wantedItems } from '../../desk/paste/pasted_items.js';
import { seeded } from './seeded.js';
import { xlsxOf } from './spreadsheets.js';
import { docxOf, paragraph, table } from './word_files.js';

const summary = ({ kind, title, options, scale }) =>
  [`${kind}: ${title}`, ...options].join(' | ') + (scale ? ` ~ ${scale}` : '');
const read = (text) => readAgenda(text).items.map(summary);
const opened = (bytes, name) => textOfDocument({ t: (key) => key }, new File([bytes], name));

const BLOCKS = {
  '1. Rank these:\n___ Price\n___ Speed': ['borda: Rank these | Price | Speed'],
  'Which do you use?\n(tick all that apply)\n☐ Bus ☐ Car\n☐ Bike': ['approval: Which do you use? | Bus | Car | Bike'],
  'Your sector?\no Leather\no Textiles': ['plurality: Your sector? | Leather | Textiles'],
  'الجنس: ذكر ( ) أنثى ( )': ['plurality: الجنس | ذكر | أنثى'],
  'القطاع؟ أ) جلود ب) أحذية ج) أثاث': ['plurality: القطاع؟ | جلود | أحذية | أثاث'],
  'Comments\n__________': ['words: Comments'],
  'How was it?\nPoor 1 2 3 Excellent': ['plurality: How was it? | 1 Poor | 2 | 3 Excellent'],
  'Rate these (Agree, Neutral, Disagree)\n- Fees\n- Hours': [
    'rating: Rate these (Agree, Neutral, Disagree) | Fees | Hours ~ Disagree,Neutral,Agree',
  ],
  'م\tالعبارة\tموافق\tمحايد\tغير موافق\nالمدرب\t\t\t\t\n1\tمتمكن\t\t\t\n2\tمتعاون\t\t\t': [
    'rating: المدرب | متمكن | متعاون ~ غير موافق,محايد,موافق',
  ],
  'Time\tSession\tLed by\n9:00\tOpening\tChair\n9:30\tMarket study\t': [
    'slide: Opening | 9:00 | Chair',
    'slide: Market study | 9:30',
  ],
  '10h00 - 10h30 Pause\n10h30 - 12h00 Ateliers': ['slide: Pause | 10h00 - 10h30', 'slide: Ateliers | 10h30 - 12h00'],
};
for (const [text, expected] of Object.entries(BLOCKS))
  test(`reads ${expected[0]}`, () => assert.deepEqual(read(text), expected));

test('a stated limit becomes the most options that can be chosen', () => {
  const paramsOf = (question) =>
    definitionOfPasted(readAgenda(`${question}\n☐ aa\n☐ bb\n☐ cc\n☐ dd`).items[0], 'x', false).params;
  for (const question of [
    'اختر أهم ثلاث دورات',
    'الدورات (٣ كحد أقصى)',
    'Pick your top three',
    'Lesquels ? (3 choix maximum)',
  ])
    assert.deepEqual(paramsOf(question), { max: 3 }, question);
  assert.deepEqual([paramsOf('اختر أهم دورتين'), paramsOf('Plans for the next 3 years?')], [{ max: 2 }, undefined]);
});

test('square boxes mean several answers only beside round ones, and personal details start left out', () => {
  const kinds = (text) =>
      corrected(readAgenda(text).items, { starts: {}, kinds: {}, reversed: {} }).map(({ kind }) => kind),
    squares = '1. Which?\n☐ Bus\n☐ Car\n☐ Bike\n';
  assert.deepEqual(kinds(`${squares}2. Rank these:\n( ) Price\n( ) Speed`), ['plurality', 'borda']);
  assert.deepEqual(kinds(`${squares}2. Ready?\n◯ Yes\n◯ No`), ['approval', 'plurality']);
  assert.deepEqual(kinds('اسم المنشأة: ...... رقم الهاتف: ......\nاقتراحاتك: ......'), ['skip', 'words']);
});

test('no word disappears, in whichever order blocks and lines come', () => {
  const wordsOf = (text) => text.toLowerCase().match(/\p{L}{3,}/gu) ?? [];
  for (let seed = 0; seed < 500; seed++) {
    const { chance, oneOf } = seeded(seed),
      lines = Array.from({ length: 4 }, () => `${oneOf(Object.keys(BLOCKS))}${oneOf(['', '\n'])}`.split('\n')).flat(),
      text = lines.filter(() => chance(85)).join('\n');
    const { items, skipped } = readAgenda(text),
      seen = new Set(
        wordsOf([...items.flatMap((item) => [summary(item), ...(item.notes ?? [])]), ...skipped].join(' ')),
      );
    assert.deepEqual(
      wordsOf(text).filter((word) => !seen.has(word)),
      [],
      text,
    );
  }
});

const GRID = [
  ['Statement', 'Poor', 'Fair', 'Good'],
  ['Pace', '☐', '☐', '☐'],
  ['Content', '☐', '☐', '☐'],
];
const FORM = ['plurality: Pick a place | Hall | Online', 'rating: Rate the course | Pace | Content ~ Poor,Fair,Good'];

test('Word, HTML and Excel give the same items', async () => {
  const word = docxOf(
    paragraph('Pick a place', 0),
    paragraph('Hall', 1),
    paragraph('Online', 1),
    paragraph('Rate the course', 0),
    table(GRID),
  );
  const html = `<script>x()</script><img src="x" onerror="y()"><ol><li>Pick a place<ul><li>Hall<li>Online</ul><li>Rate the course</ol>
    <table>${GRID.map((row) => `<tr><td>${row.join('<td>')}`).join('')}</table>`;
  assert.deepEqual(read(await opened(word, 'wrong name.xlsx')), FORM);
  assert.deepEqual(read(await textOfClipboard(html, 'unused')), FORM);
  assert.deepEqual(
    read(await opened(xlsxOf({ Form: GRID.with(0, GRID[0].with(0, 'Rate the course')) }), 'a.xlsx')),
    FORM.slice(1),
  );
  assert.equal(await textOfClipboard('<span>x</span>', 'plain'), 'plain');
  assert.equal(await textOfClipboard(`<b>${'<div>'.repeat(5000)}x`, 'plain'), 'plain');
});

test('a file that cannot be read is refused with the cause', async () => {
  const word = docxOf(paragraph('Why?'));
  for (const [bytes, cause] of [
    [new Uint8Array(26e6), 'too_big'],
    [docxOf(paragraph('x'.repeat(21e6))), 'too_big'],
    [word.slice(0, word.length >> 1), 'damaged'],
    [docxOf(paragraph('')), 'empty'],
    ['{\\rtf1 Why?}', 'not_xlsx'],
  ])
    await assert.rejects(opened(bytes, 'a.docx'), { message: `unreadable_${cause}` });
});

test('items can be split, joined, retyped and left out, and a scale reversed', () => {
  const { items } = readAgenda(
    'Where?\nHall\nOnline\nDays\nMonday\nFriday\n\nWhy?\n\nCost\n\nTime\n\nRate (Poor, Fair, Good)\n- Pace\n- Content',
  );
  const after = (corrections) =>
    wantedItems(corrected(items, { starts: {}, kinds: {}, reversed: {}, ...corrections })).map(summary);
  assert.deepEqual(
    after({
      starts: { '1/Days': true, '1/Cost': false, '1/Time': false },
      kinds: { '1/Where?': 'skip', '1/Days': 'borda' },
      reversed: { '1/Rate (Poor, Fair, Good)': true },
    }),
    [
      'borda: Days | Monday | Friday',
      'plurality: Why? | Cost | Time',
      'rating: Rate (Poor, Fair, Good) | Pace | Content ~ Good,Fair,Poor',
    ],
  );
  assert.match(
    after({ kinds: { '1/Rate (Poor, Fair, Good)': 'each' } }).at(-1),
    /^plurality: Content \| Poor \| Fair \| Good/,
  );
  const methodOf = (scale) => definitionOfPasted({ ...items.at(-1), scale }, 'x', false).method;
  assert.deepEqual([methodOf(['١', '٢', '٣']), methodOf(['Poor', 'Good'])], ['score', 'majority_judgment']);
});
