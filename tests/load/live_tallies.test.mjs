// Phones that follow a vote. The test judges messages, not times.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { connect, Connection, Facilitator } from '../support/client.mjs';
import { Server } from '../support/server.mjs';

const options = ['a', 'b'].map((id) => ({ id, text: id }));
const vote = (id) => ({ id, kind: 'vote', title: 'Sample', method: 'plurality', results: 'live', options });
const agenda = { sawt: 1, sample: true, title: 'Sample', languages: ['en'], items: [vote('v'), vote('w')] };

const counting =
  (ballots, item = 'v') =>
  (message) =>
    message.type === 'tally' && message.item === item && message.ballots === ballots;
const liveTallies = ({ messages }) => messages.filter(({ type, ballots }) => type === 'tally' && ballots > 0);

/** Everything that the server queued for the phone before now has arrived. */
async function caughtUp(phone) {
  phone.send({ type: 'ping', t: 1 });
  await phone.next(({ type }) => type === 'pong');
}

async function openRoom(t) {
  const server = await Server.start(agenda);
  t.after(() => server.stop());
  const desk = await Facilitator.open(server),
    join = () => connect(server, {}, { follows: false }),
    witness = await join();
  witness.send({ type: 'follow', item: 'v' });
  let ballots = 0;
  /** Ends once a follower has the tally. */
  async function castOne() {
    assert.equal((await (await connect(server)).cast('v', { choice: 'a' })).type, 'receipt');
    await witness.waitFor('the tally', counting(++ballots));
  }
  for (const item of ['w', 'v']) await desk.act('open', { item });
  return { server, desk, join, castOne };
}

test('a phone gets the live tallies of the vote that it follows, the current one first, and every final result', async (t) => {
  const { desk, join, castOne } = await openRoom(t),
    [idle, follower, elsewhere] = await Promise.all([join(), join(), join()]);
  elsewhere.send({ type: 'follow', item: 'w' });
  await castOne();
  await castOne();
  follower.send({ type: 'follow', item: 'v' });
  await caughtUp(follower);
  assert.deepEqual(
    liveTallies(follower).map(({ ballots }) => ballots),
    [2],
  );
  await castOne();
  await follower.waitFor('the next tally', counting(3));

  follower.send({ type: 'follow', item: '' });
  await caughtUp(follower);
  for (let left = 3; left > 0; left--) await castOne();
  for (const phone of [idle, follower, elsewhere]) await caughtUp(phone);
  assert.deepEqual(
    [idle, follower, elsewhere].map((phone) => liveTallies(phone).length),
    [0, 2, 0],
  );

  await desk.act('close', { item: 'v' });
  for (const phone of [idle, follower, elsewhere]) await phone.waitFor('the final result', counting(6));
});

test('following gives no result that was hidden meanwhile, and none to a socket that was not welcomed', async (t) => {
  const { server, desk, join, castOne } = await openRoom(t),
    phone = await join();
  await castOne();
  const stranger = await Connection.open(server, { role: 'voter', token: 'no token' });
  stranger.send({ type: 'follow', item: 'v' });
  await stranger.closed;
  assert.deepEqual(liveTallies(stranger), []);

  await desk.act('hide', { item: 'v' });
  await phone.waitFor('the tally without a result', counting(1));
  phone.send({ type: 'follow', item: 'v' });
  await caughtUp(phone);
  assert.deepEqual(
    liveTallies(phone).filter(({ result }) => result),
    [],
  );
});

test('a hello ends the following, and a malformed item is refused', async (t) => {
  const { join, castOne } = await openRoom(t),
    phone = await join();
  phone.send({ type: 'follow', item: 'v' });
  phone.send({ type: 'hello', role: 'voter' });
  await phone.next(({ type }) => type === 'welcome');
  await castOne();
  await castOne();
  phone.send({ type: 'follow', item: 'not an id' });
  assert.equal((await phone.next(({ type }) => type === 'refused')).reason, 'bad-message');
  assert.deepEqual(liveTallies(phone), []);
});

test('every phone of a large room is told the interval, and gets the newest tally of a steady stream', async (t) => {
  const { server, join } = await openRoom(t),
    phones = [];
  while (phones.length < 260) phones.push(...(await Promise.all(Array.from({ length: 20 }, join))));
  for (const phone of phones) {
    phone.send({ type: 'follow', item: 'v' });
    assert.equal((await phone.cast('v', { choice: 'b' })).type, 'receipt');
  }
  for (const phone of phones) {
    await phone.waitFor('the newest tally', counting(phones.length));
    const counts = liveTallies(phone).map(({ ballots }) => ballots);
    assert.ok(
      counts.every((count, at) => at === 0 || count > counts[at - 1]),
      `${counts}`,
    );
  }
  for (const phone of [...phones, await connect(server)])
    await phone.waitFor('the interval', ({ type, interval_ms }) => type === 'pace' && interval_ms >= 1200);
});
