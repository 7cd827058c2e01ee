import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { cleanPasted, decodeText } from '../../shared/text_input.js';

const vectors = JSON.parse(readFileSync(new URL('../../../tests/vectors/text_input.json', import.meta.url)));

test('files are decoded as the server decodes them', () => {
  for (const { name, hex, text } of vectors.decoded)
    assert.deepEqual(decodeText(Buffer.from(hex, 'hex')), { text }, name);
});

test('other encodings are refused with the line and character column', () => {
  for (const { name, hex, line, column } of vectors.refused)
    assert.deepEqual(decodeText(Buffer.from(hex, 'hex')), { problem: 'encoding', line, column }, name);
});

test('pasted values lose surrounding spaces and invisible characters', () => {
  for (const [pasted, cleaned] of vectors.pasted) assert.equal(cleanPasted(pasted), cleaned);
});
