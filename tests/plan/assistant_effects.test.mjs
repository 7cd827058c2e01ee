// No sequence of an assistant's commands changes a vote that decides something and has opened.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { chances } from '../kill/chance.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { openAssistant } from '../support/assistant.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { readJson } from '../support/http.mjs';
import { assertRecountAgrees } from '../support/piles.mjs';
import { seed } from '../support/random.mjs';
import { Server } from '../support/server.mjs';

const LONG_IDEA = 'train the young tanners of the town';
const IDEAS = ['exports', 'laboratory', 'testing', LONG_IDEA, 'loans', 'insult'];
const CANDIDATES = ['first', 'first', 'first', 'second', 'second', 'third'];
const DECIDING = ['chair', 'priorities', 'motion'];
const REASON = 'Sample reason';

const from = (...options) => [{ item: 'ideas', round: 1, options }];
const written = (id, more) => poll(id, { method: 'words', options: undefined, ...more });

/** The ideas reach later votes in every way that hiding can follow. The last one reaches none. */
const LATER_VOTES = [
  poll('priorities', {
    carries: 'ideas',
    options: [
      { id: 'a', text: 'Exports', from: from('exports') },
      { id: 'b', text: 'A shared laboratory', detail: 'Also for testing', from: from('laboratory', 'testing') },
      { id: 'c', text: 'Loans' },
    ],
  }),
  poll('motion', { title: `Shall we ${LONG_IDEA}?` }),
];

async function openMeeting(t) {
  const server = await Server.start(
    agendaOf([written('ideas', { as: 'cards' }), written('chair', { decides: true, params: { max_words: 1 } })]),
    ['--messages-per-10s', '100000'],
  );
  t.after(() => server.stop());
  const desk = await Facilitator.open(server),
    voters = await Promise.all(IDEAS.map(() => connect(server))),
    act = (command, item, more) => desk.connection.request({ type: 'act', do: command, item, ...more });
  async function hold(item, ballotOf) {
    await desk.act('open', { item });
    for (const [at, voter] of voters.entries()) assert.equal((await voter.cast(item, ballotOf(at))).type, 'receipt');
  }
  await hold('ideas', (at) => ({ words: [IDEAS[at]] }));
  await desk.act('close', { item: 'ideas' });
  for (const what of LATER_VOTES) await desk.act('add', { what });
  const assistant = (await openAssistant(server)).connection;
  return {
    server,
    act,
    hold: (item) => hold(item, (at) => (item === 'chair' ? { words: [CANDIDATES[at]] } : { choice: 'ab'[at % 2] })),
    assist: (command, more) => assistant.request({ type: 'act', do: command, ...more }),
    async items() {
      const console_page = await connect(server, { role: 'facilitator', key: server.keys.facilitator });
      console_page.close();
      return Object.fromEntries(console_page.welcome.workshop.items.map((one) => [one.id, one]));
    },
  };
}

/** What voters read, what they cast and what it decided. */
async function decisionsOf(meeting, ids) {
  const [items, { items: results }] = await Promise.all([meeting.items(), readJson(meeting.server, 'results')]);
  return ids.map((id) => ({
    title: items[id].title,
    options: items[id].options?.map((one) => [one.id, one.text, one.detail]),
    rounds: results
      .find((one) => one.id === id)
      .rounds.map(({ ballots, result, decision }) => ({ ballots, result, decision })),
  }));
}

function randomCommand(random) {
  const item = random.of(['ideas', 'ideas', 'chair']),
    word = random.of(item === 'ideas' ? IDEAS : CANDIDATES),
    topic = random.of(['one', 'two']),
    pile = { item: random.of(DECIDING), pile: topic, count: 1, papers: [{ ballot: { choice: 'a' } }] };
  return random.of([
    ['cover', { item, word, text: REASON }],
    ['cover', { item, word, text: REASON }],
    ['uncover', { item, word }],
    ['hide_request', { item, word }],
    ['sort', { item, options: [word], what: { topic, new: random.in(0.5) } }],
    ['sort', { item, what: { from: topic } }],
    ['retitle', { item, what: { topic, title: 'Renamed' } }],
    ['flipchart', { item, options: [word], what: { remove: random.in(0.3) } }],
    ['pile', { ...pile, state: random.of(['ready', 'added']) }],
    ['pile', { item: pile.item, pile: topic, state: 'withdrawn' }],
  ]);
}

for (const own_seed of [0, 1, 2].map((at) => seed * 100 + at))
  test(`an assistant changes no option, ballot or verdict (seed ${own_seed})`, async (t) => {
    const random = chances(own_seed),
      meeting = await openMeeting(t),
      opened = [],
      accepted = new Set();
    for (let stage = 0; stage < 8; stage++) {
      const next = DECIDING[(own_seed + stage) % DECIDING.length];
      if (!opened.includes(next)) {
        for (const word of IDEAS) await meeting.act('uncover', 'ideas', { word });
        await meeting.hold(next);
        opened.push(next);
      } else if (random.in(0.7)) {
        for (const command of ['close', 'reveal']) await meeting.act(command, next);
      }
      if (random.in(0.3)) await meeting.act('cover', 'ideas', { word: random.of(IDEAS), text: REASON });
      const before = await decisionsOf(meeting, opened);
      for (let step = 0; step < 16; step++) {
        const [command, members] = randomCommand(random);
        if ((await meeting.assist(command, members)).type !== 'receipt') continue;
        accepted.add(command);
        assert.deepEqual(await decisionsOf(meeting, opened), before, `${command} ${JSON.stringify(members)}`);
      }
    }
    assert.ok(accepted.has('cover') && accepted.size >= 3, `only these were accepted: ${[...accepted]}`);
    await assertRecountAgrees(meeting.server);
  });

test('an assistant hides an idea that is on no ballot, and asks the facilitator about one that is', async (t) => {
  const meeting = await openMeeting(t),
    answer = async (reply) => (({ cause, reason, type }) => cause ?? reason ?? type)(await reply),
    idea = (word, more) => ({ item: 'ideas', word, ...more }),
    asked = async () => (await meeting.items()).ideas.hide_requests?.map(({ word, item }) => `${word} ${item}`);
  await meeting.hold('priorities');
  assert.equal(await answer(meeting.assist('cover', idea('insult', { text: REASON }))), 'receipt');
  for (const word of ['exports', 'testing']) {
    assert.equal(await answer(meeting.assist('cover', idea(word, { text: REASON }))), 'idea-in-vote');
    assert.equal(await answer(meeting.assist('hide_request', idea(word))), 'receipt');
  }
  for (const state of [undefined, 'withdrawn'])
    assert.equal(await answer(meeting.assist('hide_request', idea('loans', { state }))), 'receipt');
  assert.deepEqual(await asked(), ['exports priorities', 'testing priorities']);

  const hiding = { word: 'exports', text: REASON };
  assert.equal(await answer(meeting.act('cover', 'ideas', { ...hiding, mode: 'keep-ballots' })), 'idea-in-vote');
  await meeting.act('cover', 'ideas', hiding);
  await meeting.act('hide_request', 'ideas', { word: 'testing', state: 'withdrawn' });
  assert.equal(await asked(), undefined);
  assert.deepEqual(
    (await meeting.items()).priorities.options.map(({ text }) => text),
    ['[… 1]', 'A shared laboratory', 'Loans'],
  );
  await assertRecountAgrees(meeting.server);
});
