import assert from 'node:assert/strict';
import { test } from 'node:test';

import { faultOf, paperToSend, pileLimit } from '../../desk/paper/marks.js';
import { hasPaperBallot, opensOnPaper } from '../../desk/paper/rounds.js';

const options = Array.from({ length: 12 }, (_, at) => ({ id: `o${at + 1}`, text: '' }));
/** @param {string} ballot @param {object} [params] @returns {any} */
const vote = (ballot, params) => ({ form: { ballot }, params, options });
const dots = vote('dots', { dots: 5, cap: 3 }),
  ticks = vote('approval', { min: 2, max: 3 }),
  groups = [{ id: 'north', name: 'North' }];

test('a paper that breaks a rule is never trimmed', () => {
  for (const [item, marks, kind] of [
    [dots, '1 2 3 4 5 6 7', 'over'],
    [ticks, '1 2 3 4', 'over'],
    [vote('choice'), '1 2', 'over'],
    [dots, '15', 'unknown'],
    [dots, '1 0', 'unknown'],
    [dots, '1-3', 'unknown'],
    [dots, '2 2 2 2', 'cap'],
    [ticks, '2 2', 'cap'],
    [ticks, '2', 'under'],
    [vote('dots', { dots: 2, use_all: true }), '2', 'under'],
    [dots, ' ', 'empty'],
    [ticks, '0', undefined],
  ])
    assert.equal(faultOf(item, [], { group: '', marks })?.kind, kind, marks);
  for (const group of ['', '2', '1 1']) assert.equal(faultOf(dots, groups, { group, marks: '1' })?.kind, 'group');
});

test('numbers in any digits become the ballot that a phone would send', () => {
  assert.deepEqual(paperToSend(dots, groups, { group: '١', marks: '٢ ۲،5 ١١,11' }), {
    group: 'north',
    ballot: { points: { o2: 2, o5: 1, o11: 2 } },
  });
  assert.deepEqual(paperToSend(ticks, groups, { group: '0', marks: '12 1' }), {
    group: undefined,
    ballot: { approve: ['o1', 'o12'] },
  });
  assert.deepEqual(paperToSend(ticks, [], { group: '', marks: '1 2 3 4', spoiled: true }).ballot, { spoiled: true });
});

test('ratings and named votes use the form', () => {
  assert.deepEqual([vote('scores'), { ...ticks, secrecy: 'named' }, ticks].map(hasPaperBallot), [false, false, true]);
});

test('the largest pile fits one message', () => {
  const item = { ...vote('approval'), options: options.map(({ id }) => ({ id: id.padEnd(64, 'x') })) },
    paper = paperToSend(item, groups, { group: '1', marks: options.map((_, at) => at + 1).join(' ') });
  assert.ok(JSON.stringify(Array(pileLimit(item, groups)).fill(paper)).length < 64_000);
});

test('votes open on paper after a paper-only round, until the phones are back', () => {
  /** @param {string} paper @param {number} connected */
  function opens(paper, connected) {
    /** @type {any} */
    const state = {
      order: ['a', 'b'],
      room: { attendance: { recorded: 20 }, connected },
      items: {
        a: { rounds: [{ status: 'closed', paper }] },
        b: { status: 'waiting', round: 1, rounds: [{ status: 'waiting' }] },
      },
    };
    return opensOnPaper(state, state.items.b);
  }
  assert.deepEqual([opens('only', 1), opens('only', 15), opens('mixed', 1)], [true, false, false]);
});
