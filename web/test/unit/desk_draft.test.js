import test from 'node:test';
import assert from 'node:assert/strict';
import { edited } from './drafts.js';

/** @typedef {import('../../shared/wire.js').Item} Item */

/** @type {Item} */
const item = {
  id: 'first',
  kind: 'vote',
  title: { ar: 'سؤال', en: 'Question' },
  status: 'waiting',
  round: 1,
  revealed: false,
  method: 'approval',
  params: { max: 2, min: 1, quorum: '1/2', eligible: 60 },
  seconds: 90,
  then: 'close',
  options: [
    { id: 'lab', text: { ar: 'مختبر', en: 'Laboratory' }, detail: 'D' },
    { id: 'brand', text: { ar: 'علامة', en: 'Brand' } },
  ],
};

test('a pasted list becomes an item of the agenda', () => {
  const { what, wrong } = edited(null, { question: ' What first? ', list: '1. One\n2. Two\n3. one' });
  assert.deepEqual(wrong, []);
  assert.deepEqual(what, {
    id: 'v',
    kind: 'vote',
    title: 'What first?',
    method: 'plurality',
    role: 'poll',
    params: {},
    results: 'live',
    decides: false,
    options: [
      { id: 'o1', text: 'One' },
      { id: 'o2', text: 'Two' },
    ],
  });
});

/** @param {import('../../desk/editor/draft.js').Wrong[]} wrong */
const places = (wrong) => wrong.map(({ at }) => at);

test('the rules of each method, and what is wrong with them', () => {
  const of = (method, rules, more) => edited(null, { question: 'Q', list: 'a\nb\nc', method, rules, ...more });
  assert.deepEqual(of('plurality', { majority: '1/2', seats: 2 }).what.params, { majority: '1/2', seats: 2 });
  assert.deepEqual(of('approval', { max: 2 }).what.params, { max: 2 });
  assert.deepEqual(of('approval', { max: null }).what.params, {});
  assert.deepEqual(of('approval', { max: 9 }).what.params, {}, 'no more options than there are');
  assert.deepEqual(of('dots', { dots: 5, cap: 3 }).what.params, { dots: 5, cap: 3 });
  assert.deepEqual(of('dots', { dots: 5, cap: 5 }).what.params, { dots: 5 }, 'a cap that caps nothing is none');
  assert.deepEqual(of('allocation', { exact: false }).what.params, { total: 100, exact: false, report_mean: true });
  assert.deepEqual(of('schulze', { max_ranked: 2, strength: 'margins' }).what.params, {
    max_ranked: 2,
    strength: 'margins',
  });
  assert.deepEqual(
    of('words', {}).what,
    {
      id: 'v',
      kind: 'vote',
      title: 'Q',
      method: 'words',
      role: 'poll',
      params: { max_words: 3, merge_ta_marbuta: true },
      results: 'live',
    },
    'words have no options',
  );
  assert.deepEqual(places(of('approval', { max: 0 }).wrong), ['max']);
  assert.deepEqual(places(of('dots', { dots: null, cap: 0 }).wrong), ['dots', 'cap']);
  assert.deepEqual(
    places(of('dots', { dots: 9, cap: 2, use_all: true }).wrong),
    ['cap'],
    'three options have no room for nine points',
  );
  assert.deepEqual(places(of('score', { min: 5, max: 5 }).wrong), ['max']);
  assert.deepEqual(places(of('stv', { seats: 3 }).wrong), ['seats'], 'as many winners as options is no vote');
  assert.deepEqual(places(of('majority_judgment', { grades: 'Good\nGood' }).wrong), ['grades']);
  assert.deepEqual(places(of('plurality', {}, { question: '', list: 'a' }).wrong), ['question', 'options']);
  assert.deepEqual(
    of('plurality', {}, { list: Array.from({ length: 201 }, (_, i) => `option ${i}x`).join('\n') }).wrong,
    [{ at: 'options', key: 'wrong_too_many_options' }],
  );
});

test('projects bring their costs, and a project without one is named', () => {
  const of = (budget, list = '1. Lab; 120 000\n2. Brand - 12.5\n') =>
    edited(null, { question: 'Q', method: 'pb_mes', list, rules: { budget } });
  const { what, wrong } = of('150,000');
  assert.deepEqual(wrong, []);
  assert.deepEqual(what.options, [
    { id: 'o1', text: 'Lab' },
    { id: 'o2', text: 'Brand' },
  ]);
  assert.deepEqual(what.params, {
    budget: 150000,
    costs: { o1: 120000, o2: '12.5' },
    completion: 'add1_greedy',
    increment: 100,
  });
  assert.deepEqual(of('9', 'Lab; 5\nBrand').wrong, [
    { at: 'cost-o2', key: 'wrong_cost', args: { option: 'Brand', amount: '' } },
  ]);
  assert.deepEqual(places(of('').wrong), ['budget']);
  assert.equal(of('1.5 مليون').what.params.budget, 1500000);
  assert.deepEqual(edited(what).what.params, what.params, 'what was not touched comes back as it was');
});

test('grades and axes keep their languages where their words were not touched', () => {
  const draft = { question: 'Q', list: 'a\nb', method: 'majority_judgment' };
  const { grades } = /** @type {any} */ (edited(null, draft).what.params);
  assert.equal(grades[0].fr, 'À rejeter', 'the worst comes first on the wire');
  assert.equal(grades.length, 6);
  const matrix = edited(null, { ...draft, method: 'priority_matrix' });
  assert.deepEqual(matrix.wrong, []);
  assert.deepEqual(
    /** @type {any} */ (matrix.what.params).axes.map((/** @type {any} */ axis) => [
      axis.id,
      axis.name.fr,
      axis.min,
      axis.max,
    ]),
    [
      ['impact', 'Impact', 1, 5],
      ['feasibility', 'Faisabilité', 1, 5],
    ],
  );
});

test('an untouched item comes back whole, with all its languages', () => {
  const { what, wrong } = edited(item);
  assert.deepEqual(wrong, []);
  assert.deepEqual(what, {
    id: 'first',
    kind: 'vote',
    title: item.title,
    options: item.options,
    method: 'approval',
    params: { min: 1, quorum: '1/2', eligible: 60 },
    seconds: 90,
    then: 'close',
  });
});

test('another method drops the limits of the old one and keeps the quorum', () => {
  assert.deepEqual(edited(item, { method: 'dots' }).what.params, { quorum: '1/2', eligible: 60, dots: 5, cap: 3 });
});

test('an amount in another currency than the vote has is refused', () => {
  const rules = { budget: '9000 dollars', money: 'EUR' },
    { wrong } = edited(null, { question: 'Q', method: 'pb_greedy', list: 'Lab; 700\nFair; 700', rules });
  assert.deepEqual(wrong, [{ at: 'budget', key: 'amount_currency', args: { money: 'EUR' } }]);
});

test('an amount that is not clear is asked about, by its own words', () => {
  const wrong = (list, budget = '2,000,000') =>
    edited(null, { question: 'Q', method: 'pb_greedy', list, rules: { budget } }).wrong;
  assert.deepEqual(wrong('Lab; -500\nFair; 700'), [
    { at: 'cost-o1', key: 'wrong_amount', args: { option: 'Lab; -500', amount: '-500' } },
  ]);
  assert.deepEqual(wrong('Lab; 1.234\nFair; 700'), [
    { at: 'cost-o1', key: 'wrong_open_amount', args: { option: 'Lab', amount: '1.234' } },
  ]);
  assert.deepEqual(wrong('Lab; 1.234,50\nFair; 700'), []);
  assert.deepEqual(wrong('Lab; 500\nFair; 700', '5.000'), [
    { at: 'budget', key: 'wrong_open_amount', args: { amount: '5.000' } },
  ]);
});

test('costs and a budget that nobody touched come back as they were, however exact', () => {
  const params = { budget: '1234.567', costs: { a: '7/2', b: '1.234', c: 5 } };
  const options = ['a', 'b', 'c'].map((id) => ({ id, text: `${id}; 2` }));
  const old = /** @type {Item} */ ({ ...item, method: 'pb_greedy', params, options });
  const { what, wrong } = edited(old, { list: 'd; 1.5k' });
  assert.deepEqual(wrong, []);
  assert.deepEqual(what.params, { budget: '1234.567', costs: { a: '7/2', b: '1.234', c: 5, o1_x: 1500 } });
  assert.deepEqual(/** @type {any} */ (what.options).slice(0, 3), options);
});

test('a vote that waits for the outcome of another one needs no options yet, and its rule counts on those to come', () => {
  const { what, wrong } = edited(null, {
    question: 'Q',
    carries: 'ideas',
    method: 'dots',
    rules: { dots: 5, cap: 3, seats: 5 },
  });
  assert.deepEqual(wrong, []);
  assert.deepEqual([what.carries, what.options, what.params], ['ideas', [], { dots: 5, cap: 3, seats: 5 }]);
});

test('texts stand as cards where the form says so', () => {
  const of = (/** @type {object} */ more) => edited(null, { question: 'Q', method: 'words', ...more }).what;
  assert.equal(of({ as: 'cards' }).as, 'cards');
  assert.equal('as' in of({}), false);
  assert.equal('as' in of({ as: 'cards', method: 'plurality', list: 'a\nb' }), false);
});

test('tables keep their currency and their bands of cost through the form, and can get others', () => {
  const old = { ...item, method: 'sheets', params: { money: 'ILS', costs: [500, 9000] } },
    saved = (costs) => edited(old, { rules: { costs } });
  assert.deepEqual(edited(old).what.params, old.params);
  assert.deepEqual(saved('20k\n1.5M').what.params.costs, [20000, 1500000]);
  for (const costs of ['9\n3', 'much']) assert.equal(saved(costs).wrong[0].key, 'wrong_bands');
});
