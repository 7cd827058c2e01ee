// What the phone makes of a result itself: how ratings are spread, and the words that people wrote.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { words } from '#words/core+phone/scores+result+sheet+phone/results';
import { termsOf } from '../../phone/results/cloud.js';
import { createI18n } from '../../shared/i18n.js';
import { barsOf } from '../../shared/in_words.js';
import { closedVote } from './forms.js';

globalThis.document = /** @type {any} */ ({ documentElement: {} });
const i18n = createI18n(words);
i18n.setLang('en');

/** The legend, and each part of the first option's bar as [people, side, from, to]. */
function diverging(method, params, distribution) {
  const result = { scores: {}, ranking: [], turnout: { counted: 8 }, stats: { A: { distribution } } };
  const { rows, legend } = barsOf(i18n, closedVote(method, { params }), { result }, { final: true });
  return { legend, parts: rows[0].parts.map(({ text, side, from, to }) => [text, side, from, to]) };
}

test('ratings diverge from the middle of a bar, the lowest first, without the classes that nobody chose', () => {
  const { legend, parts } = diverging('score', { min: 0, max: 10 }, { 2: 2, 7: '3/2', 10: 4.5 });
  assert.equal(legend.length, 11);
  assert.deepEqual(parts, [
    ['2', 'low', 6 / 16, 0.5],
    ['1.5', 'high', 0.5, 9.5 / 16],
    ['4.5', 'high', 9.5 / 16, 14 / 16],
  ]);
  assert.deepEqual(diverging('score', { min: 0, max: 10 }, {}).parts, []);
  const ends = [
      ['1', 'low', 3 / 8, 0.5],
      ['3', 'high', 0.5, 7 / 8],
    ],
    long = diverging('score', { min: 0, max: 100 }, { 0: 1, 100: 3 });
  assert.ok(long.legend.length <= 11);
  assert.deepEqual(long.parts, ends);
  assert.deepEqual(
    diverging('majority_judgment', { grades: ['bad', 'good', 'best'] }, { 0: 1, 2: 3 }).parts,
    ends,
    'grades are a scale too',
  );
});

test('words: the most frequent first, in the spelling most people used', () => {
  const terms = termsOf({ scores: { craft: 4, 'undp 2026': 16, z: 1, a: 1 }, spellings: { 'undp 2026': 'UNDP 2026' } });
  assert.deepEqual(
    terms.map(({ text, size }) => [text, size]),
    [
      ['UNDP 2026', 1],
      ['craft', 0.5],
      ['a', 0.25],
      ['z', 0.25],
    ],
  );
});
