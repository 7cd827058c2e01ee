// The facilitators' guides stay short, and show the product in the reader's language.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { captures, filesIn, pages, picturesIn, read, section } from './manual.mjs';

const WORD_LIMIT = 12_000;

const isArabic = (path) => path.includes('.ar.');
const arabicOf = (path) => path.replace(/\.\w+$/, '.ar$&');
const guides = captures(section('docs/README.md', '## Guides for facilitators'), /\]\(([\w-]+\.md)\)/g).map(
  (name) => `docs/${name}`,
);

test('the index lists as guides exactly the pages that are also in Arabic', () => {
  assert.deepEqual(guides.map(arabicOf).sort(), pages.filter(isArabic).sort());
});

test('the English guides together stay under the word limit', () => {
  const words = guides.flatMap((page) => read(page).match(/\S+/g)).length;
  assert.ok(words < WORD_LIMIT, `The guides have ${words} words. Cut what nobody needs; do not compress sentences.`);
});

for (const page of guides)
  test(`${page} and its translation show the same pictures, each in its own language`, () => {
    const pictures = picturesIn(page);
    assert.notEqual(pictures.length, 0);
    assert.deepEqual(pictures.filter(isArabic), []);
    assert.deepEqual(picturesIn(arabicOf(page)), pictures.map(arabicOf));
  });

test('every stored picture is shown on a page', () => {
  assert.deepEqual(new Set(filesIn('docs/images', '')), new Set(pages.flatMap(picturesIn)));
});
