import test from 'node:test';
import assert from 'node:assert/strict';
import { chosenOf, priorityRows, timelineOf, totalOf, translated } from '../../stage/views/plan_summary.js';

test('each selected project has one card, the most votes first, and none if it or its priority was annulled', () => {
  const project = (/** @type {string} */ id, /** @type {object} */ more) => ({
    subject: id,
    id,
    chosen: true,
    ...more,
  });
  const objectives = [
    { projects: [project('1-1', { votes: 2 }), project('1-2', { chosen: false }), project('1-3', { void: true })] },
    { projects: [project('2-1', { votes: 5 }), project('1-1', { votes: 2 })] },
    { projects: [project('3-1', { votes: 9 })], void: 'A mistake' },
    { projects: [project('added', { chosen: false, planned: true })] },
  ];
  assert.deepEqual(
    chosenOf(/** @type {any} */ ({ objectives })).map((each) => each.project.id),
    ['2-1', '1-1', 'added'],
  );
});

test('an answer without a translation stays as it was written', () => {
  const project = /** @type {any} */ ({
    what: 'Lab',
    lead: 'Union',
    translations: { what: { fr: 'Labo' }, lead: { es: 'Unión' } },
  });
  const { what, lead } = translated(project, 'fr');
  assert.deepEqual([what, lead], ['Labo', 'Union']);
});

test('the total says what it covers and how many projects it leaves out', () => {
  const i18n = /** @type {any} */ ({
    number: String,
    t: (/** @type {string} */ key, /** @type {object} */ args) => `${key} ${Object.values(args)}`,
  });
  const total = (/** @type {any} */ plan) => Object.values(totalOf(i18n, plan));
  const current_cost = { above: 0, upto: 500 };
  assert.deepEqual(total({ current_cost, covers: 'chosen', uncosted: 1 }), [
    'plan_total_chosen cost_upto 500',
    'plan_total_without 1',
  ]);
  assert.deepEqual(total({ current_cost, covers: 'all' }), ['plan_total_all cost_upto 500', '']);
  assert.deepEqual(total({ covers: 'chosen', uncosted: 2 }), ['', 'plan_total_none 2']);
  assert.deepEqual(total({ current_cost, approved_cost: { above: 400, upto: 400 }, version: { number: 1 } }), [
    'plan_total_current cost_upto 500',
    'plan_approved_value 400',
  ]);
});

test('the timeline has the selected projects by deadline, or all projects before any is selected', () => {
  const projects = [
    { id: 'month', by: '2027-01' },
    { id: 'undated' },
    { id: 'early', by: '2027-01-11' },
    { id: 'middle', by: '2027-01-16' },
  ];
  const timeline = (/** @type {{id: string}[]} */ all) =>
    timelineOf(
      /** @type {any} */ ({ objectives: [{ projects: all.map((one) => ({ ...one, subject: one.id })) }] }),
    ).map(({ project, at }) => [project.id, at]);
  assert.deepEqual(timeline(projects), [
    ['early', 0],
    ['middle', 0.25],
    ['month', 1],
  ]);
  assert.deepEqual(timeline([...projects, { id: 'selected', by: '2028-01', chosen: true }]), [['selected', 0.5]]);
});

test('a priority with many projects has several rows, and one without any still has a row', () => {
  const projects = ['a', 'b', 'c', 'd', 'e'].map((id) => ({ id, void: id === 'c' })),
    plan = /** @type {any} */ ({
      objectives: [{ option: 'x', projects }],
      not_adopted: [{ option: 'y', projects: [] }],
    });
  assert.deepEqual(
    priorityRows(plan, 3).map((row) => [row.number, row.projects.map(({ id }) => id).join('')]),
    [
      [1, 'ab'],
      [1, 'de'],
      [null, ''],
    ],
  );
});
