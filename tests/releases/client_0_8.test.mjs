// What a client written for release 0.8.0 relies on. This test passes against that release too.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { call, create } from '../support/http.mjs';
import { emptyServer } from '../transfer/workshops.mjs';
import { api } from '../workspaces/programme.mjs';
import { agendaOf, vote } from './client.mjs';
import { facilitate, join } from './features.mjs';
import { assertContains, recordPlanning } from './features_0_7.mjs';
import { addRegisterEntries, assertRounds, recordRounds } from './features_0_8.mjs';

test('a client of 0.8.0', async (t) => {
  const { ready } = await emptyServer(t),
    recorded = await recordRounds(ready),
    { votes } = recorded.content;

  await t.test('repeats a vote, replaces its options, and reveals an earlier round', () => {
    assertContains(votes, {
      repeated: {
        current: 2,
        rounds: [{ void: 'Sample test' }, { official: true, scores: { a: 3, b: 2, c: 0 } }],
      },
      'first-list': { replaced_by: 'second-list', rounds: [{ void: 'Sample omission', official: undefined }] },
      'second-list': { replaces: 'first-list' },
      twice: { current: 2, rounds: [{ public: true }, { public: undefined, official: true }] },
    });
  });

  await t.test('adopts both tied options', () => {
    assertContains(votes['second-list'].rounds[0].decision, { options: ['a', 'c'], tie_break: { places: 1 } });
  });

  await t.test('reads who is present, and a quorum of more than half', () => {
    assertContains(votes.twice.rounds[0].attendance, { voted: 5, of: 6, source: 'checked-in', quorum: 5 });
    assertContains(votes.motion.rounds[0], {
      attendance: { of: 7, source: 'head-count' },
      decision: { is: 'rejected', needed: '5', of: '7' },
    });
  });

  await t.test("sees an assistant's request to hide an idea", () => {
    assertContains(votes.ideas.hide_requests, [{ word: 'rumour', item: 'last' }]);
  });

  await t.test('uses Vote again on an open vote, which a second console then cannot do', async () => {
    await assertRounds(ready, recorded);
    const second = await facilitate({ listen: ready.listen, ...recorded }),
      command = { type: 'act', do: 'void', item: 'last', round: 1, then: 'repeat', text: 'Sample test' };
    assertContains(await second.ask(command), { type: 'refused', reason: 'wrong-round' });
  });

  await t.test('downloads the one-page result', async () => {
    const workshop = await create(ready, agendaOf([vote('only')])),
      [desk, voter] = [await facilitate(workshop), await join(workshop)];
    await desk.act('open', 'only');
    await voter.cast('only', { choice: 'a' });
    await desk.act('close', 'only');
    const { check } = (await facilitate(workshop)).welcome.workshop.items[0],
      page = await (await call(workshop, 'report.html?layout=page')).text();
    assert.deepEqual([page.includes(check), page.includes('Merkle')], [true, false]);
  });

  await t.test("withdraws a review's decision, and says who decided a revision", async () => {
    const { register } = (await recordPlanning(ready, addRegisterEntries)).content;
    assertContains(register.decisions[1], { outcome: 'stops', withdrawn: { reason: 'Sample annulment' } });
    assertContains(register.revisions[0], { field: 'vision', causes: [{ decided_by: 'Sample committee' }] });
    assert.match((await api(ready, 'projects')).today, /^\d{4}-\d\d-\d\d$/);
  });
});
