// The history of the plan in features_0_7.mjs. It uses every field and command that the register had in 0.7.0.

import assert from 'node:assert/strict';

import { call, readJson } from '../support/http.mjs';

/** @typedef {import('../support/http.mjs').Workshop} Workshop */

const body = 'Sample board';
const strategy = { subject: 'strategy' };
const objective = { subject: 'objective/priorities/a' };
const [first, second, third] = ['1-1', '1-2', '1-3'].map((id) => ({ subject: `project/tables/1/${id}` }));
const level = { ...objective, indicator: 'level' };
const total = { ...first, indicator: 'total' };
const milestone = { ...second, indicator: 'milestone' };

const fields = (place, values, key) =>
  Object.entries(values).map(([field, value]) => ({ ...place, key, field, value }));
const samples = (names) => Object.fromEntries(names.split(' ').map((name) => [name, `Sample ${name}`]));

const DRAFT = [
  fields(strategy, { ...samples('vision background governance'), start: '2024', end: '2026-12' }),
  fields(strategy, { language: 'en', published: 'on' }),
  fields(strategy, { chapter: 'off' }, 'signatures'),
  fields(strategy, { slide: 'on' }, 'context'),
  fields(first, { ...samples('lead with step sign'), start: '2024-04' }),
  fields(third, { ...samples('description risks'), cost: '999' }),
  fields({ ...first, funding: 'grant' }, { name: 'Sample grant', amount: '60.25', committed: 'on' }),
  fields({ ...first, funding: 'loan' }, { name: 'Sample loan', amount: '30' }),
  fields(level, { name: 'Sample price', unit: 'EUR', source: 'Sample bills', kind: 'level', bound: 'less-than' }),
  fields(level, { baseline: '0.1875', baseline_date: '2024-02' }),
  fields(level, { target: '0.1425', target_date: '2024' }, '0'),
  fields(total, { name: 'Sample trainees', kind: 'total' }),
  fields(total, { target: '30', target_date: '2024' }, '0'),
  fields(total, { target: '80', target_date: '2025-12-31' }, '1'),
  fields(total, { reading: '999' }, '2024-05'),
  fields(milestone, { name: 'Sample licence', kind: 'milestone', baseline_words: 'Sample application' }),
  fields(milestone, { target_words: 'Sample approval', target_date: '2024-11' }, '0'),
].flat();

const CORRECTIONS = [
  fields(third, { cost: null }),
  fields({ ...first, funding: 'loan' }, { removed: 'on' }),
  fields(total, { readings_cleared: 'on' }),
].flat();

const PROGRESS = [
  fields(strategy, samples('narrative'), '2024-12-31'),
  fields(first, { status: 'in-progress', spent: '40', news: 'Sample news' }, '2024-12-31'),
  fields(first, { news_translation: 'خبر (عيّنة)' }, '2024-12-31/ar'),
  fields(level, { reading: '0.1425' }, '2024-12'),
  fields(total, { reading: '36', women: '12', note: 'Sample note' }, '2024-12-31'),
  fields(milestone, { reached: 'on' }, '2024-11-20'),
].flat();

const REVISIONS = [
  fields(first, { cost: '150', by: '2025-09-30' }),
  fields(total, { target: '70' }, '1'),
  fields({ subject: 'added' }, { included: 'on', objective: objective.subject, what: 'Sample addition', cost: '3200' }),
].flat();

/** @returns {Promise<number>} the command's entry */
export async function send(workshop, set) {
  const base = Number((await (await call(workshop, 'checkpoint')).text()).split('\n')[1]),
    answer = await (await call(workshop, 'register', { base, set })).json();
  assert.equal(answer.type, 'receipt', JSON.stringify([answer, set]));
  return answer.entry;
}

/**
 * Version 1 costs 700, and is recorded for an earlier entry. Version 2 and report 2 are withdrawn.
 * @param {Workshop} workshop @param {{act: Function}} desk
 */
export async function writeRegister(workshop, desk) {
  await desk.act('add', undefined, { what: { id: 'context', kind: 'slide', title: 'Sample context' } });
  await desk.act('register', undefined, { set: { changes: DRAFT, utc_offset: 7200 } });
  await send(workshop, { changes: CORRECTIONS });
  const entry = await send(workshop, { move: { from: third.subject, to: second.subject } });
  for (const set of [
    { changes: REVISIONS, from: '2025-05-03', reason: 'Sample tender' },
    { approve: { number: 1, body, date: '2024-03-04', entry } },
    { changes: PROGRESS },
    { issue: { number: 1, from: '2024-03-04', to: '2024-12-31' } },
    { changes: fields(first, { spent: '45' }, '2024-12-31') },
    { issue: { number: 2, from: '2025-01-01', to: '2025-12-31' } },
    { withdraw: { report: 2 }, reason: 'Sample omission' },
    { approve: { number: 2, body, date: '2026-01-15' } },
    { withdraw: { version: 2 }, reason: 'Sample mistake' },
  ])
    await send(workshop, set);
}

/** Approves the review's decisions as version 3, and then revises a cost. @param {Workshop} workshop */
export async function approveReviewedPlan(workshop) {
  const { today } = await readJson(workshop, 'register');
  await send(workshop, { approve: { number: 3, body, date: today } });
  await send(workshop, { changes: fields(third, { cost: '425' }), reason: 'Sample quotation' });
}
