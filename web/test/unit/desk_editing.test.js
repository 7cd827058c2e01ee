// Editing what is already saved: hidden data, ids, and changes by another console.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { withSafeIds } from '../../desk/editor/ids.js';
import { definitionOf } from '../../desk/editor/item_definition.js';
import { mergeEdit } from '../../desk/editor/merge_edit.js';
import { isCorrection, spellingOf } from '../../desk/paste/spelling.js';
import { edited } from './drafts.js';

const pick = (text) => (typeof text === 'string' ? text : (text?.en ?? ''));
const from = [{ item: 'ideas', round: 1, options: ['lab'] }];
const lab = { id: 'o1', text: { ar: 'مختبر', en: 'Testing labratory' }, detail: 'For leather', from },
  school = { id: 'o2', text: { ar: 'مدرسة', en: 'School' }, answers: ['w1'] },
  fair = { id: 'o3', text: 'Fair' };
const item = {
  ...{ id: 'v', kind: 'vote', title: { ar: 'سؤال', en: 'Question' }, method: 'plurality', params: {} },
  ...{ options: [lab, school], secrecy: 'pseudonymous', results: 'hidden', shuffle: false, decides: true },
};

const typed = (changes, old = item) => edited(old, changes);
const road = { id: 'o1_x', text: 'Road' },
  my_fair = { id: 'o1_x', text: 'Fair' };
/** What the form saves while another console has made the changes in `theirs`. */
const saved = (changes, theirs = {}, { old = item, winner } = {}) =>
  mergeEdit(
    {
      opened: definitionOf(old),
      untouched: typed({}, old).what,
      edited: typed(changes, old).what,
      current: definitionOf(old, theirs),
    },
    winner,
  );
const texts = ({ value }) => value.options.map(({ text }) => pick(text));

test('only a change of spelling is a correction', () => {
  const corrects = (pair) => isCorrection(...pair.split('|').map(spellingOf));
  for (const pair of ['A labratory|A laboratory', 'Recieve|Receive', 'car  park|Car park.', 'ادارة|إدارة', 'جلد|جِلْد'])
    assert.equal(corrects(pair), true, pair);
  for (const pair of [
    ...['Option A|Option B', 'Plan 2025|Plan 2026', '1000000|10000000', 'Hall XXVII|Hall XXVIII', 'Iceland|Ireland'],
    ...['Import|Export', 'Typical|Atypical', 'Daniel|Daniela', 'Build|Do not build', 'Form|From', '+5%|-5%'],
    ...['جِلْد|جَلَد', 'الحسن|الحسين', 'العمال|الأعمال'],
  ])
    assert.equal(corrects(pair), false, pair);
});

test('once a vote has been open, an option whose meaning changes gets a new id, and its cost follows', () => {
  const old = { ...item, settled: true, params: { costs: { o1: 5, o2: 7 } } };
  const safe = (changes, of = old) => withSafeIds({ ...definitionOf(old), ...changes }, of);
  const kept = (...args) => safe(...args).options.map(({ id }) => id === 'o1' || id === 'o2');
  const options = [
    { ...lab, text: { ...lab.text, fr: 'Laboratoire' } },
    { ...school, text: { ...school.text, ar: 'موقف' } },
  ];
  assert.deepEqual(kept({ options }), [true, false]);
  assert.deepEqual(kept({ options }, { ...old, settled: false }), [true, true]);
  assert.deepEqual(kept({ method: 'borda' }), [false, false]);
  const renewed = safe({ options });
  assert.deepEqual(renewed.params.costs, { o1: 5, [renewed.options[1].id]: 7 });
});

test('changing the question changes nothing else, however little of it the form can show', () => {
  const axes = [
    { id: 'x', min: 0, max: 10, weight: -1, threshold: 3 },
    { id: 'y', min: 1, max: 3 },
  ];
  const options = [{ id: 'a', text: ' Two\nlines ' }, school];
  for (const rule of [
    { method: 'priority_matrix', params: { axes } },
    { method: 'allocation', params: { total: 7, report_mean: false, later: 1 } },
    { method: 'pb_mes', params: { budget: 90000, costs: { a: 1, o2: 2 }, completion: 'add1', increment: 7 } },
  ]) {
    const old = { ...item, ...rule, options };
    assert.deepEqual(
      saved({ question: 'New' }, {}, { old }).value,
      definitionOf(old, { title: { en: 'New' }, outdated: { title: { ar: 'سؤال' } } }),
    );
  }
});

test('changes by two consoles to different fields, languages and options are all kept', () => {
  const theirs = { title: { ...item.title, fr: 'Nouveau' }, options: [lab, school, fair], params: { eligible: 9 } };
  const both = saved({ question: 'New', options: [road, school, lab], shuffle: true }, theirs);
  assert.deepEqual(both.conflicts, []);
  assert.deepEqual(texts(both), ['Road', 'School', 'Fair', 'Testing labratory']);
  assert.deepEqual(
    [both.value.title, both.value.params, both.value.shuffle],
    [{ fr: 'Nouveau', en: 'New' }, { eligible: 9 }, true],
  );
  assert.deepEqual(texts(saved({ options: [lab, school, my_fair] }, theirs)), ['Testing labratory', 'School', 'Fair']);
  assert.deepEqual(texts(saved({ options: [lab, school, road] }, { options: [school] })), ['School', 'Road']);
});

test('changes to the same thing conflict, and the chosen side wins only there', () => {
  const mine = { question: 'Mine', shuffle: true },
    theirs = { title: { ...item.title, en: 'Theirs' } };
  assert.deepEqual(saved(mine, theirs).conflicts, [{ path: ['title', 'en'], theirs: 'Theirs' }]);
  const { value } = saved(mine, theirs, { winner: 'theirs' });
  assert.deepEqual([value.title.en, value.shuffle], ['Theirs', true]);
  const paths = (...args) => saved(...args).conflicts.map(({ path }) => path.join('.'));
  assert.deepEqual(
    paths({ options: [{ ...lab, text: { ...lab.text, en: 'Testing laboratory' } }, school] }, { options: [school] }),
    ['options.o1'],
  );
  assert.deepEqual(paths({ options: [school, my_fair] }, { options: [{ ...lab, detail: 'New' }, school] }), [
    'options.o1',
  ]);
  assert.deepEqual(paths({ method: 'dots' }, { params: { majority: '1/2' } }), ['method']);
});
