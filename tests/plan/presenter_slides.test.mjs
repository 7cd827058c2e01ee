// The PowerPoint file keeps the presenter's slides, in the agenda's order.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';

import { slidesText } from '../documents/office_text.mjs';
import { png } from '../images/png.mjs';
import { call } from '../support/http.mjs';
import { StrategyDay } from './strategy_day.mjs';
import { unzipped } from './word_file.mjs';

const hash = createHash('sha256').update(png).digest('hex'),
  image = { full: hash, small: hash, w: png.readUInt32BE(16), h: png.readUInt32BE(20), alt: 'A chart' };

test('with their notes and pictures, and the text of a missing picture', async (t) => {
  const missing = { ...image, full: '0'.repeat(64), small: '1'.repeat(64), alt: 'A lost photo' };
  const items = [
    { id: 'a', kind: 'slide', title: 'Welcome', note: 'First line\nSecond <line>', speaker_note: 'Private', image },
    { id: 'v', kind: 'vote', title: 'One word?', method: 'words' },
    { id: 'b', kind: 'slide', title: 'Page 1', deck: 'd', image },
    { id: 'c', kind: 'slide', title: 'Thanks', image: missing },
  ];
  const day = await StrategyDay.open(t, { languages: ['en'], items });
  assert.ok((await call(day.running, 'images', { data: png.toString('base64') })).ok);
  await day.holds(
    'v',
    ['trust', 'trust', 'trust', 'trust', 'time'].map((word) => ({ words: [word] })),
  );
  const file = await day.file('slides.pptx'),
    parts = unzipped(file),
    slide = (number) => String(parts.get(`ppt/slides/slide${number}.xml`)),
    text = slidesText(file).replace(/\p{Cf}/gu, '');
  assert.match(
    text,
    /slide2\nWelcome\nFirst line\nSecond <line>\n[^]*slide3\nOne word\?[^]*slide5\nThanks\nA lost photo/,
  );
  assert.doesNotMatch(text, /Private/);
  assert.deepEqual(
    [2, 3, 4, 5].map((number) => slide(number).includes('<p:pic>')),
    [true, false, true, false],
  );
  assert.deepEqual(
    [...parts].filter(([name]) => name.startsWith('ppt/media/')).map(([, bytes]) => bytes),
    [png],
  );
  const sizeOf = (word) => Number(new RegExp(`sz="(\\d+)"(?:(?!sz=).)*${word}`).exec(slide(3))[1]);
  assert.ok(sizeOf('trust') > 2 * sizeOf('time'));
});
