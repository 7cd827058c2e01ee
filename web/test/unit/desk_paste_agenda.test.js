import assert from 'node:assert/strict';
import { test } from 'node:test';

import { readAgenda } from '../../desk/paste/agenda.js';
import { definitionOfPasted } from '../../desk/paste/pasted_items.js';

/** @param {string} text each item as "kind: title | option | …" */
const read = (text) =>
  readAgenda(text).items.map(({ kind, title, options }) => [`${kind}: ${title}`, ...options].join(' | '));
const TWO = ['plurality: Where? | Hall | Online', 'plurality: When? | Monday | Friday | Never'];
const lines = (...all) => all.join('\n');

const FORMS = {
  'empty lines': 'Where?\nHall\nOnline\n\nWhen?\nMonday\nFriday\nNever',
  'question marks alone': 'Where?\nHall\nOnline\nWhen?\nMonday\nFriday\nNever',
  'an empty line after every paragraph': 'Where?\n\nHall\n\nOnline\n\nWhen?\n\nMonday\n\nFriday\n\nNever\n',
  'an empty line after each question': 'Where?\n\nHall\nOnline\n\nWhen?\n\nMonday\nFriday\nNever',
  'a Word outline': '1.\tWhere?\r\na.\tHall\r\nb.\tOnline\r\n2.\tWhen?\r\na.\tMonday\r\nb.\tFriday\r\nc.\tNever\r\n',
  'Word bullets': '•\tWhere?\no\tHall\no\tOnline\n•\tWhen?\no\tMonday\no\tFriday\no\tNever',
  'a legal outline': '1.\tWhere?\n1.1.\tHall\n1.2.\tOnline\n2.\tWhen?\n2.1.\tMonday\n2.2.\tFriday\n2.3.\tNever',
  'numbers on both levels': '1. Where?\n1. Hall\n2. Online\n2. When?\n1. Monday\n2. Friday\n3. Never',
  'numbered questions': '1) Where?\nHall\nOnline\n2) When?\nMonday\nFriday\nNever',
  'numbered options': 'Where?\n1- Hall\n2- Online\nWhen?\n1- Monday\n2- Friday\n3- Never',
  'tick boxes and rules': 'Where?\n☐ Hall\n☐ Online\n------\nWhen?\n☐ Monday\n☐ Friday\n☐ Never',
  labels: 'Q1: Where?\nA) Hall\nB) Online\nQuestion 2. When?\nA) Monday\nB) Friday\nC) Never',
  Markdown: '## 1. Where?\n- Hall\n- Online\n\n**When?**\n* Monday\n* Friday\n* Never',
  indentation: 'Where?\n\tHall\n\tOnline\nWhen?\n\tMonday\n\tFriday\n\tNever',
  'options on one line': 'Where?\nHall / Online\nWhen?\nMonday; Friday; Never',
  'a row for each question': 'Where?\tHall\tOnline\t\nWhen?\tMonday\tFriday\tNever\n',
  'a numbered table': '1\tWhere?\tHall\tOnline\n2\tWhen?\tMonday\tFriday\tNever',
  'a row for each option': 'Where?\tHall\n\tOnline\nWhen?\tMonday\nWhen?\tFriday\nWhen?\tNever',
  'a column for each question': 'Where?\tWhen?\nHall\tMonday\nOnline\tFriday\n\tNever',
  'all options in one cell': 'Where?\t"Hall\nOnline"\r\nWhen?\tMonday, Friday, Never\r\n',
  'a column of times': '9:00\tWhere?\tHall\tOnline\n9:30\tWhen?\tMonday\tFriday\tNever',
  'a fenced Markdown table':
    '```md\n| Question | Options |\n|---|---|\n| Where? | Hall, Online |\n| When? | Monday; Friday; Never |\n```',
  'control characters': 'Where?\0\nHall\nOnline\nWhen?\nMonday\nFriday\nNever',
  'questions in the last column': 'Hall\tOnline\t\tWhere?\nMonday\tFriday\tNever\tWhen?',
  CSV: '\ufeff"Question";"Option 1";"Option 2";"Option 3"\nWhere?;Hall;Online;\n"When?";Monday;Friday;Never',
};
for (const [name, text] of Object.entries(FORMS)) test(`reads ${name}`, () => assert.deepEqual(read(text), TWO));

test('reads Arabic numbering, labels and invisible marks', () => {
  const expected = ['plurality: أين نلتقي؟ | القاعة | الإنترنت', 'plurality: اختر يومًا | الأحد | الخميس'];
  for (const [first, second] of [
    ['١- ', '٢- '],
    ['س1: ', 'س2: '],
    ['السؤال الأول: ', 'السؤال الثاني: '],
    ['أولًا: ', 'ثانيًا: '],
  ])
    assert.deepEqual(
      read(
        lines(
          `\u200f${first}أين نلتقي؟\u200f`,
          'أ- القاعة',
          'ب- الإنترنت',
          `${second}اختر يومًا`,
          'أ) الأحد',
          'ب) الخميس',
        ),
      ),
      expected,
    );
});

test('a heading becomes a slide, and a question without options takes written answers', () => {
  const expected = [
    'slide: Our day',
    'plurality: Pick one | Tea | Coffee',
    'words: Why?',
    'plurality: Pick again | Red | Blue',
  ];
  for (const text of [
    'Our day\n\nPick one:\nTea\nCoffee\n\nWhy?\n\nPick again\nRed\nBlue',
    'Our day\n1. Pick one\na) Tea\nb) Coffee\n2. Why?\n3. Pick again\na) Red\nb) Blue',
    'Our day\n1. Pick one\nTea\nCoffee\n2. Why?\n3. Pick again\nRed\nBlue',
    'Our day\nPick one\n- Tea\n- Coffee\nWhy?\nPick again\n- Red\n- Blue',
  ])
    assert.deepEqual(read(text), expected, text);
  assert.deepEqual(read('1. Welcome\n2. Introductions\n3. Break\n4. Pick one\na) Tea\nb) Coffee').slice(2), [
    'slide: Break',
    expected[1],
  ]);
  assert.deepEqual(read('1. Welcome\n2. Break\n3. Close'), ['slide: Welcome', 'slide: Break', 'slide: Close']);
});

test('numbers, initials and signs that belong to an option stay', () => {
  for (const options of [
    ['1-2 days', '3-4 days'],
    ['1', '2', '3'],
    ['3.5%', '-10%'],
    ['A. Nasser', 'Lina'],
    ['Yes', 'Other:'],
    ['10:30', '11:00'],
    ['<b>x</b>', '"Go"'],
  ])
    for (const glue of ['\n', '\t'])
      assert.deepEqual(read(`Which?${glue}${options.join(glue)}\nWhere?${glue}Hall${glue}Online`), [
        `plurality: Which? | ${options.join(' | ')}`,
        TWO[0],
      ]);
  assert.deepEqual(read('Ready?\nYes\nNot sure?\n\nWhere?\nHall\nOnline'), [
    'plurality: Ready? | Yes | Not sure?',
    TWO[0],
  ]);
});

test('what is left out is reported', () => {
  const text = lines(
    'Sample plan',
    '',
    'No.\tType\tQuestion\tOption A\tOption B\tOption C',
    '1\tPoll\tWhere?\tHall\tOnline\thall',
  );
  assert.deepEqual(read(text), ['slide: Sample plan', TWO[0]]);
  assert.deepEqual(readAgenda(text).skipped, [
    'No. · Type · Question · Option A · Option B · Option C',
    'Poll',
    'hall',
  ]);
  for (const nothing of ['', ' \n\t\n', '•\n---']) assert.deepEqual(readAgenda(nothing), { items: [], skipped: [] });
});

test('an item without options keeps its lines as a note, and a survey has no live results', () => {
  const item = { title: 'T', options: ['a', 'b'] };
  assert.deepEqual(definitionOfPasted({ ...item, kind: 'slide' }, 'x', false), {
    id: 'x',
    kind: 'slide',
    title: 'T',
    note: 'a\nb',
  });
  assert.equal(definitionOfPasted({ ...item, kind: 'plurality' }, 'x', false).results, 'live');
  assert.equal(definitionOfPasted({ ...item, kind: 'plurality' }, 'x', true).results, undefined);
});

test('leaves out the notes between the numbered questions of an interview guide, and lists them', () => {
  const { items, skipped } = readAgenda(
    lines(
      '• Q1  What is your role?',
      '• Ask the interviewee to choose one project.',
      '• Q2  How did it begin?',
      '• Q3  Please describe your process.',
      '• Q4  Has it ever failed?',
      'If so:',
      '• Q5  Who noticed?',
    ),
  );
  assert.deepEqual(
    items.map(({ title }) => title),
    ['What is your role?', 'How did it begin?', 'Please describe your process.', 'Has it ever failed?', 'Who noticed?'],
  );
  assert.match(skipped.join('|'), /Ask the interviewee.*If so/);
});
