// A self-paced survey in the no-JavaScript client.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { survey, surveyAgenda } from '../browser/room/survey.mjs';
import { join } from './visitor.mjs';

test('a survey is answered, skipped, resumed, changed and completed', async (t) => {
  const { running, forEachVote, ballots } = await survey(t, surveyAgenda(4, { q3: { secrecy: 'secret' } }), [
    '--public-url',
    'https://vote.example.org',
  ]);
  const waiting = await join(running),
    returns = () => waiting.visitor.open(`/plain/${running.code}?lang=en`);
  assert.match(waiting.text, /has not started yet/);
  await forEachVote('open');
  await forEachVote('countdown', { seconds: 50 * 86400, then: 'close' });
  const slide = await returns();
  assert.deepEqual([slide.text.includes('Welcome'), slide.next], [true, undefined]);
  const first = await slide.follow('item=q1');
  assert.match(first.text, /1 of 4 .*Open until \d{4}-\d\d-\d\d \d\d:\d\d UTC.*Next Skip/);
  assert.match((await first.send({ do: 'send' })).text, /Answer the question or tap “Skip”/);
  await (await first.send({ choice: 'lab' })).send({ do: 'abstain' });

  const third = await returns();
  assert.match(third.text, /3 of 4/);
  assert.match((await third.follow('show=summary')).text, /Some questions are left/);
  const again = await (await (await third.follow('item=q2')).follow('item=q1')).follow('show=paper');
  assert.equal(again.entered.choice, 'lab');
  await again.send({ choice: 'export' });
  const done = await (await third.send({ choice: 'design' })).send({ choice: 'design' });
  assert.match(done.text, /Survey complete.*1 Answered .*2 Skipped .*3 Recorded .*4 Answered/);
  assert.equal((await returns()).view, 'survey');

  await forEachVote('close');
  assert.match((await returns()).text, /The survey has ended/);
  assert.deepEqual(
    (await ballots()).filter(([item]) => item !== 'q3'),
    [
      ['q1', { choice: 'lab' }],
      ['q2', {}],
      ['q1', { choice: 'export' }],
      ['q4', { choice: 'design' }],
    ],
  );
});
