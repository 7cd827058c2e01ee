// Paper ballots over the protocol: what counts, who was present, and what the documents say.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { openAssistant } from '../support/assistant.mjs';
import { Facilitator, connect } from '../support/client.mjs';
import { call, readJson } from '../support/http.mjs';
import { assertPilesCountOnce, assertRecountAgrees, lastRound, pileOf, pilesAgenda } from '../support/piles.mjs';
import { Server } from '../support/server.mjs';
import { textOf } from './documents.mjs';
import { unzipped } from './word_file.mjs';

const A = { choice: 'a' },
  B = { choice: 'b' },
  SPOILED = { spoiled: true };
const groups = ['north', 'south'].map((id) => ({ id, name: id }));
const groupOf = (at) => groups[at % 2].id;
const times = (length, make) => Array.from({ length }, (_, at) => make(at));

async function start(t, items, more) {
  const server = await Server.start(agendaOf(items, more));
  t.after(() => server.stop());
  const desk = await Facilitator.open(server);
  async function hold(item, during, mode) {
    if (mode) await desk.act('paper', { item, mode });
    await desk.act('open', { item });
    await during(item);
    await desk.act('close', { item });
    return lastRound(server, item);
  }
  return { server, desk, hold };
}

async function documentText(server, name) {
  const file = Buffer.from(await (await call(server, `${name}?lang=en`)).arrayBuffer());
  return textOf(name.endsWith('x') ? [...unzipped(file).values()].join(' ') : String(file)).replace(/\s+/g, ' ');
}
const entriesOf = async (server, type) =>
  (await server.log('jsonl'))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .filter((entry) => entry.type === type);
const attendanceOf = async (server) => (await server.workshops())[0].participants;

test('a pile counts once or not at all across kills, repeats and a simultaneous close', async (t) => {
  const { server } = await start(t, pilesAgenda.items);
  await assertPilesCountOnce(
    () => server,
    () => server.kill().then(() => server.restart()),
  );
});

test('sixty papers give the result of sixty phones, also by group, and are logged in another order', async (t) => {
  const { server, desk, hold } = await start(
    t,
    ['paper', 'phones'].map((id) => poll(id, { method: 'dots', params: { dots: 9 } })),
    { groups },
  );
  const ballots = times(60, (at) => (at === 7 ? {} : { points: { a: 1 + (at % 5), b: 1 + (at % 4) } })),
    pile = pileOf('paper', ballots, groupOf),
    paper = await hold('paper', () => desk.act('pile', pile));
  assert.equal(await attendanceOf(server), 60);
  const phones = await hold('phones', (item) =>
    Promise.all(ballots.map(async (ballot, at) => (await connect(server, { group: groupOf(at) })).cast(item, ballot))),
  );
  assert.equal(paper.groups.length, 2);
  assert.deepEqual([paper.result, paper.groups, paper.voters], [phones.result, phones.groups, 60]);
  const [logged] = await entriesOf(server, 'pile');
  assert.equal(logged.channel, 'paper');
  assert.notDeepEqual(logged.papers, pile.papers);
  await assertRecountAgrees(server);
});

for (const secrecy of ['pseudonymous', 'secret'])
  test(`only whole, added piles count, and every document has the paper and spoiled ballots (${secrecy})`, async (t) => {
    const { server, desk, hold } = await start(t, [poll('v', { secrecy })]),
      assistant = await openAssistant(server);
    const { result, channels } = await hold('v', async (item) => {
      const phone = await connect(server),
        [kept, withdrawn] = [pileOf(item, [A, A, B, {}, SPOILED, SPOILED]), pileOf(item, [B, SPOILED])];
      assert.equal((await phone.cast(item, SPOILED)).reason, 'invalid-ballot');
      await phone.cast(item, A);
      await assert.rejects(desk.act('pile', pileOf(item, [A, { choice: 'c' }])), /invalid-ballot/);
      await assert.rejects(desk.act('pile', { ...kept, count: 7 }), /count must/);
      await assert.rejects(assistant.act('pile', kept), /not-allowed/);
      await assistant.act('pile', { ...pileOf(item, [B]), state: 'ready' });
      for (const pile of [kept, withdrawn]) await desk.act('pile', pile);
      const withdrawal = { item, pile: withdrawn.pile, state: 'withdrawn' };
      await assert.rejects(assistant.act('pile', withdrawal), /not-allowed/);
      await desk.act('pile', withdrawal);
      await assert.rejects(desk.act('pile', withdrawn), /already/);
      assert.doesNotMatch(JSON.stringify(phone.messages), /piles/);
    });
    assert.deepEqual(
      [result.scores, result.turnout.empty, result.turnout.spoiled, channels.paper],
      [{ a: 3, b: 1 }, 3, 2, 6],
    );
    await desk.act('reveal', { item: 'v' });
    for (const name of ['report.html', 'strategy.docx', 'slides.pptx', 'log.xlsx', 'votes.xlsx', 'votes.csv']) {
      const text = await documentText(server, name);
      assert.ok(/Paper ballots: 6\.[^]*Spoiled papers among them: 2\./.test(text), name);
      assert.ok(!/Abstentions \(blank\):? 3/.test(text), name);
    }
    assert.deepEqual((await documentText(server, 'report.html')).match(/(?<=Paper ballots )(added|withdrawn): \d/g), [
      'added: 6',
      'added: 2',
      'withdrawn: 2',
    ]);
    for (const name of ['votes.csv', 'log.csv'])
      assert.equal((await server.read(name)).match(/,spoiled,/g).length, 2, name);
    await assertRecountAgrees(server);
    if (secrecy !== 'secret') return;
    const papers = (await entriesOf(server, 'pile')).flatMap((entry) => entry.papers ?? []);
    assert.equal(new Set(papers.map((paper) => `${Object.keys(paper)} ${paper.sealed.length}`)).size, 1);
    assert.doesNotMatch(
      JSON.stringify([papers.map(Object.keys), (await entriesOf(server, 'opened')).map(Object.keys)]),
      /group|pile|channel/,
    );
  });

test('twenty people who change to paper or to the tablet stay twenty', async (t) => {
  const { server, desk, hold } = await start(
      t,
      times(5, (at) => poll(`v${at}`)),
      { groups },
    ),
    key = desk.welcome.pages.tablet.url.split('tablet=')[1],
    phones = await Promise.all(times(20, (at) => connect(server, { group: groupOf(at) })));
  const onPaper = (item) =>
      desk.act(
        'pile',
        pileOf(
          item,
          times(20, () => A),
          () => 'north',
        ),
      ),
    onTablet = (item) =>
      Promise.all(times(20, async () => (await connect(server, { key, group: 'south' })).cast(item, A)));
  await hold('v0', async (item) => {
    await phones[0].cast(item, A);
    await assert.rejects(desk.act('paper', { item, mode: 'only' }), /new round/);
  });
  const rounds = [
    await hold('v1', onPaper),
    await hold(
      'v2',
      async (item) => {
        assert.equal((await phones[0].cast(item, B)).reason, 'on-paper');
        await onPaper(item);
      },
      'only',
    ),
    await hold('v3', onTablet, 'only'),
  ];
  for (const { ballots, voters } of rounds) assert.deepEqual([ballots, voters], [20, 20]);
  assert.match(await documentText(server, 'strategy.docx'), /Total ?20(?!\d)/);
  const report = await documentText(server, 'report.html');
  assert.doesNotMatch(report, /20 on the tablet/);
  assert.match(report, /Larger groups may be combined too/);
  await hold('v4', onTablet);
  assert.equal(await attendanceOf(server), 20);
  await assertRecountAgrees(server);
});

test('papers need cards that are on paper, whose phones are refused; a paper-only round covers all cards', async (t) => {
  const { server, desk, hold } = await start(t, [poll('mixed'), poll('only')], {
    groups,
    settings: { admission: 'cards' },
  });
  for (const { id } of groups) await desk.act('cards', { count: 3, group: id });
  const { cards } = await readJson(server, 'cards'),
    phones = await Promise.all([0, 1].map((at) => connect(server, { card: cards[at].code }))),
    isRefused = (pile) => assert.rejects(desk.act('pile', pile), /more papers than/);
  for (const card of [1, 4]) await desk.act('card_mode', { card, mode: 'paper' });
  assert.equal(await attendanceOf(server), 3);
  await hold('mixed', async (item) => {
    await assert.rejects(desk.act('card_mode', { card: 2, mode: 'paper' }), /between rounds/);
    assert.equal((await phones[0].cast(item, A)).reason, 'on-paper');
    const room = await desk.connection.next((message) => message.type === 'room' && message.item === item);
    assert.equal(room.attendance.of, 3, 'two cards on paper, and the other phone');
    await isRefused(pileOf(item, [A, A, A]));
    await isRefused(pileOf(item, [A, A], () => 'north'));
    await desk.act('pile', pileOf(item, [A, A], groupOf));
    assert.equal((await phones[1].cast(item, B)).type, 'receipt');
  });
  // Changing sides and reopening the round gives nobody a second vote.
  await desk.act('card_mode', { card: 1, mode: 'phone' });
  for (const card of [2, 3]) await desk.act('card_mode', { card, mode: 'paper' });
  await hold('mixed', async (item) => {
    assert.equal((await phones[0].cast(item, A)).reason, 'on-paper');
    await isRefused(pileOf(item, [B]));
  });
  await hold(
    'only',
    async (item) => {
      await desk.act(
        'pile',
        pileOf(
          item,
          times(6, () => A),
          groupOf,
        ),
      );
      await isRefused(pileOf(item, [B]));
    },
    'only',
  );
  assert.equal(await attendanceOf(server), 6);
  await assertRecountAgrees(server);
});

test('working groups whose projects were typed from paper have responded', async (t) => {
  const { server, desk, hold } = await start(t, [poll('tables', { method: 'sheets' })]);
  await hold('tables', (item) => desk.act('project', { item, option: 'a-1', base: 0, set: { what: 'A lab' } }), 'only');
  const report = await documentText(server, 'report.html');
  assert.match(report, /1 of 2/);
  assert.doesNotMatch(report, /No votes counted|No ballots were counted/);
  await assertRecountAgrees(server);
});

test('a timer leaves a vote open while a pile is unfinished, even after its teller has disconnected', async (t) => {
  const { server, desk } = await start(t, [poll('v'), poll('other')]),
    assistant = await openAssistant(server);
  for (const item of ['v', 'other']) await desk.act('open', { item });
  await desk.act('countdown', { item: 'v', seconds: 600, then: 'close' });
  await assistant.act('pile', { item: 'v', pile: 'p', state: 'typing', count: 12 });
  assistant.close();
  await desk.connection.next(({ items }) => items?.[0]?.then === 'warn');
  for (const item of ['v', 'other']) await desk.act('countdown', { item, seconds: 1, then: 'close' });
  await desk.connection.next(({ items }) => items?.[0]?.status === 'closed');
  assert.equal((await lastRound(server, 'v')).status, 'open');
});

test('an unused card goes on paper during a poll, which then waits for it and is out of the members', async (t) => {
  const { server, desk, hold } = await start(t, [poll('v', { decides: false })], {
    settings: { admission: 'cards' },
    meeting: { members: 4 },
  });
  await desk.act('cards', { count: 6 });
  const { cards } = await readJson(server, 'cards');
  const { voters, result } = await hold('v', async (item) => {
    await desk.act('countdown', { item, seconds: 600, then: 'close' });
    await desk.act('card_mode', { card: 1, mode: 'paper' });
    await desk.connection.next(({ items }) => items?.[0]?.then === 'warn');
    await desk.connection.next((message) => message.cards?.on_paper === 1);
    await assert.rejects(desk.act('card_mode', { card: 1, mode: 'phone' }), /between rounds/);
    assert.equal((await (await connect(server, { card: cards[0].code })).cast(item, A)).reason, 'on-paper');
    await desk.act('pile', pileOf(item, [A]));
  });
  assert.deepEqual([voters, result.decision.is], [4, 'opinion']);
  assert.match(await documentText(server, 'report.html'), /on paper 1/);
  await assertRecountAgrees(server);
});

test('without cards, a timer waits for as many papers as an earlier vote had', async (t) => {
  const { desk, hold } = await start(t, [poll('first'), poll('v')]);
  await hold('first', (item) => desk.act('pile', pileOf(item, [A])));
  await desk.act('open', { item: 'v' });
  await desk.act('countdown', { item: 'v', seconds: 600, then: 'close' });
  assert.equal((await desk.connection.next(({ items }) => items?.[0]?.ends)).items[0].then, 'warn');
});
