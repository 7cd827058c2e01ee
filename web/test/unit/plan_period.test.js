import assert from 'node:assert/strict';
import { test } from 'node:test';

import { missingFromReport, reportToReplace } from '../../desk/plan/period.js';

test('a report names the later projects, updates and commitments that it leaves out', () => {
  const dated = ['same', 'done', 'paid', 'funded'].map((id) => ({
      id,
      status: 'in-progress',
      spent: '5',
      funding: { committed: '0' },
    })),
    updates = [
      { ...dated[1], status: 'done' },
      { ...dated[2], spent: '9' },
    ],
    funding = [{ ...dated[3], funding: { committed: '25000' } }],
    projects = [{ id: 'new', status: 'not-started' }];
  assert.deepEqual(missingFromReport([dated[0], ...updates, ...funding, ...projects], dated), {
    projects,
    updates,
    funding,
  });
});

test('a withdrawn report lends its period to the next one with the same date', () => {
  const issued = { from: '2027-02-01', to: '2027-06-30' },
    withdrawn = { ...issued, withdrawn: { reason: 'A typing error' } };
  assert.equal(reportToReplace([withdrawn], '2027-06-30'), withdrawn);
  assert.equal(reportToReplace([withdrawn], '2027-07-05'), undefined);
  assert.equal(reportToReplace([withdrawn, issued], '2027-06-30'), undefined);
});
