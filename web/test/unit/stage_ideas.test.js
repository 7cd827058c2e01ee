import test from 'node:test';
import assert from 'node:assert/strict';
import { statusOf, verdictOf } from '../../stage/heading.js';
import { Pager } from '../../stage/pager.js';
import { turnOf } from '../../stage/turns.js';
import { ENVELOPES_MAX, cardLayouts, envelopeGrid, lastText } from '../../stage/views/idea_layouts.js';

const i18n = /** @type {any} */ ({
  t: (/** @type {string} */ key, /** @type {any} */ { n } = {}) => [key, n].join(' ').trim(),
});

test('the grid of envelopes holds all of them and seldom changes', () => {
  const grids = Array.from({ length: ENVELOPES_MAX + 1 }, (_, people) => envelopeGrid(people));
  grids.forEach(({ rows, columns }, people) => assert.ok(rows * columns >= people, `${people} people`));
  assert.ok(new Set(grids.map(({ rows, columns }) => `${rows}x${columns}`)).size <= 15);
  assert.deepEqual(envelopeGrid(5000), envelopeGrid(ENVELOPES_MAX));
});

test('when the last idea came is told in steps of five seconds, then in minutes', () => {
  assert.deepEqual(
    [-300, 4999, 27_000, 59_999, 60_000, 200_000].map((ms) => lastText(i18n, ms)),
    ['last_now', 'last_now', 'last_seconds 25', 'last_seconds 55', 'last_minutes 1', 'last_minutes 3'],
  );
});

test('cards are wider where many ideas are long, but not for a single one', () => {
  const widthFor = (/** @type {number[]} */ lengths) =>
    cardLayouts(lengths.map((length) => 'x'.repeat(length)))[0]['card-width'];
  assert.ok(widthFor([10, 100, 100, 120]) > widthFor([10, 10, 20, 20]));
  assert.equal(widthFor([10, 10, 10, 10, 10, 120]), widthFor([10]));
});

const item = /** @type {any} */ ({ id: 'ideas', kind: 'vote', as: 'cards', title: 'Q', stands: 1 });
const scene = /** @type {any} */ ({
  item,
  view: 'closed',
  status: 'closed',
  is_final: true,
  stands: true,
  round: 1,
  earlier: false,
});

test('nobody votes on ideas or wins with one: no final result, no verdict, no order to choose', () => {
  assert.deepEqual(statusOf(i18n, scene), { text: 'status_closed', is: 'closed' });
  assert.equal(statusOf(i18n, { ...scene, item: { ...item, as: undefined } }).text, 'final');
  assert.equal(
    verdictOf(i18n, { ...scene, tally: { result: { decision: { is: 'tied' } }, sheet: { says: [{ say: 'tied' }] } } }),
    null,
  );
  const wall = /** @type {any} */ ({ stage: {}, lang: 'ar', languages: ['ar'], sorted: true, pager: new Pager() });
  for (const action of /** @type {const} */ (['table', 'explain', 'sort'])) {
    assert.equal(turnOf(action, { ...wall, cards: true }), null);
    assert.notEqual(turnOf(action, wall), null);
  }
});
