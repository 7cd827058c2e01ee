import test from 'node:test';
import assert from 'node:assert/strict';
import { turned } from '../../desk/state/steps.js';
import { dateText } from '../../shared/answers.js';
import { costOf, posterBeside, projectsOf, questionsOf } from '../../shared/projects.js';
import { NOTHING_SEEN } from '../../shared/seen.js';
import { empty } from '../../shared/store.js';
import { clockOf } from '../../stage/clock.js';
import { postersOf, sceneOf } from '../../stage/scene.js';
import { Pager } from '../../stage/pager.js';
import { columnsOf, tilesOf } from '../../stage/views/tiles.js';
import { turnOf } from '../../stage/turns.js';
import { nextStep } from './next_step/states.js';

const item = /** @type {any} */ ({
  id: 'tables',
  kind: 'vote',
  title: 'Q',
  options: ['1', '2', '3'].map((id) => ({ id, text: `theme ${id}` })),
  params: { each: 3, costs: [10000, 50000] },
  form: { ballot: 'sheets', result: 'sheets' },
  status: 'open',
  round: 1,
  revealed: false,
});
const result = /** @type {any} */ ({
  sheets: { '3-1': { what: 'c' }, '1-2': { step: 'b', cost: 'a' }, '1-1': { what: 'a', lead: 'x' } },
});

/** @param {object} [of_item] @param {object} [of_stage] */
const state = (of_item, of_stage) =>
  /** @type {any} */ ({
    ...empty,
    welcomed: true,
    items: { tables: { ...item, ...of_item } },
    order: ['tables'],
    stage: { view: 'item', item: 'tables', round: 1, qr: false, frozen: false, ...of_stage },
    tallies: { 'tables/1': { item: 'tables', round: 1, entry: 5, ballots: 2, voters: 3, result } },
  });

test('a tile tells the last project of its table, and which questions it has answered', () => {
  const tiles = tilesOf(item, result);
  assert.deepEqual(
    tiles.map(({ id, project, what }) => [id, project, what]),
    [
      ['1', 2, ''],
      ['2', 0, ''],
      ['3', 1, 'c'],
    ],
  );
  assert.deepEqual(
    tiles[0].answers.filter(({ is }) => is).map(({ name }) => name),
    ['step', 'cost'],
  );
  assert.equal(questionsOf({ ...item, params: {} }).includes('cost'), false, 'nobody is asked for a cost');
  assert.deepEqual(
    [1, 4, 6, 7, 30].map((count) => columnsOf(count)),
    [1, 2, 3, 4, 5],
  );
  assert.equal(columnsOf(7, true), 3);
});

test('tables are seen while they write, and one project is seen alone', () => {
  assert.equal(sceneOf(state()).view, 'tables');
  assert.equal(sceneOf(state({}, { option: '3-1' })).view, 'poster');
  assert.equal(sceneOf(state({}, { option: '2-1' })).view, 'tables', 'a project that is not there');
  assert.equal(sceneOf(state({}, { view: 'plan' })).view, 'plan');
  assert.deepEqual(postersOf(sceneOf(state())), [], 'not while they write');
});

test('the next key goes through the projects in the order of the tables, passes an empty one over, and ends with the plan', () => {
  const closed = { ...item, status: 'closed', revealed: true },
    posters = postersOf(sceneOf(state(closed)));
  assert.deepEqual(posters, ['1-1', '1-2', '3-1']);
  assert.deepEqual(
    projectsOf(item, result).map(({ table }) => table),
    ['1', '1', '3'],
  );
  const step = (/** @type {object} */ of_stage) =>
    nextStep(closed, state(closed, of_stage).stage, [closed], { ...NOTHING_SEEN, posters });
  assert.deepEqual(step({}), { do: 'turn', item: 'tables', option: '1-1' });
  assert.deepEqual(step({ option: '1-2' }), { do: 'turn', item: 'tables', option: '3-1' });
  assert.deepEqual(step({ option: '3-1' }), { do: 'plan', item: 'tables' });
  assert.equal(step({ view: 'plan' }), null);
  const back = (/** @type {string|undefined} */ option) =>
    turned(state(closed, { option }).stage, { ...NOTHING_SEEN, posters }, -1)?.option;
  assert.deepEqual([back('3-1'), back('1-1'), back(undefined)], ['1-2', '', undefined]);
  assert.equal(posterBeside([], undefined, 1), null);
  // A clicker at a wall without a desk does the same.
  const { stage } = state(closed, { option: '1-2' });
  const wall = { stage, posters, lang: 'ar', languages: ['ar'], sorted: false, cards: true, pager: new Pager() };
  assert.deepEqual([turnOf('next', wall), turnOf('back', wall)], [{ option: '3-1' }, { option: '1-1' }]);
});

test('who writes for long is warned five minutes and one minute before the end', () => {
  const phase = (/** @type {number} */ left, /** @type {number} */ seconds) => clockOf(left * 1000, 0, seconds).phase;
  assert.deepEqual(
    [301, 300, 61, 60, 0].map((left) => phase(left, 2700)),
    ['calm', 'soon', 'soon', 'near', 'over'],
  );
  assert.equal(phase(200, 300), 'calm');
});

test('costs are bands between bounds, and Arabic months are those that are said in Palestine', () => {
  assert.deepEqual(
    ['a', 'b', 'c', undefined].map((band) => costOf(item, band)),
    [{ above: 0, upto: 10000 }, { above: 10000, upto: 50000 }, { above: 50000 }, undefined],
  );
  assert.match(dateText(/** @type {any} */ ({ lang: 'ar', digits: 'latn' }), '2027-01-15'), /15 كانون الثاني/);
});
