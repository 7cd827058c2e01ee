// When a project is overdue, and which news is its latest.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { isOverdue, latestNews } from '../../shared/project_progress.js';

process.env.TZ = 'Asia/Hebron';

test('a project is overdue from the day after its day or month, unless it is finished or annulled', () => {
  const on = (day, project) => isOverdue(project, Date.parse(`${day}T12:00:00Z`));
  assert.deepEqual([on('2027-03-31', { by: '2027-03' }), on('2027-04-01', { by: '2027-03' })], [false, true]);
  assert.deepEqual([on('2027-03-15', { by: '2027-03-15' }), on('2027-03-16', { by: '2027-03-15' })], [false, true]);
  for (const more of [{ status: 'done' }, { status: 'dropped' }, { void: true }, { by: undefined }])
    assert.equal(on('2030-01-01', { by: '2027-03', ...more }), false);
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
  assert.equal(isOverdue({ by: '2027-01-15' }, after_midnight), true);
  assert.equal(isOverdue({ by: '2027-01-15' }, after_midnight - 3_600_000), false);
  assert.equal(latestNews({ timeline: [{ at: after_midnight, news: 'new' }] }, 'en').date, '2027-01-16');
});
