// A secret ballot must be in nothing that a phone sends or receives. The server is libsodium's side of every sealed box here.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { encryptBallot, fetchProof } from '../../web/phone/encryption/messages.js';
import { codeOf } from '../../web/phone/receipts/proof.js';
import { Connection, newId } from '../support/client.mjs';
import { until } from '../support/until.mjs';
import { Phone } from './room/people.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';
import { Witness } from './room/witness.mjs';

const options = ['lab', 'a-much-longer-option'].map((id) => ({ id, text: `Sample ${id}` }));
const vote = (id, more) => ({ id, kind: 'vote', method: 'plurality', title: id, options, secrecy: 'secret', ...more });
const agenda = (items, settings) => ({
  ...{ sawt: 1, title: 'Sample', languages: ['en'], sample: true, items },
  settings: { group_limit: 1, ...settings },
});

async function entries(running, type) {
  const lines = (await running.log('jsonl')).trim().split('\n');
  return lines.map((line) => JSON.parse(line)).filter((entry) => entry.type === type);
}
const choices = async (running) => (await entries(running, 'opened')).map(({ ballot }) => ballot.choice).sort();

/** A phone whose messages, requests and API responses are all recorded in `wire`. */
async function recordedPhone(context, address) {
  const phone = new Phone(await context.page()),
    wire = [];
  phone.page.raw.on('websocket', (socket) => {
    for (const event of ['framesent', 'framereceived']) socket.on(event, ({ payload }) => wire.push(String(payload)));
  });
  phone.page.raw.on('request', (request) => wire.push(request.url(), request.postData() ?? ''));
  phone.page.raw.on('response', async (response) => {
    if (response.url().includes('/api/')) wire.push(await response.text().catch(() => ''));
  });
  await phone.page.open(address);
  await phone.isKnown();
  return Object.assign(phone, { wire });
}

async function assertUnreadable({ wire }, running) {
  const codes = (await entries(running, 'opened')).map(({ code }) => code),
    casts = wire.filter((text) => text.startsWith('{"type":"cast"')).map((text) => JSON.parse(text));
  assert.ok(casts.length > 0 && codes.length > 0);
  assert.deepEqual(
    wire.filter((text) => /choice\\?":/.test(text) || codes.some((code) => text.includes(code))),
    [],
  );
  for (const { id } of casts) assert.ok(!codes.includes(codeOf(id)), 'an id does not lead to a ballot');
  assert.equal(new Set(casts.map(({ encrypted }) => encrypted.length).filter(Boolean)).size, 1, 'all have one length');
}

const seesChosen = (phone, choice) =>
  phone.sees(`the slip has ${choice}`, (id) => !!document.querySelector(`[data-chosen="${id}"]`), choice);

test('libsodium opens the boxes of the phone, and the phone opens those of libsodium', async (t) => {
  const running = await server(
      t,
      agenda([vote('ideas', { method: 'words', options: undefined, params: { max_words: 200 } })]),
    ),
    desk = await facilitator(t, running);
  await desk.act('open', { item: 'ideas' });
  const line = await Connection.open(running, { role: 'voter' });
  atEnd(t, line.close);
  const { you, ballot_keys } = await line.waitFor('the welcome', ({ type }) => type === 'welcome'),
    [id, secret] = [newId(), newId()],
    ballot = { words: ['مختبر "الجودة"', '🗳'] },
    encrypted = encryptBallot({ ballot, secret }, you.voter, ballot_keys['ideas/1']);
  assert.equal(encrypted.length, 64_064, 'the largest box that there is');
  line.send({ type: 'cast', id, item: 'ideas', round: 1, encrypted });
  const { entry } = await line.waitFor('the receipt', (message) => message.id === id && message.type === 'receipt');
  await desk.act('close', { item: 'ideas' });

  const post = (body) =>
      fetch(`http://127.0.0.1:${running.port}/api/workshops/${running.code}/proof`, { method: 'POST', body }),
    ask = (what) => post(what.split('?')[1]).then((answer) => (answer.status === 404 ? null : answer.json())),
    wanted = { item: 'ideas', round: 1, code: codeOf(secret), entry };
  assert.deepEqual(JSON.parse((await fetchProof(ask, wanted)).line).ballot, ballot);
  assert.equal(await fetchProof(ask, { ...wanted, code: codeOf(id) }), null);
  const altered = async (what) => {
    const { encrypted: box, ...rest } = await ask(what);
    return box ? { encrypted: box.slice(0, 99) + (box[99] === 'A' ? 'B' : 'A') + box.slice(100) } : rest;
  };
  await assert.rejects(fetchProof(altered, wanted), /invalid tag/);
  assert.equal((await post(`item=ideas&round=1&encrypted=${'A'.repeat(300)}`)).status, 400);
});

inEachEngine(
  'a secret ballot',
  (place) => {
    for (const way of ['socket', 'requests'])
      test(`is unreadable by ${way}, from the vote to its proof, and the voter still sees it`, async (t) => {
        const running = await server(t, agenda([vote('poll', { secrecy: 'pseudonymous' }), vote('chair')])),
          desk = await facilitator(t, running),
          witness = await Witness.open(running.port);
        atEnd(t, () => witness.close());
        if (way === 'requests') witness.breakSockets();
        const phone = await recordedPhone(await place.context(t), running.address('phone', { port: witness.port })),
          hasFetched = (part) => witness.answers.some(({ path }) => path.startsWith(`/m/${part}-`));
        await phone.hearsBy(way);
        await until('the last part has been fetched', () => hasFetched('results'));
        assert.ok(!hasFetched('encryption'), 'no secret vote has been shown');
        await desk.act('open', { item: 'chair' });
        await phone.seesVote('chair');
        await phone.seesPaper();
        await phone.abstains();
        await phone.changesTo({ choice: options[1].id });
        await phone.page.reload();
        await phone.hearsBy(way);
        await phone.seesState('counted');
        await seesChosen(phone, options[1].id);
        await desk.act('close', { item: 'chair' });
        const [{ code }] = await entries(running, 'opened');
        await phone.seesView('closed');
        await phone.opensReceipts();
        await phone.sees(
          'the proof',
          (text) => document.querySelector('[data-verdict="found"]')?.textContent.includes(text),
          code,
        );
        assert.deepEqual(await choices(running), [options[1].id]);
        await assertUnreadable(phone, running);
      });

    test('waits for the encryption and for the server, and arrives once after a reload and a restart', async (t) => {
      const running = await server(t, agenda([vote('chair')])),
        witness = await Witness.open(running.port);
      atEnd(t, () => witness.close());
      await (await facilitator(t, running)).act('open', { item: 'chair' });
      witness.loses = (path) => path.startsWith('/m/encryption-');
      const phone = await recordedPhone(await place.context(t), running.address('phone', { port: witness.port }));
      await phone.seesPaper();
      await phone.marks({ choice: 'lab' });
      await phone.send();
      await phone.seesState('kept');
      await running.kill();
      await running.restart();
      witness.loses = () => false;
      await phone.page.reload();
      await phone.seesState('counted');
      await (await facilitator(t, running)).act('close', { item: 'chair' });
      assert.equal((await entries(running, 'sealed')).length, 1);
      assert.deepEqual(await choices(running), ['lab']);
      await assertUnreadable(phone, running);
    });

    test('that was replaced on another device is not shown as an abstention', async (t) => {
      const running = await server(t, agenda([vote('chair')]));
      await (await facilitator(t, running)).act('open', { item: 'chair' });
      const phone = await Phone.open(await place.context(t), running, { lang: 'en' });
      await phone.seesPaper();
      await phone.votes({ choice: 'lab' });
      const token = await phone.page.eval(() =>
          JSON.parse(Object.entries(localStorage).find(([key]) => key.endsWith('.token'))[1]),
        ),
        line = await Connection.open(running, { role: 'voter', token });
      atEnd(t, line.close);
      line.send({ type: 'cast', id: newId(), item: 'chair', round: 1, ballot: { choice: options[1].id } });
      await phone.sees('the notice', () =>
        document.querySelector('[data-changed]')?.textContent.includes('the choice is not shown'),
      );
      await phone.seesState('counted');
      assert.equal(
        await phone.page.eval(() => !!document.querySelector('[data-chosen], .slip-abstained:not([hidden])')),
        false,
      );
    });

    test('is encrypted for each person on the shared tablet', async (t) => {
      const running = await server(t, agenda([vote('chair')])),
        desk = await facilitator(t, running);
      await desk.act('open', { item: 'chair' });
      const tablet = await recordedPhone(
        await place.context(t),
        running.address('phone') + new URL(desk.welcome.pages.tablet.url).hash,
      );
      for (const { id } of options) {
        await tablet.seesVote('chair');
        await tablet.seesPaper();
        await tablet.marks({ choice: id });
        await tablet.send();
        await tablet.seesView('pass');
        await tablet.click('[data-action="next-person"]');
      }
      await desk.act('close', { item: 'chair' });
      assert.deepEqual(await choices(running), options.map(({ id }) => id).sort());
      await assertUnreadable(tablet, running);
    });

    test('is encrypted for each question of a survey', async (t) => {
      const ids = ['first', 'second'],
        running = await server(
          t,
          agenda(
            ids.map((id) => vote(id)),
            { self_paced: true },
          ),
        ),
        desk = await facilitator(t, running);
      for (const item of ids) await desk.act('open', { item });
      const phone = await recordedPhone(await place.context(t), running.address('phone'));
      for (const id of ids) {
        await phone.seesVote(id);
        await phone.seesPaper();
        await phone.marks({ choice: 'lab' });
        await phone.send();
      }
      await phone.seesView('survey');
      await phone.sees('both receipts', () => Object.keys(localStorage).every((key) => !key.endsWith('.outbox')));
      for (const item of ids) await desk.act('close', { item });
      assert.deepEqual(await choices(running), ['lab', 'lab']);
      await assertUnreadable(phone, running);
    });
  },
  ['chromium'],
);
