// What comes after the page: fetched one after the other, most urgent first, again and again until it is there.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';

import { kindsOf, partOf } from '../../phone/kinds.js';
import { createLate } from '../../phone/late.js';
import { wantedParts } from '../../phone/needs.js';
import { forms } from './forms.js';

const turn = () => new Promise((done) => setImmediate(done));

/** A network that answers when told. */
function network() {
  const asked =
    /** @type {{name: string, tries: number, answer: (part: any) => void, fail: (error: any) => void}[]} */ ([]);
  const timers = /** @type {{run: () => void, ms: number}[]} */ ([]);
  const arrivals = /** @type {string[]} */ ([]);
  const late = createLate(
    (name) => arrivals.push(name),
    () => {},
    (name, tries) =>
      new Promise((answer, fail) => {
        asked.push({ name, tries, answer, fail });
      }),
    (run, ms) => timers.push({ run, ms }),
  );
  return { late, asked, timers, arrivals };
}

test('one after the other, and what is wanted now before what was wanted earlier', async () => {
  const { late, asked, arrivals } = network();
  late.want(['ranking', 'results']);
  assert.deepEqual(
    asked.map(({ name }) => name),
    ['ranking'],
  );
  late.want(['scores']);
  asked[0].answer({ kinds: {} });
  await turn();
  assert.deepEqual(
    asked.map(({ name }) => name),
    ['ranking', 'scores'],
  );
  asked[1].answer({});
  await turn();
  asked[2].answer({});
  await turn();
  assert.deepEqual(arrivals, ['ranking', 'scores', 'results']);
  late.want(['ranking']);
  await turn();
  assert.equal(asked.length, 3, 'what is there is not fetched again');
  assert.ok(late.get('ranking') && !late.get('pairs'));
});

test('a failure is tried again after growing pauses under another address, and the page is told in time', async () => {
  const { late, asked, timers } = network();
  late.want(['pairs']);
  assert.equal(late.troubled, false);
  const pauses = [];
  for (let i = 0; i < 6; i++) {
    asked[i].fail(new Error('no network'));
    await turn();
    const pause = timers[timers.length - 1];
    pauses.push(pause.ms);
    pause.run();
    await turn();
    assert.equal(asked.length, i + 2);
  }
  assert.deepEqual(
    asked.map(({ tries }) => tries),
    [0, 1, 2, 3, 4, 5, 6],
    'each attempt has a query of its own',
  );
  [500, 1000, 2000, 4000, 8000, 8000].forEach((most, i) => assert.ok(pauses[i] >= most / 2 && pauses[i] <= most));
  assert.equal(late.troubled, true);
  asked[6].answer({});
  await turn();
  assert.equal(late.troubled, false);
});

test('a request that hangs is given up, and a person in a hurry does not wait', async () => {
  const { late, asked, timers } = network();
  late.want(['matrix']);
  timers[0].run();
  await turn();
  assert.equal(asked.length, 1);
  late.hurry();
  await turn();
  assert.equal(asked.length, 2, 'the next attempt is made at once');
});

test('every form of ballot has its paper in the page or in a module', () => {
  const modules = readdirSync(new URL('../../phone/kinds', import.meta.url));
  const nothing = kindsOf(/** @type {any} */ ({ get: () => null }));
  for (const [method, form] of Object.entries(forms)) {
    const here = nothing(/** @type {any} */ ({ form }));
    assert.ok(here || modules.includes(partOf(form.ballot)), `${method}: no module has the paper for ${form.ballot}`);
  }
  const kind = { fitting: () => ({}) };
  const ranking = kindsOf(/** @type {any} */ ({ get: (name) => (name === 'ranking' ? { kindOf: () => kind } : null) }));
  assert.equal(ranking(/** @type {any} */ ({ form: forms.irv })), kind);
  assert.equal(ranking(/** @type {any} */ ({ form: forms.score })), null);
  assert.equal(ranking(/** @type {any} */ ({ kind: 'slide' })), null);
});

test('what is shown is wanted first, then what is open, then the rest of the agenda, the results at last', () => {
  const items = {
    a: { id: 'a', kind: 'vote', form: forms.dots },
    b: { id: 'b', kind: 'vote', form: forms.irv },
    s: { id: 's', kind: 'swot' },
  };
  const state = /** @type {any} */ ({
    stage: { item: null },
    workshop: { ballots: ['approval', 'dots', 'ranking', 'scores'] },
    items,
    order: ['a', 'b', 's'],
  });
  assert.deepEqual(wantedParts(state, null), ['points', 'ranking', 'swot', 'scores', 'results']);
  assert.deepEqual(wantedParts(state, /** @type {any} */ (items.s)), [
    'swot',
    'points',
    'ranking',
    'scores',
    'results',
  ]);
  const open = /** @type {any} */ ({
    ...state,
    items: { ...items, p: { id: 'p', kind: 'vote', form: forms.words, status: 'open' } },
    order: ['a', 'b', 's', 'p'],
  });
  assert.deepEqual(
    wantedParts(open, null),
    ['texts', 'points', 'ranking', 'swot', 'scores', 'results'],
    'also while the group is asked for',
  );
  assert.equal(
    wantedParts({ ...open, stage: { item: 'b' } }, null)[0],
    'ranking',
    'what is on the wall comes first then',
  );
  assert.deepEqual(
    wantedParts(/** @type {any} */ ({ workshop: null, items: {}, order: [], stage: { item: null } }), null),
    ['results'],
  );
});
