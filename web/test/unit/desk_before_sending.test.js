import assert from 'node:assert/strict';
import { test } from 'node:test';

import { MAIN_GAPS, gapsOf } from '../../desk/plan/gaps.js';
import { readyMadePlace } from '../../desk/prepare/ready_made.js';
import { untranslatedIn } from '../../desk/translations/printed.js';

const indicator = { id: '0', name: 'Tests', baseline_words: '', targets: [{}] };
const project = {
  number: '1.1',
  planned: true,
  status: 'not-started',
  sign: 'Tests',
  lead: { '': 'Union' },
  by: '2029-06',
  cost: { above: '570', upto: '900' },
  funding: { requested: '900', needed: { above: '570', upto: '900' } },
  sources: [],
  indicators: [indicator],
};

function mainGaps(changes) {
  const objectives = [{ number: '1', indicators: [indicator], projects: [{ ...project, ...changes }] }],
    gaps = gapsOf({ strategy: { end: '2029', indicators: [] }, objectives }).map(({ name }) => name);
  return gaps.slice(
    0,
    gaps.findIndex((name) => !MAIN_GAPS.includes(name)),
  );
}

test('what a funder notices comes before the other gaps', () => {
  assert.deepEqual(mainGaps({}), []);
  assert.deepEqual(mainGaps({ planned: false }), ['project']);
  assert.deepEqual(mainGaps({ status: 'dropped' }), ['project']);
  assert.deepEqual(mainGaps({ by: '2028-12' }), ['idle_year']);
  assert.deepEqual(mainGaps({ lead: { '': '' }, by: '', indicators: [{ ...indicator, targets: [] }] }), [
    'lead',
    'deadline',
    'target',
  ]);
  assert.deepEqual(mainGaps({ cost: { above: '570' }, funding: { requested: '900', needed: { above: '570' } } }), [
    'excess',
    'open_cost',
  ]);
});

test('only texts that the document prints lack a translation', () => {
  const rows = ['مختبر فحص (جديد)', 'مختبر', 'متى الغداء؟', 'تدريب', 'دري'].map((ar) => ({
    original: 'ar',
    current: { ar },
  }));
  assert.deepEqual(untranslatedIn('1. مختبر فحص (جديد) “\u2068تدريب\u2069”', rows, 'en'), [rows[0], rows[3]]);
});

test('a ready-made item does not part items that belong together', () => {
  const items = {
      sex: { role: 'profile' },
      age: { role: 'profile' },
      ideas: {},
      vision: { carries: 'ideas' },
      end: {},
    },
    order = Object.keys(items);
  assert.deepEqual(
    [...order, ''].map((selected) => readyMadePlace(order, items, selected)),
    [2, 2, 4, 4, 5, 5],
  );
});
