import test from 'node:test';
import assert from 'node:assert/strict';
import { chartOf } from '../../shared/chart_model.js';
import { pagesOf } from '../../stage/scale.js';
import { heldTogether, secondOf, nextLang } from '../../stage/texts.js';

const item = (more = {}) => ({
  id: 'v',
  kind: 'vote',
  title: 'Q',
  options: ['A', 'B', 'C'].map((id) => ({ id, text: id })),
  method: 'plurality',
  status: 'open',
  round: 1,
  revealed: true,
  ...more,
});
const result = (scores, more = {}) => ({
  scores,
  base: { of: 'voters', value: 10 },
  winners: ['A'],
  ranking: [],
  tie: null,
  turnout: { ballots: 10, empty: 0, invalid: 0, counted: 10, weight: 10 },
  ...more,
});

test('the order is that of the ballot paper unless sorted on purpose, and equal scores keep it', () => {
  const tally = { result: result({ A: 1, B: '9/2', C: '9/2' }, { ranking: [['B', 'C'], 'A'] }) };
  const order = (ranked) => chartOf(item(), tally, { final: false, ranked }).rows.map(({ id }) => id);
  assert.deepEqual(order(undefined), ['A', 'B', 'C']);
  assert.deepEqual(order(false), ['A', 'B', 'C']);
  assert.deepEqual(order(true), ['B', 'C', 'A']);
});

test('pages are of nearly equal length', () => {
  const lines = Array.from({ length: 13 }, (_, index) => index);
  assert.deepEqual(
    pagesOf(lines, 12).map((page) => page.length),
    [7, 6],
  );
  assert.deepEqual(
    pagesOf(lines, 99).map((page) => page.length),
    [13],
  );
  assert.deepEqual(pagesOf([], 12), [[]]);
});

test('the second line of a title is the next language that has it', () => {
  const title = { ar: 'س', fr: 'F' };
  assert.deepEqual(secondOf(title, 'ar', ['ar', 'en', 'fr']), { text: 'F', lang: 'fr', dir: 'ltr' });
  assert.equal(secondOf(title, 'fr', ['ar', 'en', 'fr'])?.lang, 'ar');
  assert.equal(secondOf({ ar: 'س' }, 'ar', ['ar', 'en']), null);
  assert.equal(secondOf('plain', 'ar', ['ar', 'en']), null);
  assert.equal(nextLang('fr', ['ar', 'en', 'fr']), 'ar');
});

test('no line of the wall begins with a French mark', () => {
  assert.equal(
    heldTogether({ text: 'Quelle « marque » ? Une seule !', lang: 'fr', dir: 'ltr' }).text,
    'Quelle «\u00a0marque\u00a0»\u00a0? Une seule\u00a0!',
  );
  const other = { text: 'Which « one » ?', lang: 'en', dir: 'ltr' };
  assert.equal(heldTogether(other), other);
});
