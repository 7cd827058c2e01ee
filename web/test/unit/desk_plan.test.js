import assert from 'node:assert/strict';
import { test } from 'node:test';

import { moved, printedTexts, textIn } from '../../desk/plan/outline.js';

test('an answer is shown as it was written, unless it is translated into the language of the page', () => {
  const answer = { '': '200 tests', fr: '200 essais' };
  assert.deepEqual(
    ['en', 'fr'].map((lang) => textIn({ lang }, answer)),
    ['200 tests', '200 essais'],
  );
});

test('moving content to another objective overwrites nothing', () => {
  const values = { 'a:risks': 'One', 'a:indicator/1/target': '5', 'a:start': '2027-01' },
    there = { 'b:risks': 'Two', 'b:indicator/1/target': '9', 'b:start': '2028-01' };
  assert.deepEqual(
    moved({ ...values, ...there }, 'a', 'b', () => 'new'),
    { 'a:risks': '', 'b:risks': 'Two\nOne', 'a:indicator/1/target': '', 'b:indicator/new/target': '5' },
  );
});

test('each paragraph is translated once, without its list mark, and figures are not', () => {
  assert.deepEqual(printedTexts({ 'a:risks': '- One\n\n• Two', 'b:risks': 'One', 'a:start': '2027-01' }), [
    'One',
    'Two',
  ]);
});
