// A workshop file has the keys of anonymous rounds until the workshop is archived, and never the key of a secret one.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { ballotCode } from '../support/codes.mjs';
import { admin, create, outcome } from '../support/http.mjs';
import { assertRecountAgrees, lastRound } from '../support/piles.mjs';
import { runAsync } from '../support/program.mjs';
import { membersOf } from './archives.mjs';
import { emptyServer, logOf, open, save, workshopAt } from './workshops.mjs';

const agenda = agendaOf([poll('first'), poll('second'), poll('secret', { secrecy: 'secret' })]);

/** @param {Buffer} file @returns {string[]} as item/round */
const keysIn = (file) => Object.keys(JSON.parse(membersOf(file).get('secrets.json')).rounds ?? {}).sort();

/** Runs commands on one vote. @param {import('../support/http.mjs').Workshop} workshop @param {...string} commands */
async function run(workshop, item, ...commands) {
  const desk = await Facilitator.open(workshop);
  for (const command of commands) await desk.act(command, { item });
  desk.close();
}

/** Casts one ballot, as a new voter unless `token` is given. @returns the voter's token, and the ballot as the close must list it */
async function cast(workshop, item, choice, token) {
  const phone = await connect(workshop, { token }),
    { type, id } = await phone.cast(item, { choice });
  assert.equal(type, 'receipt');
  phone.close();
  return { token: phone.welcome.you.token, listed: `${ballotCode(id)} ${choice}` };
}

/** Closes the vote, and requires its list to have exactly these ballots. */
async function assertClosesWith(workshop, item, ballots) {
  await run(workshop, item, 'close');
  const entries = (await logOf(workshop))
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
      .filter((entry) => entry.item === item),
    list = entries.slice(entries.findLastIndex(({ type }) => type === 'close') + 1);
  assert.deepEqual(
    list.map(({ code, ballot }) => `${code} ${ballot?.choice}`),
    ballots.map(({ listed }) => listed).sort(),
  );
  assert.equal((await lastRound(workshop, item)).result.turnout.counted, ballots.length);
}

test('an open anonymous vote moves with its file, there and back, and can be closed and reopened on each server', async (t) => {
  const [a, b] = (await Promise.all([emptyServer(t), emptyServer(t)])).map(({ ready }) => ready),
    office = await create(a, agenda),
    { code } = office;
  await run(office, 'first', 'open');
  const kept = await cast(office, 'first', 'a'),
    changed = await cast(office, 'first', 'a'),
    outbound = await save(a, code);
  assert.deepEqual(keysIn(outbound), ['first/1']);
  assert.deepEqual(await open(b, outbound), { code, outcome: 'added' });

  const hall = await workshopAt(b, code),
    first = [kept, await cast(hall, 'first', 'b', changed.token)];
  await assertClosesWith(hall, 'first', first);
  await run(hall, 'first', 'open');
  first.push(await cast(hall, 'first', 'b'));
  await assertClosesWith(hall, 'first', first);

  // The office has the workshop already, but has never had this vote's key.
  await run(hall, 'second', 'open');
  const second = [await cast(hall, 'second', 'b')],
    inbound = await save(b, code);
  assert.deepEqual(keysIn(inbound), ['first/1', 'second/1']);
  assert.deepEqual(await open(a, inbound), { code, outcome: 'updated' });
  second.push(await cast(office, 'second', 'a'));
  await assertClosesWith(office, 'second', second);
  for (const [item, ballots] of Object.entries({ first, second })) {
    await run(office, item, 'open');
    await assertClosesWith(office, item, [...ballots, await cast(office, item, 'a')]);
  }
  await assertRecountAgrees(office);
});

test('the file of an archived workshop has no round keys, so its votes cannot be reopened', async (t) => {
  const [a, b] = (await Promise.all([emptyServer(t), emptyServer(t)])).map(({ ready }) => ready),
    office = await create(a, agenda),
    { code } = office;
  await run(office, 'first', 'open');
  await assertClosesWith(office, 'first', [await cast(office, 'first', 'a')]);
  const earlier = await save(a, code);
  assert.deepEqual(keysIn(earlier), ['first/1']);
  await open(b, earlier);

  await run(office, undefined, 'archive');
  const archived = await save(a, code);
  assert.deepEqual(keysIn(archived), []);
  assert.deepEqual(await open(b, archived), { code, outcome: 'updated' });
  const hall = await workshopAt(b, code);
  await run(hall, undefined, 'unarchive');
  assert.deepEqual(keysIn(await save(b, code)), []);
  await assert.rejects(run(hall, 'first', 'open'), /key is gone/);
  assert.equal((await lastRound(hall, 'first')).result.scores.a, 1);
});

test('no file has the key of a secret round, whether it is open, withheld or listed', async (t) => {
  const { ready } = await emptyServer(t),
    workshop = await create(ready, agenda),
    { code } = workshop,
    assertNoFile = async () =>
      assert.deepEqual(await outcome(admin(ready, `workshops/${code}/file`, {})), [409, 'file-secret-vote']);
  await run(workshop, 'first', 'open', 'close');
  await run(workshop, 'secret', 'open');
  const ballots = [await cast(workshop, 'secret', 'a')];
  await assertNoFile();

  // The server keeps a withheld round's key, as the reopening shows.
  await run(workshop, 'secret', 'close');
  assert.deepEqual(keysIn(await save(ready, code)), ['first/1']);
  await run(workshop, 'secret', 'open');
  await assertNoFile();
  for (const choice of 'abab') ballots.push(await cast(workshop, 'secret', choice));
  await assertClosesWith(workshop, 'secret', ballots);
  assert.deepEqual(keysIn(await save(ready, code)), ['first/1']);
});

test('take-out destroys no key whose ballots are still to be listed', async (t) => {
  const first = await emptyServer(t),
    workshop = await create(first.ready, agenda),
    { code } = workshop;
  await run(workshop, 'first', 'open');
  const ballots = [await cast(workshop, 'first', 'a')];
  await first.server.end('SIGTERM');
  const takeOut = () =>
    runAsync(['take-out', code, '--data', first.data, '-o', `${first.data}.jsonl`, '--again', code]);
  assert.match((await takeOut()).stderr, /nothing was deleted.*"first"/);

  const again = await emptyServer(t, first.data);
  await assertClosesWith(await workshopAt(again.ready, code), 'first', ballots);
  await again.server.end('SIGTERM');
  assert.equal((await takeOut()).code, 0);
});
