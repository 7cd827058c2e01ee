// Sorting ideas into topics, over the wire. SAWT_SEED repeats the choices of the first test.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';

import { ownIdeas } from '../../web/phone/results/ideas.js';
import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';
import { stacksOf } from '../../web/shared/stacks.js';
import { chances } from '../kill/chance.mjs';
import { assistantKey, openAssistant } from '../support/assistant.mjs';
import { Facilitator, Voter, connect } from '../support/client.mjs';
import { seed } from '../support/random.mjs';
import { Server } from '../support/server.mjs';
import { openSorter } from '../support/sorter.mjs';
import { until } from '../support/until.mjs';

const item = 'ideas';

async function opened(t, settings) {
  const vote = { id: item, kind: 'vote', title: 'Sample', method: 'words', as: 'cards', results: 'live', ...settings },
    server = await Server.start({ sawt: 1, title: 'Sample', languages: ['en'], items: [vote] });
  t.after(() => server.stop());
  const desk = await Facilitator.open(server);
  await desk.act('open', { item });
  async function write(words, categories) {
    const phone = await connect(server);
    assert.equal((await phone.cast(item, { words, categories })).type, 'receipt');
    return phone;
  }
  return { server, desk, write };
}

/** @returns {Promise<string>} "receipt", or why it was refused */
async function tries({ connection }, command, options, what) {
  const { type, cause, reason } = await connection.request({ type: 'act', do: command, item, options, what });
  return cause ?? reason ?? type;
}

/** The result, once the independent recount has agreed with it. */
async function recounted(server) {
  const results = await server.results(),
    book = replay(await server.log('jsonl'));
  assert.deepEqual([...book.faults, ...compareRounds(book, results).flatMap(({ differences }) => differences)], []);
  return results.items[0].rounds[0].result;
}

const cardsOf = (stacks) => stacks.map(({ text, count }) => `${text}: ${count}`).sort();
const newestResult = ({ messages }) =>
  messages.flatMap((one) => one.tallies ?? one).findLast(({ type }) => type === 'tally').result;

test(`three people sort while sixty write, through lost connections and a restart (seed ${seed})`, async (t) => {
  const { server } = await opened(t),
    chance = chances(seed),
    assistant = { role: 'assistant', key: await assistantKey(server) },
    hellos = [{ role: 'facilitator', key: server.keys.facilitator }, assistant, assistant],
    sorters = await Promise.all(hellos.map((hello) => openSorter(server, hello, item))),
    writers = Array.from({ length: 60 }, () => new Voter(server, null)),
    written = new Map();
  t.after(() => [...sorters, ...writers].forEach((one) => one.stop()));
  await Promise.all(writers.map((one) => one.start()));

  function write(writer) {
    const kept = (written.get(writer) ?? []).filter(() => chance.in(0.5)).slice(0, 1),
      fresh = Array.from(
        { length: chance.below(3) },
        () => `اقتراح تجريبي طويل لتطوير قطاع الجلود رقم ${chance.below(200)}`,
      );
    written.set(writer, [...new Set([...kept, ...fresh])]);
    writer.cast(item, { words: written.get(writer) });
  }
  function sort({ session }, share = chance.next(), picks = [chance.next(), chance.next()]) {
    const { topics, unsorted } = session.view,
      [topic, other] = picks.map((pick) => topics[Math.floor(pick * topics.length)]);
    if (!topic || share < 0.1) return session.create();
    if (share < 0.15) return session.undo();
    if (share < 0.2) return session.rename(topic, `Title ${share}`);
    if (share < 0.22) return topic !== other && session.join(topic, other);
    if (share < 0.27) return topic.ideas[0] && session.takeOut(topic, topic.ideas[0]);
    return session.put(topic, share < 0.5 ? unsorted[0] : undefined);
  }
  for (let step = 0; step < 240; step++) {
    write(writers[step] ?? chance.of(writers));
    void sort(chance.of(sorters));
    if (chance.in(0.03)) chance.of(sorters).disconnect();
    if (chance.in(0.1)) chance.of(writers).connection.socket.terminate();
    if (step === 120) await server.kill().then(() => server.restart());
    await pause(10); // the pace of the simulated people
  }
  await Promise.all(writers.map((one) => one.settled()));
  await until('every step has its answer', () => sorters.every(({ acts }) => acts.size === 0));
  assert.ok((await recounted(server)).untold > 0, 'a live result has only some of the ideas');
  const desk = await Facilitator.open(server),
    stage = await Facilitator.open(server, 'stage'),
    { entry } = await desk.act('close', { item });
  await until('everything is sorted', () => {
    for (const sorter of sorters) void sort(sorter, 0.9);
    return sorters.every(({ session, acts }) => {
      const { board, current } = session.view;
      return !current && acts.size === 0 && board.entry >= entry && !session.isAheadOf(board.entry);
    });
  });

  const { topics } = await recounted(server),
    texts = [...written.values()].flat(),
    placesOf = (all) =>
      all
        .flatMap(({ id, terms, ideas }) => (terms ?? ideas.map(({ term }) => term)).map((term) => `${term} ${id}`))
        .sort();
  assert.deepEqual(topics.flatMap(({ terms }) => terms).sort(), [...new Set(texts)].sort());
  for (const { terms, count } of topics) assert.equal(count, texts.filter((text) => terms.includes(text)).length);
  assert.match(await server.log('jsonl'), /"by":"assistant".*"type":"sort"/);
  for (const {
    session: { view },
  } of sorters) {
    await until('the board agrees', () => isDeepStrictEqual(placesOf(view.topics), placesOf(topics)));
    assert.deepEqual(cardsOf(view.topics.filter(({ count }) => count > 0)), cardsOf(topics));
  }
  for (const screen of [desk, stage, ...writers])
    await until('the screen agrees', () =>
      isDeepStrictEqual(cardsOf(stacksOf(newestResult(screen.connection))), cardsOf(topics)),
    );
  assert.ok(newestResult(writers[0].connection).untold > 0, 'phones get only some of the ideas');
  for (const [{ connection }, own] of written)
    for (const stack of stacksOf(newestResult(connection)))
      assert.deepEqual(
        ownIdeas({}, own)(stack),
        own.filter((text) => topics.find(({ id }) => id === stack.topic).terms.includes(text)),
      );
});

test('the first step stands, and topics follow edits, hiding and flip charts into the report', async (t) => {
  const { server, desk, write } = await opened(t),
    helper = await openAssistant(server),
    author = await write(['A lab', 'Withdrawn words']);
  await write(['a lab', 'Rude', 'Loans', 'Grants']);
  await desk.act('sort', { item, options: ['Withdrawn words', 'A lab'], what: { topic: 'a', new: true } });
  await helper.act('sort', { item, options: ['Rude', 'Loans'], what: { topic: 'b', new: true, title: 'Rude banks' } });
  assert.equal(await tries(helper, 'sort', ['a lab'], { topic: 'b' }), 'already-sorted');
  assert.equal(await tries(helper, 'sort', ['Grants'], { topic: 'c' }), 'no-such-topic');
  assert.equal(await tries(desk, 'retitle', undefined, { topic: 'b', was: 'Older' }), 'title-changed');
  await author.cast(item, { words: ['a lab', 'Edited'] });
  assert.equal(author.messages.filter(({ type }) => type === 'change').length, 0);
  await helper.act('cover', { item, word: 'Rude', text: 'Sample reason' });
  await helper.act('flipchart', { item, options: ['A LAB', 'On paper'] });
  const result = await recounted(server);
  assert.deepEqual(cardsOf(stacksOf(result)), ['Edited: 1', 'Grants: 1', 'Loans: 1', 'On paper: 1', 'a lab: 3']);
  assert.equal(result.turnout.ballots, 2);

  await desk.act('close', { item });
  await desk.act('retitle', { item, what: { topic: 'a', title: 'Testing <b>' } });
  await desk.act('sort', { item, options: ['Grants'], what: { topic: 'b' } });
  assert.deepEqual(cardsOf((await recounted(server)).topics), ['Loans: 2', 'Testing <b>: 3']);
  const report = await server.read('report.html?lang=en');
  for (const text of ['Testing &lt;b&gt;', 'a lab', 'On paper', 'organisers’ wording', 'Ideas from flip charts'])
    assert.ok(report.includes(text), text);
  assert.doesNotMatch(
    report + JSON.stringify((await Facilitator.open(server, 'stage')).welcome),
    /\brude|withdrawn words/i,
  );
});

test('a round with nothing but a flip chart has a result, and keeps its categories apart', async (t) => {
  const { server, desk } = await opened(t, { params: { categories: ['good', 'bad'].map((id) => ({ id, name: id })) } });
  await desk.act('flipchart', { item, options: ['Skills'], what: { category: 'good' } });
  await desk.act('flipchart', { item, options: ['Imports'], what: { category: 'bad' } });
  await desk.act('sort', { item, options: ['Skills'], what: { topic: 'a', new: true, category: 'good' } });
  assert.equal(await tries(desk, 'sort', ['Imports'], { topic: 'a' }), 'other-category');
  await desk.act('close', { item });
  assert.equal((await recounted(server)).turnout.ballots, 0);
  assert.match(await server.read('report.html?lang=en'), /Imports/);
  for (const file of ['minutes.docx', 'log.xlsx', 'hand-over.zip']) await server.read(file);
  assert.equal(await tries(desk, 'remove'), 'has-ballots');
});

test('a secret round has no board before the close, and a board has nothing about authors', async (t) => {
  const { server, desk, write } = await opened(t, { secrecy: 'secret', results: 'hidden' }),
    helper = await openAssistant(server),
    phone = await write(['z']);
  for (const connection of [helper.connection, phone]) connection.send({ type: 'board', item, round: 1 });
  for (const text of 'yyxx') await write([text]);
  for (const text of ['z', 'unwritten'])
    assert.equal(await tries(helper, 'sort', [text], { topic: 'a', new: true }), 'secret-until-closed');
  const closed = await desk.act('close', { item }),
    { entry, ideas } = await helper.connection.next(({ type }) => type === 'board');
  assert.ok(entry > closed.entry);
  assert.deepEqual(
    ideas,
    Object.entries({ x: 2, y: 2, z: 1 }).map(([term, count]) => ({ term, text: term, count })),
  );
  await phone.cast(item, {});
  assert.ok(!phone.messages.some(({ type }) => type === 'board'));
});

test('the hidden counts of a word cloud stay closed to an assistant', async (t) => {
  const { server, desk, write } = await opened(t, { as: undefined, results: 'hidden' }),
    helper = await openAssistant(server);
  await write(['trust']);
  for (const { connection } of [helper, desk]) connection.send({ type: 'board', item, round: 1 });
  await desk.connection.next(({ type }) => type === 'board');
  assert.equal(await tries(helper, 'sort', ['trust'], { topic: 'a', new: true }), 'not-allowed');
  assert.ok(!helper.connection.messages.some(({ type }) => type === 'board'));
});

test('topics that are in an opened vote stay as they are, and still take leftover ideas', async (t) => {
  const { desk, write } = await opened(t);
  await write(['lab', 'loans', 'tests']);
  for (const topic of ['lab', 'loans']) await tries(desk, 'sort', [topic], { topic, new: true });
  await desk.act('close', { item });
  const options = ['lab', 'loans'].map((id) => ({ id, text: id, from: [{ item, options: [id] }] }));
  await desk.act('add', { what: { id: 'vote', kind: 'vote', title: 'Sample', method: 'plurality', options } });
  assert.equal(await tries(desk, 'retitle', undefined, { topic: 'lab', title: 'Quality' }), 'receipt');
  await desk.act('open', { item: 'vote' });
  assert.equal(await tries(desk, 'retitle', undefined, { topic: 'lab', title: 'Money' }), 'topic-in-vote');
  assert.equal(await tries(desk, 'sort', undefined, { from: 'lab', topic: 'loans' }), 'topic-in-vote');
  assert.equal(await tries(desk, 'sort', ['lab'], { from: 'lab' }), 'topic-in-vote');
  assert.equal(await tries(desk, 'sort', ['tests'], { topic: 'lab' }), 'receipt');
});

test('a live tally that leaves ideas out still ties each topic to its row of the table', async (t) => {
  const { desk } = await opened(t),
    ideas = Array.from({ length: 90 }, (_, at) => `a sample idea that is long enough to fill the tally ${199 - at}`);
  await tries(desk, 'flipchart', ideas, {});
  await tries(desk, 'sort', ideas, { topic: 'all', new: true, title: 'Everything' });
  const { result, sheet } = await desk.connection.next((one) => one.result?.topics);
  assert.deepEqual([result.topics[0].first, sheet.tables[0].rows[0][0]], [ideas[0], ideas[0]]);
});
