import test from 'node:test';
import assert from 'node:assert/strict';
import { createBlackout } from '../../shared/blackout.js';
import { Pager } from '../../stage/pager.js';
import { turnOf } from '../../stage/turns.js';

/** @typedef {import('../../shared/wire.js').Stage} Stage */

/** @type {Stage} */
const stage = { view: 'item', item: 'a', round: 1, qr: false, frozen: false };
/** @param {Partial<Stage>} [more] @param {number} [pages] */
function wall(more, pages = 1) {
  const pager = new Pager();
  pager.set(pages);
  pager.follow({ since: 0, page: more?.page }, 0);
  return {
    stage: { ...stage, ...more },
    lang: /** @type {const} */ ('ar'),
    languages: /** @type {const} */ (['ar', 'en']),
    sorted: true,
    pager,
  };
}

test('a key names what it wants, and the same key again takes it back', () => {
  assert.deepEqual(turnOf('table', wall()), { face: 'table' });
  assert.deepEqual(turnOf('table', wall({ face: 'table' })), { face: 'picture' });
  assert.deepEqual(turnOf('explain', wall({ face: 'table' })), { face: 'explained' });
  assert.deepEqual(turnOf('close', wall({ face: 'table' })), { face: 'picture' });
  assert.equal(turnOf('close', wall()), null);
  assert.deepEqual(turnOf('theme', wall()), { theme: 'dark' });
  assert.deepEqual(turnOf('theme', wall({ theme: 'dark' })), { theme: 'contrast' });
  assert.deepEqual(turnOf('theme', wall({ theme: 'contrast' })), { theme: 'light' });
  assert.deepEqual(turnOf('corner', wall()), { corner: false });
  assert.deepEqual(turnOf('corner', wall({ corner: false })), { corner: true });
  assert.deepEqual(turnOf('sort', wall()), { order: 'paper' });
  assert.deepEqual(turnOf('language', wall()), { lang: 'en' });
  assert.equal(turnOf('language', { ...wall(), languages: ['ar'] }), null);
});

test('pages are turned where there are several', () => {
  assert.equal(turnOf('next', wall()), null);
  assert.deepEqual(turnOf('next', wall({}, 3)), { page: 2 });
  assert.deepEqual(turnOf('back', wall({ page: 3 }, 3)), { page: 2 });
  assert.deepEqual(turnOf('last', wall({}, 3)), { page: 3 });
  assert.deepEqual(turnOf('first', wall({ page: 3 }, 3)), { page: 1 });
});

test('black takes the view away and gives it back', () => {
  const key = createBlackout();
  assert.equal(key({ ...stage, view: 'groups' }), 'black');
  assert.equal(key({ ...stage, view: 'black' }), 'groups');
  assert.equal(createBlackout()({ ...stage, view: 'black', item: null }), 'join');
});
