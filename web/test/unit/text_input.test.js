import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { cleanPasted, readTextFile, undecodedLine } from '../../shared/text_input.js';
import './file_reader.js';
import { encoded } from './spreadsheets.js';

const vectors = JSON.parse(readFileSync(new URL('../../../tests/vectors/text_input.json', import.meta.url)));

test('a file is read without its byte-order mark and with one kind of line end', async () => {
  for (const encoding of ['utf8', 'utf16le'])
    assert.equal(await readTextFile(new Blob([Buffer.from('\ufeffأ\r\nb\rc', encoding)])), 'أ\nb\nc', encoding);
});

test('the first line in another encoding is named', async () => {
  assert.equal(undecodedLine(await readTextFile(new Blob(['أ\r\nb ', encoded('ورشة', 'windows-1256')]))), 2);
  assert.equal(undecodedLine('أ\nb'), 0);
});

test('pasted values lose surrounding spaces and invisible characters', () => {
  for (const [pasted, cleaned] of vectors.pasted) assert.equal(cleanPasted(pasted), cleaned);
});
