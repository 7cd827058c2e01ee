import assert from 'node:assert/strict';
import { test } from 'node:test';

import { typedAmount } from '../../shared/amount.js';
import { costText } from '../../shared/answers.js';
import { costOf } from '../../shared/projects.js';

test('an amount may be typed in either kind of digits, with any usual separator of thousands', () => {
  for (const typed of [
    '35000',
    ' 35,000 ',
    '35.000',
    '35 000',
    '35\u202f000',
    '٣٥٠٠٠',
    '٣٥٬٠٠٠',
    '٣٥،٠٠٠',
    '\u200f۳۵۰۰۰',
  ])
    assert.equal(typedAmount(typed), '35000', typed);
  assert.equal(typedAmount('0'), '0');
});

test('a fraction, a word or a negative number is no amount', () => {
  for (const typed of ['', '35.5', '35,000.50', '٣٥٫٥٠٠', '0.500', '35k', '-5', '1'.repeat(13)])
    assert.equal(typedAmount(typed), '', typed);
});

test('a cost is told as an amount or with both ends of its range', () => {
  const item = /** @type {any} */ ({ params: { costs: [10, 50] } }),
    i18n = /** @type {any} */ ({
      number: String,
      t: (/** @type {string} */ key, /** @type {object} */ values) => [key, ...Object.values(values)].join(' '),
    });
  assert.deepEqual(
    ['a', 'b', 'c', '35'].map((answer) => costText(i18n, /** @type {any} */ (costOf(item, answer)), 'EUR')),
    ['cost_upto 10 EUR', 'cost_between 10 50 EUR', 'cost_above 50 EUR', '35 EUR'],
  );
});
