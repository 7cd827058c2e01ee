// A voting card's code, as people type, paste and scan it.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { cardDigits, grouped, numberOf } from '../../phone/card/card_code.js';

test('every way of writing a code gives the same digits', () => {
  for (const typed of [
    '0007123456789012',
    ' 0007 1234-5678\u00a09012\n',
    '\u200f٠٠٠٧ ١٢٣٤ ٥٦٧٨ ٩٠١٢',
    '۰۰۰۷۱۲۳۴۵۶۷۸۹۰۱۲',
    'http://192.168.1.4:8080/482913?long=77#card=0007123456789012',
    'http://10.0.0.1/482913#x=1&card=0007%201234%205678%209012&y=2',
  ])
    assert.equal(cardDigits(typed), '0007123456789012', typed);
});

test('extra digits are kept, so that the page can say that there are too many', () => {
  assert.equal(grouped(cardDigits('00071234567890123')), '0007 1234 5678 9012 3');
  assert.equal(numberOf('0007123456789012'), 7);
});
