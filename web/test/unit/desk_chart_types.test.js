// A vote's chart type in the console.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { chartsFor } from '../../desk/editor/chart_types.js';
import { derivedVote } from '../../desk/editor/derived_vote.js';
import { edited } from './drafts.js';

const options = ['a', 'b'].map((id) => ({ id, text: `Option ${id}` }));
const poll = { id: 'poll', kind: 'vote', title: 'Which?', method: 'plurality', params: {}, options, chart: 'donut' };

test('every method with summed results offers charts, and only a single choice offers the donut', () => {
  const table = readFileSync(new URL('../../../server/record/counting/methods.inc', import.meta.url), 'utf8');
  const methods = [...table.matchAll(/^SAWT_METHOD\((\w+), (\w+), (\w+)/gm)];
  assert.ok(methods.length > 0);
  for (const [, method, ballot, result] of methods) {
    assert.equal(chartsFor(method).includes('bars'), result === 'sums', method);
    assert.equal(chartsFor(method).includes('donut'), ballot === 'choice', method);
  }
});

test('the form keeps the chart unless it is set to automatic or the new method lacks it', () => {
  const saved = (changes) => edited(poll, changes).what.chart;
  assert.equal(saved({ question: 'Which one?' }), 'donut');
  assert.equal(saved({ chart: '' }), undefined);
  assert.equal(saved({ method: 'approval' }), undefined);
  assert.equal(saved({ method: 'approval', chart: 'bars' }), 'bars');
});

test('a derived vote keeps the chart if its method offers it', () => {
  assert.equal(derivedVote(poll, { id: 'runoff', options }).chart, 'donut');
  assert.equal(derivedVote(poll, { id: 'next', method: 'dots' }).chart, undefined);
  assert.equal(derivedVote({ ...poll, chart: 'bars' }, { id: 'next', method: 'dots' }).chart, 'bars');
});
