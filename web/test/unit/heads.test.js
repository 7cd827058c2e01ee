import test from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

/** @param {string} page up to its own style sheets */
const headOf = (page) =>
  readFileSync(new URL(`../../${page}/index.html`, import.meta.url), 'utf8').split('  <link rel="stylesheet"')[0];

test('the four pages begin alike, but for the icon, whose bytes the phone saves, its first script, and its room for the keyboard', () => {
  const head = headOf('records');
  assert.match(head, /\/shared\/icon\.svg/u);
  // A browser's translation would freeze the labels of the pages that change all the time.
  const untranslated = head
    .replace('dir="rtl"', '$& translate="no"')
    .replace('  <title>', '  <meta name="google" content="notranslate">\n$&');
  for (const page of ['desk', 'stage']) assert.equal(headOf(page), untranslated, page);
  assert.equal(
    headOf('phone').replace('  <script src="head.js"></script>\n', ''),
    head.replace('/shared/icon.svg', 'data:,').replace('viewport-fit=cover', '$&, interactive-widget=resizes-content'),
    'phone',
  );
});
