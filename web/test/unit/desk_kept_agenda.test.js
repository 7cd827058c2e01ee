// What "Keep my edits" takes from the original workshop, and which of its edits it would overwrite.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { keptAgenda, overwrittenEdits } from '../../desk/rehearsal/kept_agenda.js';

const item = (id, title = id) => ({ id, title });
const original = { title: 'Sample', settings: { digits: 'arab', admission: 'cards' }, items: [item('a'), item('b')] };
const first = { ...original, sample: true, rehearsal_of: '482913', settings: { digits: 'arab' } };
const rehearsal = { title: 'Edited', sample: true, settings: { digits: 'latn' }, items: [item('a', 'Reworded')] };
const overwritten = (changes) => overwrittenEdits({ first, rehearsal, original: { ...original, ...changes } });

test('voting cards stay on if the original or the rehearsal uses them', () => {
  assert.deepEqual(keptAgenda(rehearsal, original).settings, { digits: 'latn', admission: 'cards' });
  assert.deepEqual(keptAgenda(original, rehearsal).settings, original.settings);
  assert.deepEqual(keptAgenda(rehearsal), { ...rehearsal, sample: false });
});

test('edits made in the rehearsal overwrite nothing, also when they were kept before', () => {
  assert.deepEqual(overwritten({}), { items: [], settings: false });
  assert.deepEqual(overwritten(keptAgenda(rehearsal, original)), { items: [], settings: false });
});

test('items and settings that were added to the original or changed there are named', () => {
  const items = [item('a'), item('b', 'Changed'), item('c')];
  assert.deepEqual(overwritten({ items }), { items: items.slice(1), settings: false });
  assert.deepEqual(overwritten({ branding: { accent: '#104080' } }), { items: [], settings: true });
});
