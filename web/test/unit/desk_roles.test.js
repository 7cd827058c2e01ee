import assert from 'node:assert/strict';
import { test } from 'node:test';

import { purposeAfterChange } from '../../desk/editor/purpose.js';
import { fittingRole, followUpRole } from '../../desk/editor/role.js';
import { titleCorrections, voteThatSelected } from '../../desk/projects/selection.js';

test('a chosen role stays while it fits, and the usual one follows the method', () => {
  const roleAfter = (role, from, to) => purposeAfterChange({ decides: true, role }, from, to, false).role;
  assert.equal(roleAfter('election', 'approval', 'stv'), 'election');
  assert.equal(roleAfter('decision', 'approval', 'dots'), 'priorities');
  assert.equal(fittingRole('approval', 'selection', 'funding'), 'decision');
  assert.equal(fittingRole('approval', 'poll', 'election'), 'poll');
  const categories = ['strengths', 'weaknesses', 'opportunities', 'threats'].map((id) => ({ id }));
  assert.equal(fittingRole('words', 'poll', 'poll', categories), 'swot');
  assert.equal(fittingRole('words', 'poll', 'swot', categories.slice(1)), 'poll');
});

test('a vote on the outcome of another gets its role from that one', () => {
  const ideas = { role: 'poll', form: { ballot: 'texts' } },
    groups = { form: { ballot: 'sheets' } };
  assert.equal(followUpRole(ideas, 'approval', 'selection'), 'priorities');
  assert.equal(followUpRole(groups, 'approval', 'selection'), 'projects');
  assert.equal(followUpRole({ assumed_role: 'projects' }, 'pb_mes', 'selection'), 'funding');
  assert.equal(followUpRole({ role: 'election' }, 'plurality', 'selection'), 'election');
  assert.equal(followUpRole({ role: 'priorities' }, 'sheets', 'poll'), undefined);
});

test('a project counts as selected if a vote on projects adopted it, also through another vote', () => {
  const option = (id, item, source) => ({ id, from: [{ item, round: 1, options: [source] }] }),
    items = {
      first: {
        id: 'first',
        role: 'poll',
        stands: 1,
        options: [option('a', 'groups', '1-1'), option('b', 'groups', '1-2')],
      },
      budget: {
        id: 'budget',
        role: 'funding',
        stands: 1,
        options: [option('x', 'first', 'a'), option('y', 'first', 'b')],
      },
    },
    adopting = (...options) => ({ result: { decision: { options } } }),
    state = { items, order: Object.keys(items), tallies: { 'first/1': adopting('a', 'b'), 'budget/1': adopting('x') } };
  const selector = (project) => voteThatSelected(state, { item: 'groups', round: 1, project })?.id;
  assert.deepEqual(['1-1', '1-2'].map(selector), ['budget', undefined]);
});

test('a corrected title reaches the options that were made from that project, in the language that had it', () => {
  const option = (id, text, item, source) => ({ id, text, from: [{ item, round: 1, options: [source] }] }),
    items = {
      first: { id: 'first', options: [option('a', 'Libary', 'groups', '1-1'), option('b', 'Libary', 'groups', '2-1')] },
      budget: { id: 'budget', options: [option('x', { en: 'Libary', fr: 'Bibliothèque' }, 'first', 'a')] },
      reworded: { id: 'reworded', options: [option('y', 'Books', 'first', 'a')] },
    },
    place = { item: 'groups', round: 1, project: '1-1' };
  assert.deepEqual(titleCorrections({ items, order: Object.keys(items) }, place, 'Libary', 'Library'), [
    { do: 'amend', item: 'first', option: 'a', text: 'Library' },
    { do: 'amend', item: 'budget', option: 'x', text: { en: 'Library', fr: 'Bibliothèque' } },
  ]);
  const state = { items, order: Object.keys(items), workshop: { languages: ['en', 'fr', 'ar'] } };
  assert.deepEqual(
    titleCorrections(state, place, 'Libary', 'Libary', { ar: 'مكتبة', fr: '' }).map(({ text }) => text),
    [
      { en: 'Libary', ar: 'مكتبة' },
      { en: 'Libary', fr: 'Bibliothèque', ar: 'مكتبة' },
    ],
  );
  assert.deepEqual(titleCorrections(state, place, 'Libary', 'Libary'), []);
});
