// Someone who listens on the network learns no ballot, name, token or key, and a ballot's length says nothing.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Connection, newId } from '../support/client.mjs';
import { Listener } from './room/listener.mjs';
import { Phone } from './room/people.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';
import { Witness } from './room/witness.mjs';

const sample = (id) => ({ id, text: `Sample ${id.slice(0, 30)}` });
const options = ['lab', 'a-much-longer-option'].map(sample);
const long_options = [1, 2, 3, 4, 5].map((n) => sample(`option-${n}-`.padEnd(64, 'x')));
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

/** A phone whose traffic passes `witness` and `listener`. `sizes` has the length of every box that it sends. */
async function overheardPhone(t, place, running, { way = 'socket', hash = '', loses } = {}) {
  const listener = await Listener.open(running.port),
    witness = await Witness.open(listener.port),
    phone = new Phone(await (await place.context(t)).page()),
    sizes = [];
  atEnd(t, () => [witness, listener].forEach((one) => one.close()));
  if (way === 'requests') witness.breakSockets();
  if (loses) witness.loses = loses;
  phone.page.raw.on('websocket', (socket) => socket.on('framesent', ({ payload }) => sizes.push(payload.length)));
  phone.page.raw.on('request', (request) => {
    if (request.url().endsWith('/cast')) sizes.push(request.postDataBuffer().length);
  });
  await phone.page.open(running.address('phone', { port: witness.port }) + hash);
  return Object.assign(phone, { listener, witness, sizes });
}

const tokenOf = ({ page }) =>
  page.eval(() => JSON.parse(Object.entries(localStorage).find(([key]) => key.endsWith('.token'))[1]));

async function assertUnreadable(phone, running, markers = []) {
  const heard = phone.listener.heard(),
    codes = (await entries(running, 'opened')).map(({ code }) => code);
  assert.match(heard, /GET \/m\/encryption-/, 'the listener hears what is said');
  assert.doesNotMatch(heard, /"type":"(hello|cast|welcome|receipt)"|\{\\?"(choice|approve)\\?":(\\?"|\[)/);
  assert.deepEqual(
    [...codes, ...markers, await tokenOf(phone)].filter((marker) => heard.includes(marker)),
    [],
  );
}

const seesChosen = (phone, choice) =>
  phone.sees(`the slip has ${choice}`, (id) => !!document.querySelector(`[data-chosen="${id}"]`), choice);

inEachEngine(
  'an anonymous ballot',
  (place) => {
    for (const way of ['socket', 'requests'])
      test(`is unreadable by ${way}, as is a name, and has one length whatever it says`, async (t) => {
        const running = await server(
            t,
            agenda([
              vote('poll', { secrecy: 'pseudonymous', method: 'approval', options: long_options }),
              vote('volunteers', { secrecy: 'named' }),
            ]),
          ),
          desk = await facilitator(t, running);
        await desk.act('open', { item: 'poll' });
        const phone = await overheardPhone(t, place, running, { way });
        await phone.hearsBy(way);
        const sizeOf = async (casting) => {
          phone.sizes.length = 0;
          await casting();
          return Math.max(...phone.sizes);
        };
        await phone.seesPaper();
        const shortest = await sizeOf(() => phone.abstains());
        assert.equal(await sizeOf(() => phone.changesTo({ approve: long_options.map(({ id }) => id) })), shortest);
        await phone.page.reload();
        await phone.hearsBy(way);
        await phone.seesState('counted');
        await desk.act('close', { item: 'poll' });

        await desk.act('open', { item: 'volunteers' });
        await phone.seesSecrecy('named');
        await phone.page.type('#voter-name', 'Sample Marker');
        await phone.votes({ choice: 'lab' });
        assert.match(await running.log('jsonl'), /Sample Marker/);
        await assertUnreadable(phone, running, ['Sample Marker']);
      });

    test('is drawn and kept while the library is missing, and sent when it comes, without a reload', async (t) => {
      const running = await server(t, agenda([vote('poll', { secrecy: 'pseudonymous' })]));
      await (await facilitator(t, running)).act('open', { item: 'poll' });
      const phone = await overheardPhone(t, place, running, { loses: (path) => path.startsWith('/m/encryption-') });
      await phone.seesPaper();
      await phone.marks({ choice: 'lab' });
      await phone.send();
      await phone.seesState('kept');
      assert.deepEqual(phone.sizes, []);
      assert.doesNotMatch(phone.listener.heard(), /POST \/api/);
      await running.kill();
      await running.restart();
      phone.witness.loses = () => false;
      await phone.seesState('counted');
      assert.equal((await entries(running, 'sealed')).length, 1);
      await assertUnreadable(phone, running);
    });
  },
  ['chromium'],
);

inEachEngine(
  'a secret ballot',
  (place) => {
    for (const way of ['socket', 'requests'])
      test(`is unreadable by ${way}, from the vote to its proof, and the voter still sees it`, async (t) => {
        const running = await server(t, agenda([vote('chair')])),
          desk = await facilitator(t, running),
          phone = await overheardPhone(t, place, running, { way });
        await phone.hearsBy(way);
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

    test('that was replaced on another device is not shown as an abstention', async (t) => {
      const running = await server(t, agenda([vote('chair')]));
      await (await facilitator(t, running)).act('open', { item: 'chair' });
      const phone = await Phone.open(await place.context(t), running, { lang: 'en' });
      await phone.seesPaper();
      await phone.votes({ choice: 'lab' });
      const line = await Connection.open(running, { role: 'voter', token: await tokenOf(phone) });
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
      const { hash } = new URL(desk.welcome.pages.tablet.url),
        tablet = await overheardPhone(t, place, running, { hash });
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
      await assertUnreadable(tablet, running, [hash.slice('#tablet='.length)]);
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
      const phone = await overheardPhone(t, place, running);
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
