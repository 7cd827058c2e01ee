// What a client written for release 0.9.0 relies on. This test passes against that release too.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { create, readJson } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import { emptyServer } from '../transfer/workshops.mjs';
import { agendaOf, vote } from './client.mjs';
import { facilitate, join } from './features.mjs';
import { assertContains, recordPlanning } from './features_0_7.mjs';
import { recordRounds } from './features_0_8.mjs';
import { addProgressEntries, assertAssembly, recordAssembly } from './features_0_9.mjs';

const itemsOf = async (workshop) =>
  Object.fromEntries((await facilitate(workshop)).welcome.workshop.items.map((item) => [item.id, item]));

test('a client of 0.9.0', async (t) => {
  const { ready } = await emptyServer(t),
    recorded = await recordAssembly(ready),
    { votes } = recorded.content;

  await t.test('counts the hands of members without a phone, and their abstentions', () => {
    assertContains(votes.statutes, { hands: { y: 2, '': 2 }, scores: { y: 5, n: 0 }, attendance: { voted: 7 } });
  });

  await t.test('corrects the number present, which decides the motion', () => {
    assertContains(votes.statutes, { attendance: { of: 7 }, decision: { is: 'adopted' } });
    assert.ok(votes.statutes.notices.includes('present-corrected'));
  });

  await t.test('reads a quorum of those present', async () => {
    assertContains(votes.accounts.attendance, { voted: 1, of: 7, quorum: 6, quorum_of: 'present', quorum_met: true });
    await assertAssembly(ready, recorded);
  });

  await t.test('reads the history of a replaced vote, and which options are hidden', async () => {
    const workshop = { listen: ready.listen, ...(await recordRounds(ready)) };
    await (await facilitate(workshop)).act('cover', 'ideas', { word: 'rumour', text: 'Sample reason' });
    const items = await itemsOf(workshop);
    assertContains(items['second-list'].rounds[0], { earlier: [{ item: 'first-list', round: 1, added: ['c'] }] });
    assert.equal(items['second-list'].rounds[0].history[0].n, 3);
    assert.deepEqual([items.twice.rounds[1].numbered, items.repeated.rounds[1].numbered], [true, undefined]);
    assert.deepEqual(items.last.placeholders, ['rumour']);
  });

  await t.test('reads how many people gave each option points', async () => {
    const workshop = await create(ready, agendaOf([vote('points', 'dots', { params: { dots: 3 } })])),
      desk = await facilitate(workshop);
    await desk.act('open', 'points');
    for (const points of [{ a: 3 }, { a: 1, b: 2 }]) await (await join(workshop)).cast('points', { points });
    await desk.act('close', 'points');
    await until('the count has finished', async () => {
      const [tally] = (await facilitate(workshop)).welcome.tallies;
      return String(tally.supporters) === '2,1,0';
    });
  });

  await t.test('puts a project on hold, and says when another was finished', async () => {
    const { plan } = await recordPlanning(ready, addProgressEntries),
      { objectives } = await readJson({ listen: ready.listen, ...plan }, 'register'),
      projects = objectives.flatMap((objective) => objective.projects),
      projectOf = (wanted) => projects.find(({ id }) => id === wanted);
    assertContains(projectOf('added'), { status: 'in-progress', on_hold: true });
    assertContains(projectOf('project/tables/1/1-1'), {
      status: 'done',
      completion: { timing: 'late', by: '2026-02-10' },
    });
  });
});
