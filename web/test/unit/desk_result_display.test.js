import assert from 'node:assert/strict';
import { test } from 'node:test';

import { displayOf } from '../../desk/editor/result_display.js';
import { weightProtectionChanges } from '../../desk/settings/settings_edit.js';

const plain = { group_limit: 5, groups: [] },
  weighted = { ...plain, groups: [{ id: 'makers', weight: 2 }] },
  vote = { id: 'v', kind: 'vote', method: 'dots', status: 'waiting', round: 1 };

test('a live vote has a chart while it is open, unless one weight or number could identify a voter', () => {
  for (const [fields, workshop, expected] of [
    [{}, plain, 'live'],
    [{ method: 'number' }, plain, 'at_close'],
    [{ secrecy: 'secret' }, plain, 'hidden'],
    [{ results: 'hidden' }, plain, 'hidden'],
    [{}, weighted, 'at_close'],
    [{ params: { group_weights: {} } }, weighted, 'live'],
    [{ secrecy: 'named' }, weighted, 'live'],
    [{ method: 'words' }, weighted, 'live'],
  ])
    assert.equal(displayOf({ ...vote, results: 'live', ...fields }, workshop), expected, JSON.stringify(fields));
});

test('adding weights holds a live vote’s results, and changing them keeps the facilitator’s choice', () => {
  const items = { v: { ...vote, results: 'live' } },
    changes = (workshop, what) => weightProtectionChanges({ workshop, items, tallies: {} }, [{ do: 'agenda', what }]);
  const [{ what }] = changes(plain, weighted);
  assert.equal(what.results, 'hidden');
  assert.deepEqual(changes(weighted, weighted), []);
  assert.deepEqual(changes(plain, { title: 'Renamed' }), []);
});
