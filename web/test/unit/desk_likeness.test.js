import test from 'node:test';
import assert from 'node:assert/strict';
import { likenessAmong, stemsOf } from '../../desk/ideas/likeness.js';
import { FREELY_WORDED, LIKE_WORDED } from './sample_ideas.js';

/** How many of the true twins stand among the first five beside the idea in the hand. @param {string[][]} same */
function shareFound(same) {
  const texts = same.flat(),
    likeness = likenessAmong(texts);
  const found = same.flatMap((twins) =>
    twins.flatMap((one) => {
      const others = texts.filter((text) => text !== one).sort((a, b) => likeness(one, b) - likeness(one, a));
      return twins.filter((twin) => twin !== one).map((twin) => others.indexOf(twin) < 5);
    }),
  );
  return found.filter(Boolean).length / found.length;
}

test('true twins are among the first five, nearly always where people use the same words', () => {
  assert.ok(shareFound(LIKE_WORDED) >= 0.92);
  assert.ok(shareFound(FREELY_WORDED) >= 0.62);
});

test('the article, endings, marks and forms of letters do not part two words', () => {
  assert.deepEqual(stemsOf('والمصانعُ المحليّة'), stemsOf('مصانع محليه'));
  assert.deepEqual(stemsOf('new machines'), stemsOf('New machine'));
});

test('a word that everybody writes makes nothing alike, a rare one does', () => {
  const likeness = likenessAmong(['sector lab', 'sector school', 'sector fair', 'our own lab', 'sector']);
  assert.ok(likeness('sector lab', 'our own lab') > likeness('sector lab', 'sector school'));
  assert.equal(likeness('sector fair', 'our own lab'), 0);
});
