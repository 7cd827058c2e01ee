import assert from 'node:assert/strict';
import { test } from 'node:test';

import { areExplained, titleAndExplanation } from '../../desk/paste/list/explanations.js';
import { reversedWordIn, withLamAlefRepaired } from '../../desk/paste/list/lam_alef.js';
import { isList, readList } from '../../desk/paste/list/read_list.js';
import { listOfClipboard } from '../../desk/paste/list_clipboard.js';
import { SAMPLES } from './list_samples.js';

/** @param {string} text */
const optionsOf = (text, reading = {}) =>
  readList(text, { titled: true, ...reading }).options.map((one) =>
    [one.text, one.detail].filter(Boolean).join(' :: '),
  );

for (const { name, text, options, skipped } of SAMPLES)
  test(`the reader understands ${name}`, () => {
    for (const pasted of [text, `\uFEFF${text.replaceAll('\n', '\r\n')}\r\n\r\n`]) {
      assert.deepEqual(optionsOf(pasted), options);
      assert.deepEqual(
        readList(pasted, { titled: true }).skipped.map((line) => `!${line.reason} ${line.text}`),
        skipped,
      );
    }
  });

test('no mixture of lines loses its words without listing them', () => {
  // Chats lose their senders on purpose, and a table's columns are listed by name.
  const pool = SAMPLES.flatMap(({ text }) => (/\t|\||\[|,"|\p{Script=Arabic}/u.test(text) ? [] : text.split('\n')));
  let seed = 11;
  const below = (/** @type {number} */ most) => (seed = (seed * 48271) % 0x7fffffff) % most;
  for (let round = 0; round < 500; round++) {
    const lines = Array.from({ length: 1 + below(9) }, () => pool[below(pool.length)]),
      { options, skipped } = readList(lines.join('\n'), { sub_points: round % 2 === 0 }),
      shown = JSON.stringify([options, skipped]);
    for (const line of lines) {
      // A last "and" is removed on purpose.
      const [word = ''] = /\b(?!and\b)[a-z]{3,}(?=\W*$)/u.exec(line) ?? [];
      assert.ok(shown.includes(word), `"${word}" of ${JSON.stringify(lines)}`);
    }
  }
});

test('a bullet in the place of a missing number is an option', () => {
  assert.deepEqual(optionsOf('1. Quality\n2. Exports\n- Training\n4. Energy'), [
    'Quality',
    'Exports',
    'Training',
    'Energy',
  ]);
  assert.equal(optionsOf('1. Quality\n2. Exports\n- Training\n3. Energy').length, 3);
});

test('a line that follows a numbered list after a gap is left out, and can be included', () => {
  const text = '1. Quality\n2. Exports\n\nأخوكم أبو خالد';
  assert.deepEqual(optionsOf(text), ['Quality', 'Exports']);
  assert.equal(optionsOf(text, { included: ['أخوكم أبو خالد'] }).length, 3);
  assert.equal(optionsOf('1. Quality\n2. Exports\nTraining').length, 3);
  assert.equal(optionsOf('1. Quality\n\n2. Exports\n\nTraining').length, 3);
});

test('the sub-points can be the options, and a point without any stays one', () => {
  const text = '1. Quality\n- Laboratory\n- Standards\n2. Exports';
  assert.deepEqual(optionsOf(text, { sub_points: true }), ['Laboratory', 'Standards', 'Exports']);
  assert.deepEqual(optionsOf(text, { sub_points: true, included: ['Quality'] }), [
    'Quality',
    'Laboratory',
    'Standards',
    'Exports',
  ]);
  assert.deepEqual([readList(text).has_sub_points, readList('1. Quality\n2. Exports').has_sub_points], [true, false]);
});

test('a line that was taken as the question can be an option instead', () => {
  const text = 'Road repair\n• School roof\n• Night clinic';
  assert.deepEqual(readList(text).skipped, [{ text: 'Road repair', reason: 'question', is_included: false, place: 0 }]);
  const { question, options } = readList(text, { included: ['Road repair'] });
  assert.deepEqual([question, options.map((one) => one.text)], [null, ['Road repair', 'School roof', 'Night clinic']]);
});

test('an included duplicate is still pointed out', () => {
  const { options } = readList('Lab\nFair\nlab', { included: ['lab'] });
  assert.deepEqual(
    options.map(({ is_repeat }) => !!is_repeat),
    [false, false, true],
  );
});

test('a duplicate with details of its own stays, and is pointed out', () => {
  const { options } = readList('1. Skills\n2. Fair\n3. Skills\n- Visits');
  assert.deepEqual(options[2], { text: 'Skills', details: ['Visits'], detail: 'Visits', is_repeat: true });
});

test('an included column becomes the details, and a column of costs is not left out of a budget', () => {
  const text = 'No\tProject\tLead\tCost\n1\tLab\tCouncil\t5,000\n2\tFair\tChamber\t700\n\tTotal\t\t5,700';
  assert.deepEqual(optionsOf(text, { included: ['Lead'] }), ['Lab :: Council', 'Fair :: Chamber']);
  const { options, skipped } = readList(text, { costs: true });
  assert.deepEqual(
    options.map((one) => [one.text, one.cost]),
    [
      ['Lab', '5000'],
      ['Fair', '700'],
    ],
  );
  assert.deepEqual(
    skipped.map(({ reason }) => reason),
    ['heading', 'total', 'column'],
  );
});

test('a flip chart loses its bullets and numbering, and keeps its figures and repeats', () => {
  const ideas = (text) => optionsOf(text, { repeats: true, sub_points: true });
  assert.deepEqual(ideas('\ufeff١. مختبر\r\n\r\n\u200f٢. تدريب\r---\n٣. تدريب'), ['مختبر', 'تدريب', 'تدريب']);
  assert.deepEqual(ideas('1. بنك\n٢- متحف\nمعرض\n2.5 ton'), ['بنك', 'متحف', 'معرض', '2.5 ton']);
  assert.deepEqual(ideas('•\tA lab\n24 hour power\n-10% duty\nــــ'), ['A lab', '24 hour power', '-10% duty']);
});

test('no-break spaces between words and a code fence do not reach the ballot', () => {
  assert.deepEqual(optionsOf('```\nCold\u00A0store\n5\u00A0km of road\n```'), ['Cold store', '5\u00A0km of road']);
});

test('a question that runs over several lines is no list', () => {
  assert.equal(isList('Which of these\nshould the council\ndo first?'), false);
  assert.equal(isList('Which first?\n1. Road\n2. School'), true);
});

test('a year or a page number above the list is not its question', () => {
  assert.equal(readList('Our goals\n2030\n\n- A market\n- A clinic\n- A school').question, 'Our goals');
});

test('a line beside a page number may be a header, and is joined to no option', () => {
  const wrapped = 'Link the outer districts of the town by bus with the',
    lines = ['1. Roads', `2. ${wrapped}`, 'Valley Plan – Draft', 'Page 4 of 12', 'Market', '3. Clinic'];
  assert.deepEqual(optionsOf(lines.join('\n')), ['Roads', wrapped, 'Valley Plan – Draft', 'Market', 'Clinic']);
});

test('the heading of one group of options is not the question', () => {
  const groups = 'A. Production\n  - Feed\n  - Vaccines\nB. Markets\n  - Cold storage\n  - Export';
  assert.equal(readList(`Dairy priorities\n${groups}`, { sub_points: true }).question, 'Dairy priorities');
  assert.equal(readList(groups, { sub_points: true }).question, null);
});

test('sibling headings are the options and their tables the details, except in a budget', async () => {
  const tableOf = (project) => `<table><tr><th>Project<th>Cost<tr><td>${project}<td>500</table>`,
    html = `<h2>Valley plan</h2><h2>Pillar 1: Water</h2><h3>Supply</h3>${tableOf('Wells')}
      <h2>Pillar 2: Roads</h2><p>Safe for children.</p>${tableOf('A bypass')}`,
    text = await listOfClipboard(html, 'plain');
  assert.deepEqual(optionsOf(text), ['Water :: Supply; Wells 500', 'Roads :: Safe for children. A bypass 500']);
  assert.equal(readList(text).question, 'Valley plan');
  assert.equal(await listOfClipboard(html, 'plain', true), 'plain');
  assert.equal(await listOfClipboard(`<h2>Water</h2>${tableOf('Wells')}`, 'plain'), 'plain');
});

test('Word for the web gives each line a list of its own, and its level as an attribute', async () => {
  for (const tag of ['ul', 'ol']) {
    const line = (text, level, start) =>
      `<div><${tag} start="${start}"><li data-aria-level="${level}"><p>${text}&nbsp;</p></li></${tag}></div>`;
    const html = line('Water', 1, 1) + line('Pipes', 2, 1) + line('Tanks', 2, 2) + line('Roads', 1, 2);
    assert.deepEqual(optionsOf(await listOfClipboard(html, 'plain')), ['Water :: Pipes; Tanks', 'Roads']);
  }
});

test('direction marks and joiners hide no bullet, number or letter', () => {
  const texts = ['تأهيل الطرق.', 'بناء مخزن، وسوق.', 'تدريب المزارعين.'],
    inPoppler = (line) =>
      `\u202B${line.replace(/([.،]) ?/gu, (all, sign) => `\u202A${all.slice(1)}${sign}\u202C`)}\u202C`;
  const lists = [
    texts.map((text) => inPoppler(`• ${text}`)),
    texts.map((text, at) => `\u202B\u202A .${at + 1}\u202C${text}\u202C`),
    texts.map((text, at) => `${' '.repeat(at * 9)}\u202B(\u202A )${at + 1}\u202C${text}\u202C`),
    [texts.map((text) => `\u202B ${text}\u202C`).join('')],
    texts.map((text, at) => `${'أبت'[at]}\u200C-\t${text}`),
    texts.map((text, at) => `\u200C${'أبج'[at]}-\t${text}`),
    texts.map((text, at) => `\u200F${at + 1}\u200E.\u200F ${text}`),
  ];
  for (const lines of lists) assert.deepEqual(optionsOf(lines.join('\n')), texts);
});

test('joiners inside a word or an emoji stay', () => {
  const texts = ['کتاب\u200Cخانه', 'می\u200Cخواهیم', '👩🏽\u200D🌾 Growers'];
  assert.deepEqual(optionsOf(texts.map((text) => `•\u200C ${text}`).join('\n')), texts);
});

test('a reversed lam-alef is repaired only where no common word is spelt so', () => {
  const reversed = 'األول اإلدارة اآلن االقتصاد واألسواق لألطفال لالستثمار مجاالت مشكالت خالل إصالح الالزمة ال يوجد',
    right = 'الأول الإدارة الآن الاقتصاد والأسواق للأطفال للاستثمار مجالات مشكلات خلال إصلاح اللازمة لا يوجد';
  assert.equal(withLamAlefRepaired(reversed), right);
  for (const text of [right, 'طالب قالت مازالت الالتزام لالتزام المال عالم معالجة والي أموال لألوان'])
    assert.deepEqual([withLamAlefRepaired(text), reversedWordIn(text)], [text, undefined]);
  assert.equal(withLamAlefRepaired('اإلصالح اإلعالم لإلعالن باإلطالق'), 'الإصلاح الإعلام للإعلان بالإطلاق');
  assert.equal(reversedWordIn('تطوير اإلدارة'), 'اإلدارة');
});

test('titles are offered for splitting only if they are the rule and tell the options apart', () => {
  assert.deepEqual(titleAndExplanation('Water: new wells: two of them'), ['Water', 'new wells: two of them']);
  assert.equal(areExplained(['Water: new wells', 'Roads – a short bypass', 'Schools']), true);
  assert.equal(areExplained(['Hall: new roof', 'Hall: new floor']), false);
  assert.equal(areExplained(['Meet at 10:30 on Monday', 'See https://example.org for more']), false);
});

test('a text beyond the limits is refused, and one at the limits is read', () => {
  const lines = (count) => Array.from({ length: count }, (_, at) => `• Option number ${at}`).join('\n');
  assert.equal(readList(lines(2000)).options.length, 2000);
  for (const text of [lines(2001), 'word '.repeat(1001), `${'word '.repeat(900)}\n`.repeat(50)])
    assert.deepEqual([readList(text).is_too_long, readList(text).options], [true, []]);
});
