// The background that an image with transparent areas needs.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { backdropFor } from '../../desk/images/backdrop.js';

const COLOURS = { ' ': [0, 0, 0, 0], w: [255, 255, 255, 255], k: [0, 0, 0, 255], r: [220, 40, 40, 255] };
const backdrop = (...rows) =>
  backdropFor({
    data: Uint8ClampedArray.from([...rows.join('')].flatMap((pixel) => COLOURS[pixel])),
    width: rows[0].length,
    height: rows.length,
  });

test('white lettering gets a dark backdrop, also beside a coloured emblem', () => {
  assert.equal(backdrop('     ', ' w w ', '     '), 'dark');
  assert.equal(backdrop('        ', ' rr w w ', '        '), 'dark');
});

test('only a dark outline needs a light backdrop', () => {
  assert.equal(backdrop('     ', ' k r ', '     '), 'light');
  assert.equal(backdrop('       ', '  rrr  ', '  rwr  ', '  rrr  ', '       '), 'any', 'white inside a shape');
  assert.equal(backdrop(' www ', 'wwkww', ' www '), 'any', 'a white plate with round corners');
  assert.equal(backdrop('www', 'wkw', 'www'), undefined, 'no transparency');
});
