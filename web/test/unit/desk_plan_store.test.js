// The plan's drafts against a model of the server.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { isProgress, movesOf, redated } from '../../desk/plan/period.js';
import { isSamePlace } from '../../desk/plan/register.js';
import { createPlanStore } from '../../desk/plan/store.js';
import { openStorage } from '../../shared/storage.js';

const VISION = { subject: 'strategy', field: 'vision' };
const RISKS = { subject: 'strategy', field: 'risks' };
const reading = (key) => ({ subject: 'strategy', indicator: 'a', field: 'reading', key });
const refusal = (reason) => Object.assign(new Error(reason), { reason });
const type = (store, at, value, hold) => store.type({ at, typed: value, hold }, [{ ...at, value }]);

function browser() {
  const log = [],
    storage = openStorage('', null);
  const server = {
    async load() {
      const all = log.flatMap(({ changes = [] }, at) => changes.map((one) => ({ ...one, entry: at + 1 })));
      return { entry: log.length, fields: all.filter((one) => one === all.findLast((last) => isSamePlace(last, one))) };
    },
    async save(_, command) {
      if (command.changes.some(({ value }) => value === 'Refused')) throw refusal('bad-act');
      log.push(command);
    },
  };
  async function openTab() {
    const store = createPlanStore(server, storage);
    await store.flush();
    return store;
  }
  return { log, storage, server, openTab };
}

test('a draft survives another tab saving its field, and then asks before it replaces that', async () => {
  const { openTab } = browser(),
    [first, second] = [await openTab(), await openTab()];
  first.type({ at: VISION, typed: 'Too long', problem: 'Shorten it' }, []);
  await first.flush();
  await second.set({ ...VISION, value: 'Theirs' });
  const reloaded = await openTab();
  assert.equal(reloaded.draftAt(VISION).typed, 'Too long');
  await reloaded.set({ ...VISION, value: 'Mine' });
  assert.deepEqual(reloaded.conflictsOf(reloaded.draftAt(VISION)), [{ ...VISION, value: 'Theirs' }]);
});

test('typing on during a save is no conflict, even back to the old value', async () => {
  const { server, openTab } = browser(),
    store = await openTab(),
    { save } = server;
  server.save = (...command) => {
    server.save = save;
    type(store, VISION, '');
    return save(...command);
  };
  await store.set({ ...VISION, value: 'One' });
  await store.flush();
  assert.deepEqual([store.savedAt(VISION), store.drafts()], [null, []]);
});

test('a draft ends when another control takes over its field', async () => {
  const store = await browser().openTab(),
    [unit, baseline] = ['unit', 'baseline'].map((field) => ({ subject: 'strategy', indicator: 'a', field }));
  await store.set({ ...unit, value: 'members' });
  type(store, unit, '', 'revision');
  store.type({ at: baseline, typed: '5 firms', hold: 'revision' }, [
    { ...baseline, value: '5' },
    { ...unit, value: 'firms' },
  ]);
  assert.deepEqual([store.draftAt(unit), store.valueAt(unit)], [undefined, 'firms']);
});

test('a refused field does not hold back the others', async () => {
  const store = await browser().openTab();
  type(store, VISION, 'Refused');
  await store.set({ ...RISKS, value: 'Drought' });
  assert.deepEqual([store.draftAt(VISION).problem, store.savedAt(RISKS)], ['bad-act', 'Drought']);
});

test('what a restored backup lacks is offered as a draft, and the next edit is sent once', async () => {
  const { log, openTab } = browser(),
    store = await openTab();
  for (const value of ['In the backup', 'Later', 'Latest']) await store.set({ ...VISION, value });
  log.length = 1;
  await store.set({ ...RISKS, value: 'Drought' });
  assert.deepEqual([log.length, store.stuck().map(({ typed }) => typed)], [2, ['Latest']]);
});

test('a figure that follows the date does not replace the one that is saved there', async () => {
  const store = await browser().openTab();
  await store.set({ ...reading('2026-06-30'), value: '45' });
  type(store, reading('2026-07-05'), '20', 'period');
  store.replace(store.drafts()[0], redated(store.drafts()[0], '2026-06-30'));
  assert.equal(await store.confirm(isProgress), null);
  assert.equal(store.savedAt(reading('2026-06-30')), '45');
});

test('moving a figure that was saved twice restores what its first date had before', async () => {
  const store = await browser().openTab(),
    [wrong, right] = ['2026-07-05', '2026-06-30'].map(reading),
    saved = [];
  await store.set({ ...wrong, value: '7' });
  for (const value of ['20', '21']) {
    type(store, wrong, value, 'period');
    saved.push(...(await store.confirm(isProgress)));
  }
  for (const draft of movesOf(saved, right.key)) store.replace(undefined, draft);
  await store.confirm(isProgress);
  assert.deepEqual([wrong, right].map(store.savedAt), ['7', '21']);
});

test('after approval, a change to a commitment waits for its reason, but a spelling correction does not', async () => {
  const { server, openTab } = browser(),
    load = server.load,
    indicators = [
      { id: '0', in_version: true },
      { id: 'later', in_version: false },
    ],
    project = { planned: true, what: { '': 'Panels for ten plants' }, sign: { '': 'Tests' }, indicators },
    projects = [
      { ...project, id: 'approved', approved: {} },
      { ...project, id: 'added' },
    ];
  await server.save(0, { changes: [{ subject: 'approved', indicator: '0', field: 'unit', value: 'tons' }] });
  server.load = async () => ({
    ...(await load()),
    version: { number: 1 },
    commitments: ['vision', 'what', 'cost', 'name', 'unit', 'amount'],
    strategy: { id: 'strategy', indicators: [] },
    objectives: [{ id: 'objective', projects }],
  });
  const store = await openTab();
  for (const [at, value, hold] of [
    [VISION, 'Known for quality', 'revision'],
    [{ subject: 'strategy', field: 'published' }, 'on'],
    [{ subject: 'approved', field: 'what' }, 'Panels for four plants', 'revision'],
    [{ subject: 'approved', field: 'what' }, 'Pannels for ten plants'],
    [{ subject: 'approved', field: 'cost' }, '', 'revision'],
    [{ subject: 'approved', funding: 'new', field: 'amount' }, '40000', 'revision'],
    [{ subject: 'approved', indicator: '0', field: 'name' }, 'Applications', 'revision'],
    [{ subject: 'approved', indicator: '0', field: 'unit' }, 'tins', 'revision'],
    [{ subject: 'approved', indicator: 'later', field: 'name' }, 'Applications'],
    [{ subject: 'added', field: 'what' }, 'Panels for four plants'],
  ]) {
    type(store, at, value);
    assert.equal(store.draftAt(at).hold, hold, value);
  }
  await store.flush();
  assert.deepEqual([store.savedAt(VISION), store.valueAt(VISION)], [null, 'Known for quality']);
});
