// The first ballot, which comes with the phone's page, and what that fetches after itself: that it is there before it is needed, and
// what happens where the network loses it. And a workshop that asks for no group.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { agenda } from './room/agenda.mjs';
import { storedBallots } from './room/ballots.mjs';
import { kinds, kindsAgenda } from './room/kinds.mjs';
import { Link } from './room/link.mjs';
import { Phone } from './room/people.mjs';
import { recount } from './room/recount.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';
import { Witness } from './room/witness.mjs';

inEachEngine(
  'the first ballot',
  (place) => {
    test('of each kind is filled in with the page alone, and goes out when the server answers', async (t) => {
      const running = await server(t, kindsAgenda());
      const byWire = await facilitator(t, running);
      const seen = new Set();
      for (const { method, ballot } of kinds) {
        const form = byWire.welcome.workshop.items.find(({ id }) => id === method).form.ballot;
        if (seen.has(form) || !seen.add(form)) continue;
        await byWire.act('open', { item: method });
        const link = await Link.open({ port: running.port }),
          phone = new Phone(await (await place.context(t)).page());
        atEnd(t, () => link.close());
        link.requestsAllowed = 1;
        await phone.page.raw.goto(running.address('phone', { port: link.port }), { waitUntil: 'commit' });
        await phone.click('[data-group="tanneries"]');
        await phone.seesPaper();
        await phone.marks(ballot);
        await phone.send();
        assert.equal(await phone.page.eval(() => document.body.dataset.link), 'connecting');
        link.flow();
        await phone.isKnown();
        await phone.confirmsUnusedPoints();
        await phone.seesState('counted');
        const last = (await storedBallots(running)).at(-1);
        assert.deepEqual([last.item, last.group, phone.page.errors], [method, 'tanneries', []]);
        await phone.page.close();
      }
      assert.equal(seen.size, 10, 'every form was met');
    });
  },
  ['chromium'],
);

test('the page holds nobody, no text ends its data, and it is fetched once in a vote', async (t) => {
  const plan = agenda();
  plan.items[1].title = '</script><!-- $& /plain?';
  const running = await server(t, plan),
    byWire = await facilitator(t, running),
    page = (headers) => fetch(`http://127.0.0.1:${running.port}/${running.code}`, { headers }),
    stateIn = async (answer) => JSON.parse(/id="now">(.*?)<\/script>/.exec(await answer.text())[1]);
  assert.deepEqual((await stateIn(await page())).items, [], 'nothing of what was not shown');
  await byWire.act('open', { item: 'one' });
  const first = await page(),
    has = { 'if-none-match': first.headers.get('etag') };
  assert.equal((await stateIn(first)).items[0].title, plan.items[1].title);
  assert.equal(recount(await running.log('jsonl')).entries.length, 2, 'nobody has joined by fetching it');
  await byWire.act('countdown', { item: 'one', seconds: 0 });
  assert.equal((await page(has)).status, 304);
  await byWire.act('close', { item: 'one' });
  assert.equal((await page(has)).status, 200);

  const guarded = await server(t, { ...plan, settings: { long_code: true } });
  assert.match(await guarded.get(`/${guarded.code}`), /id="now"><\/script>/, 'six digits do not do for a long code');
});

inEachEngine('the controls of a kind', (place) => {
  test("are there before the vote is opened, and the vote goes on without the network's help", async (t) => {
    const running = await server(t, kindsAgenda());
    const byWire = await facilitator(t, running);
    const witness = await Witness.open(running.port);
    atEnd(t, () => witness.close());
    const phone = await Phone.open(await place.context(t), running, { port: witness.port, group: 'tanneries' });
    await phone.seesView('waiting');
    const parts = new Set(kinds.map(({ part }) => part).filter(Boolean));
    await until('all parts that the agenda needs are there', () =>
      [...parts, 'results'].every((part) =>
        witness.answers.some(({ path, status }) => path.startsWith(`/m/${part}-`) && status === 200),
      ),
    );
    witness.loses = (path) => path.startsWith('/m/');
    await byWire.act('open', { item: 'schulze' });
    await phone.seesVote('تصويت: schulze');
    await phone.seesPaper();
    await phone.votes({ ranking: ['lab', 'export'] });
    await byWire.act('close', { item: 'schulze' });
    await byWire.act('reveal', { item: 'schulze' });
    await phone.seesView('results');
    await phone.sees(
      'the result needs no network either',
      () => document.querySelectorAll('[data-view="results"] [data-option]').length === 4,
    );
  });

  test('are tried again where the network loses them, and the phone says so', async (t) => {
    const running = await server(t, kindsAgenda());
    const byWire = await facilitator(t, running);
    const witness = await Witness.open(running.port);
    atEnd(t, () => witness.close());
    witness.loses = (path) => path.startsWith('/m/') && !path.startsWith('/m/encryption-');
    const phone = await Phone.open(await place.context(t), running, { port: witness.port, group: 'tanneries' });
    await byWire.act('open', { item: 'score' });
    await phone.seesVote('تصويت: score');
    await phone.sees('the phone says that loading goes on, and offers another way', () => {
      const again = document.querySelector('main [data-action="reload"]');
      return document.querySelector('main [data-paper]').dataset.paper === 'coming' && again && !again.hidden;
    });
    witness.loses = () => false;
    await phone.seesPaper();
    await phone.votes({ scores: { lab: 8 } });
    assert.deepEqual(
      (await storedBallots(running)).map(({ ballot }) => ballot),
      [{ scores: { lab: 8 } }],
    );
  });
});

inEachEngine('a phone in a workshop that asks for no group', (place) => {
  test('may go on without one, and stays so', async (t) => {
    const running = await server(t, agenda({ groupRequired: false }));
    const byWire = await facilitator(t, running);
    const phone = new Phone(await (await place.context(t)).page());
    await phone.page.open(running.address('phone'));
    await phone.seesView('group');
    await phone.click('[data-action="no-group"]');
    await phone.seesView('waiting');
    await phone.page.reload();
    await phone.seesView('waiting');
    await byWire.act('open', { item: 'one' });
    await phone.seesVote('ما الأولوية الأولى؟');
    await phone.votes({ choice: 'lab' });
    const [entry] = await storedBallots(running);
    assert.equal(entry.group, undefined);
    await byWire.act('close', { item: 'one' });
    await byWire.act('show', { view: 'join' });
    await phone.seesView('waiting');
    await phone.click('[data-action="change-group"]');
    await phone.joins('designers');
    await phone.seesView('waiting');
  });
});
