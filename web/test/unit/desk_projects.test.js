import assert from 'node:assert/strict';
import { test } from 'node:test';

import { changesOf, commandFor, conflicts } from '../../desk/projects/changes.js';
import { progressOf, projectAt, tablesOf } from '../../desk/projects/model.js';
import { projectOptions } from '../../desk/projects/options.js';
import { forms } from './forms.js';

/** @type {any} */
const item = {
  id: 'tables',
  form: forms.sheets,
  params: { each: 2, costs: [5000], money: 'EUR' },
  options: ['1', '2', '3'].map((id) => ({ id, text: id })),
  rounds: [{ round: 1, void_options: { 3: 'A joke' } }],
};
const full = { what: 'A lab', lead: 'Union', with: 'x', step: 'x', by: '2027-03', cost: 'a', sign: 'x' };
/** @param {object} projects @returns {any} */
const stateOf = (projects) => ({ items: { tables: item }, projects: { 'tables/1': projects } });
/** @param {object} stored */
const projectOf = (stored) => projectAt(stateOf({ '1-1': stored }), { item: 'tables', round: 1, project: '1-1' });

test('a table that wrote nothing is a gap; an annulled table and a hidden project are not', () => {
  const state = stateOf({ '1-1': { written: full }, '1-2': { written: { what: 'Rude' }, hidden: true } });
  assert.deepEqual(progressOf(state, item, 1), { all: 2, incomplete: 1 });
  assert.deepEqual(
    tablesOf(state, item, 1).map(({ projects }) => projects.map(({ gaps }) => gaps)),
    [[0, 6], [7], [7]],
  );
  assert.equal(projectOf({ written: full, corrected: { lead: '' } }).gaps, 1);
});

test('an edit sends only what changed, and the text of the group ends a correction', () => {
  const project = projectOf({ base: 7, written: full, corrected: { what: 'A laboratory' }, hidden: ['lead'] }),
    [what] = project.answers;
  assert.deepEqual(changesOf(what, { text: 'A laboratory\n', translations: { fr: '' }, hidden: false }), {});
  assert.deepEqual(commandFor(project, what, { text: 'A lab', translations: { fr: 'Un labo' }, hidden: true }), {
    members: { base: 7, set: { what: null, hidden: ['lead', 'what'] }, was: { what: 'A lab' } },
    rest: { translations: { fr: 'Un labo' } },
  });
});

test('a change by somebody else conflicts only with an edit that would replace or translate it', () => {
  const [seen] = projectOf({ written: full }).answers,
    [rewritten] = projectOf({ written: { what: 'A kiln' } }).answers,
    [translated] = projectOf({ written: full, translations: { what: { fr: 'Un labo' } } }).answers;
  assert.equal(conflicts(seen, rewritten, { text: 'Mine' }), true);
  assert.equal(conflicts(seen, rewritten, { hidden: true }), false);
  assert.equal(conflicts(seen, translated, { translations: { fr: 'Le mien' } }), true);
  assert.equal(conflicts(seen, translated, { translations: { es: 'El mío' } }), false);
});

test('a project goes on a ballot with its translations, lead and cost, unless its table is annulled', () => {
  /** @type {any} */
  const result = {
    sheets: { '1-1': { what: 'مختبر', lead: 'الاتحاد', cost: 'b' }, '3-1': { what: 'Free lunch' } },
    translations: { '1-1': { what: { en: 'A lab' }, lead: { en: 'The $& union' } } },
  };
  const [{ option }, ...rest] = /** @type {any[]} */ (
    projectOptions(item, result, { 3: 'A joke' }, { languages: ['fr', 'en', 'ar'] })
  );
  assert.deepEqual(rest, []);
  assert.deepEqual(option.text, { ar: 'مختبر', en: 'A lab' });
  assert.equal(option.detail.en, 'Lead: The $& union · Estimate: more than 5000 EUR');
  assert.equal(option.detail.ar, 'المسؤول: الاتحاد · التقدير: أكثر من 5000 EUR');
});
