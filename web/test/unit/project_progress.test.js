// When a project is overdue, and which news is its latest.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { delayOf, latestNews } from '../../shared/project_progress.js';

process.env.TZ = 'Asia/Hebron';

test('a project is delayed from the days that the server names, whatever its deadline and status say', () => {
  const project = { start_overdue_from: '2027-02-01', overdue_from: '2027-04-01' };
  assert.deepEqual(
    ['2027-01-31', '2027-02-01', '2027-03-31', '2027-04-01'].map((today) => delayOf(project, today)),
    [undefined, 'start-overdue', 'start-overdue', 'overdue'],
  );
  assert.equal(delayOf({ by: '2027-03', status: 'not-started' }, '2030-01-01'), undefined);
});

test('the latest news outlasts a later change of status, and is translated if it can be', () => {
  const timeline = [
    { at: 0, status: 'in-progress', news: 'old' },
    { at: Date.parse('2027-05-02'), status: 'in-progress', news: 'new', translations: { fr: 'nouveau' } },
    { at: Date.parse('2027-06-01'), status: 'done' },
  ];
  assert.deepEqual(latestNews({ timeline }, 'fr'), { text: 'nouveau', date: '2027-05-02' });
  assert.equal(latestNews({ timeline }, 'es').text, 'new');
  assert.equal(latestNews({}, 'en'), null);
});

test('days are those of the hall, not of UTC', () => {
  const after_midnight = Date.parse('2027-01-15T22:30:00Z');
  assert.equal(latestNews({ timeline: [{ at: after_midnight, news: 'new' }] }, 'en').date, '2027-01-16');
});
