// What a client written for release 0.3.0 relies on. This test passes against that release too.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { assertServes } from '../images/client.mjs';
import { hashOf } from '../images/jpeg.mjs';
import { call, create, outcome } from '../support/http.mjs';
import { agendaOf, serve, vote } from './client.mjs';
import { facilitate, join, names, picture, read, runDay, startSurvey } from './features.mjs';

async function started(t) {
  const server = await serve(agendaOf([vote('one')]));
  t.after(() => server.end());
  return server.ready;
}

test('a client of 0.3.0 uses images, cards, questions, categories and project progress', async (t) => {
  const { workshop, desk, token, question } = await runDay(await started(t));
  await assertServes(workshop, picture);
  assert.deepEqual(await read(workshop, 'roster'), { edition: 1, rows: names });
  const { issued, cards } = await read(workshop, 'cards');
  assert.equal(issued, 3);
  assert.deepEqual(
    cards.map(({ card, generation, state }) => `${card} ${generation} ${state}`),
    ['1 1 claimed', '2 2 unclaimed', '3 1 revoked'],
  );

  await desk.act('show', 'page');
  const { welcome } = await join(workshop, { token, compact: true, questions: true });
  assert.equal(welcome.workshop.admission, 'cards');
  assert.equal(welcome.workshop.branding.accent, '#0b6e4f');
  assert.deepEqual(
    welcome.workshop.items.map(({ id, image, speaker_note }) => [id, image.full, speaker_note]),
    [['page', hashOf(picture), undefined]],
  );
  assert.deepEqual(
    welcome.questions.list.map((one) => [one.question, one.votes, one.state]),
    [[question, 1, 'approved']],
  );
  assert.deepEqual(welcome.upvoted, [question]);

  const [, ideas] = (await read(workshop, 'results')).items;
  assert.deepEqual(ideas.rounds[0].result.categories, { تدريب: ['threats'] });
  const { corrected, timeline } = (await facilitate(workshop)).welcome.projects[0].projects['1-1'];
  assert.deepEqual([corrected.lead, timeline[0].status, timeline[0].news], ['Sample lead', 'done', 'Opened']);
  assert.match(await (await call(workshop, 'ballots?format=blt&item=named')).text(), /^3 1$/m);
});

test('a client of 0.3.0 runs a survey, then copies, archives and deletes it', async (t) => {
  const ready = await started(t),
    { workshop, desk, token } = await startSurvey(ready),
    { welcome } = await join(workshop, { token, compact: true });
  assert.equal(welcome.workshop.self_paced, true);
  assert.deepEqual(
    welcome.workshop.items.map(({ status }) => status),
    ['open', 'open'],
  );
  for (const item of ['first', 'second']) await desk.act('close', item);

  const copy = await create(ready, { copy: workshop.code, title: 'Next year' }),
    agenda = await read(copy, 'agenda.json');
  assert.deepEqual([agenda.title, agenda.settings.self_paced, agenda.items.length], ['Next year', true, 2]);
  assert.equal((await call(workshop, 'archive', {})).status, 200);
  assert.equal((await facilitate(workshop)).welcome.workshop.archived, true);
  assert.equal((await call(workshop, 'delete', { again: workshop.code }, { key: ready.admin_key })).status, 200);
  assert.deepEqual(await outcome(call(workshop, 'results')), [404, 'unknown-workshop']);
});
