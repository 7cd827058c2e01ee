// Revoked access keys and replaced cards stay that way, whichever way workshop files travel.

import assert from 'node:assert/strict';

import { raceForKeys } from '../cli/key_race.mjs';
import { chances } from '../kill/chance.mjs';
import { Facilitator } from '../support/client.mjs';
import { call, readJson } from '../support/http.mjs';
import { addLink, api } from '../workspaces/programme.mjs';
import { test } from '../support/long_cases.mjs';
import { emptyServer, open, prepare, save, workshopAt } from './workshops.mjs';

const seed = Number(process.env.SAWT_SEED ?? 1);

/** @returns {Promise<string>} the new facilitator key */
const resetKeys = (workshop) => raceForKeys([workshop], workshop);

const statusWith = async (workshop, facilitator) =>
  (await call({ ...workshop, keys: { facilitator } }, 'cards')).status;

test('a file with older keys does not revive them, and one that only has newer keys is applied', async (t) => {
  const [a, b] = await Promise.all([emptyServer(t), emptyServer(t)]),
    { code } = (await prepare(a.ready)).workshop,
    at = ({ ready }) => workshopAt(ready, code);
  const revoked = await resetKeys(await at(a));
  await open(b.ready, await save(a.ready, code));
  const newest = await resetKeys(await at(a));
  await (await Facilitator.open(await at(b))).act('open', { item: 'priorities' });
  assert.deepEqual(await open(a.ready, await save(b.ready, code)), { code, outcome: 'updated' });
  assert.deepEqual([await statusWith(await at(a), revoked), await statusWith(await at(a), newest)], [401, 200]);
  assert.deepEqual(await open(b.ready, await save(a.ready, code)), { code, outcome: 'updated', new_keys: true });
  assert.deepEqual([await statusWith(await at(b), revoked), await statusWith(await at(b), newest)], [401, 200]);
});

test(`with SAWT_SEED=${seed}, no server accepts a key or card that it has seen revoked`, { long: true }, async (t) => {
  const servers = await Promise.all([emptyServer(t), emptyServer(t)]),
    outcomes = new Set();
  for (let run = 0; run < 6; run++) {
    const random = chances(seed * 100 + run),
      pick = (list) => list[Math.floor(random.next() * list.length)],
      { code } = (await prepare(servers[0].ready)).workshop;
    // What each server knows to be revoked. A file passes on what its server knew when it was saved.
    const sides = servers.map(({ ready }) => ({ ready, keys: new Set(), cards: new Set() })),
      fileOf = async ({ ready, keys, cards }) => ({
        bytes: await save(ready, code),
        keys: [...keys],
        cards: [...cards],
      }),
      files = [await fileOf(sides[0])],
      history = [];
    await open(sides[1].ready, files[0].bytes);
    const steps = {
      save: async (side) => files.push(await fileOf(side)),
      async open(side) {
        const file = pick([pick(files), files.at(-1)]),
          { outcome, new_keys, error } = await open(side.ready, file.bytes);
        outcomes.add(new_keys ? 'new keys' : (outcome ?? error.reason));
        if (outcome) for (const kind of ['keys', 'cards']) file[kind].forEach((one) => side[kind].add(one));
      },
      async reset(side, workshop) {
        await resetKeys(workshop);
        side.keys.add(workshop.keys.facilitator);
      },
      async reissue(side, workshop) {
        const card = pick((await readJson(workshop, 'cards')).cards),
          desk = await Facilitator.open(workshop);
        await desk.act('reissue', { card: card.card });
        desk.close();
        side.cards.add(card.code);
      },
    };
    for (let step = 0; step < 25; step++) {
      const side = pick(sides),
        name = pick(['save', 'save', 'open', 'open', 'open', 'reset', 'reset', 'reissue']);
      // Reissues on both servers make the logs diverge, which ends all exchange. Half of the runs allow that.
      if (name === 'reissue' && run % 2 === 0 && side !== sides[0]) continue;
      history.push(`${name} at ${sides.indexOf(side)}`);
      await steps[name](side, await workshopAt(side.ready, code));
      const now = await workshopAt(side.ready, code);
      for (const key of side.keys) assert.equal(await statusWith(now, key), 401, history.join(', '));
      const valid = (await readJson(now, 'cards')).cards.map((card) => card.code);
      assert.deepEqual(
        valid.filter((card) => side.cards.has(card)),
        [],
        history.join(', '),
      );
    }
  }
  for (const outcome of ['new keys', 'unchanged']) assert.ok(outcomes.has(outcome), `no import gave ${outcome}`);
});

test(
  `with SAWT_SEED=${seed}, no file gives a key back to someone who lost access to a server`,
  { long: true },
  async (t) => {
    const [server, laptop] = (await Promise.all([emptyServer(t), emptyServer(t)])).map(({ ready }) => ready),
      { id: other } = await api(server, 'workspaces', { name: 'Sample team' });
    const revokeManager = async (ready, workspace) =>
      api(ready, 'links/revoke', { id: (await addLink(ready, 'manager', workspace)).id });
    for (let run = 0; run < 4; run++) {
      const random = chances(seed * 100 + run),
        pick = (list) => list[Math.floor(random.next() * list.length)],
        { code } = (await prepare(server)).workshop,
        history = [];
      let workspace = 'default';
      await open(laptop, await save(server, code));
      const losses = {
        revoke: () => revokeManager(server, workspace),
        async move() {
          await addLink(server, 'manager', workspace);
          workspace = workspace === other ? 'default' : other;
          await api(server, `workshops/${code}/details`, { workspace });
        },
      };
      const steps = {
        ...losses,
        'reset on the server': async () => resetKeys(await workshopAt(server, code)),
        'reset on the laptop': async () => resetKeys(await workshopAt(laptop, code)),
        'revoke on the laptop': () => revokeManager(laptop, 'default'),
      };
      await losses[run % 2 === 0 ? 'revoke' : 'move']();
      // The laptop belongs to the person who lost access.
      for (let step = 0; step < 6; step++) {
        const name = step === 5 ? 'reset on the laptop' : pick(Object.keys(steps));
        history.push(name);
        await steps[name]();
        assert.deepEqual(
          await open(server, await save(laptop, code)),
          { code, outcome: 'unchanged' },
          history.join(', '),
        );
        const known = (await workshopAt(laptop, code)).keys.facilitator;
        assert.equal(await statusWith(await workshopAt(server, code), known), 401, history.join(', '));
      }
    }
  },
);

test('a copy made after a revocation still takes the keys of the next one', async (t) => {
  const [server, laptop] = (await Promise.all([emptyServer(t), emptyServer(t)])).map(({ ready }) => ready),
    { code } = (await prepare(server)).workshop;
  for (const expected of [{ outcome: 'added' }, { outcome: 'updated', new_keys: true }]) {
    await api(server, 'links/revoke', { id: (await addLink(server, 'manager', 'default')).id });
    assert.deepEqual(await open(laptop, await save(server, code)), { code, ...expected });
  }
});
