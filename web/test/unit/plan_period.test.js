import assert from 'node:assert/strict';
import { test } from 'node:test';

import { missingFromReport } from '../../desk/plan/period.js';

test('a report names the later projects and updates that it leaves out', () => {
  const dated = ['same', 'done', 'paid'].map((id) => ({ id, status: 'in-progress', spent: '5' })),
    updates = [
      { ...dated[1], status: 'done' },
      { ...dated[2], spent: '9' },
    ],
    projects = [{ id: 'new', status: 'not-started' }];
  assert.deepEqual(missingFromReport([dated[0], ...updates, ...projects], dated), { projects, updates });
});
