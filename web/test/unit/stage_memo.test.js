// Which props count as unchanged. A wrong "same" would leave old content on the projector.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { h } from 'preact';

import { isSame } from '../../stage/memo.js';

test('equal data and equal elements are the same', () => {
  const props = () => ({
    parts: [{ text: '3', value: undefined }],
    children: h('g', { x: 1 }, h('rect', null), false),
  });
  assert.ok(isSame(props(), props()));
});

test('any difference counts, whichever side has it', () => {
  for (const [at, [one, other]] of [
    [{ x: 1 }, { x: 2 }],
    [{ x: 1 }, { x: 1, y: 2 }],
    [{ x: null }, { x: {} }],
    [[1], [1, 2]],
    [[], {}],
    [h('g', null), h('rect', null)],
    [h('g', { key: 'a' }), h('g', { key: 'b' })],
    [h('g', null, 'a'), h('g', null, 'b')],
    [{ run: () => 1 }, { run: () => 2 }],
    [new Set([1]), new Set([2])],
  ].entries())
    assert.deepEqual([isSame(one, other), isSame(other, one)], [false, false], `pair ${at}`);
});
