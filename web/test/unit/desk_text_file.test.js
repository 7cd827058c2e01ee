import assert from 'node:assert/strict';
import { test } from 'node:test';

import { readTextFile } from '../../desk/start/text_file.js';

const text = '{"title":"ورشة été"}';
const read = (bytes) => readTextFile(new Blob([bytes]));

test('a file saved as UTF-8 or UTF-16 gives the same text', async () => {
  const utf16 = () => Buffer.from(`\ufeff${text}`, 'utf16le');
  for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), utf16(), utf16().swap16()])
    assert.equal(await read(bytes), text);
});

test('a file in a Windows code page is refused instead of misread', async () => {
  assert.equal(await read(Buffer.from('{"title":"été"}', 'latin1')), null);
});
