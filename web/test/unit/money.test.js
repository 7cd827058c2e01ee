import assert from 'node:assert/strict';
import { test } from 'node:test';

import { words } from '#words/core+result+sheet+pages';
import { remarkTexts } from '../../shared/chart_text.js';
import { createI18n } from '../../shared/i18n.js';
import { withCurrency } from '../../shared/money.js';
import { saidText } from '../../shared/sheet.js';
import { edited } from './drafts.js';
import { closedVote } from './forms.js';

globalThis.document = /** @type {any} */ ({ documentElement: {} });
const i18n = createI18n(words);
i18n.setLang('en');
const plain = (text) => text.replace(/[\u2066-\u2069]/g, '');

test('an amount stays on one line with its currency, and stands alone without one', () => {
  assert.equal(withCurrency('1,200', { money: 'EUR' }), '1,200\u00a0EUR');
  for (const params of [undefined, {}, { money: '' }]) assert.equal(withCurrency('1,200', params), '1,200');
});

test('costs, spending and the remainder have the currency, and counts do not', () => {
  const vote = closedVote('pb_greedy', { params: { budget: 900, money: 'EUR' } });
  assert.match(plain(saidText(i18n, vote, { say: 'costs', n: 250 })), /250\u00a0EUR/);
  const [remark] = remarkTexts(i18n, vote, { spent: 650 }, { notes: [] });
  assert.deepEqual(plain(remark).match(/\d+\u00a0EUR/g), ['650\u00a0EUR', '900\u00a0EUR', '250\u00a0EUR']);
  assert.doesNotMatch(saidText(i18n, vote, { say: 'out_in', n: 2 }), /EUR/);
});

test('an annulled project is not in the amount allocated', () => {
  const vote = closedVote('pb_greedy', { params: { budget: 900, costs: { a: 400, b: 250 } } }),
    rows = [
      { id: 'a', role: 'adopted' },
      { id: 'b', role: 'not-adopted' },
    ];
  const [remark] = remarkTexts(i18n, vote, { spent: 650 }, { notes: [{ say: 'spent_annulled' }], rows });
  assert.deepEqual(remark.match(/\d+/g), ['400', '900', '500']);
});

test('the editor saves a currency of up to 32 bytes, and leaves out an empty one', () => {
  const budget = (money) =>
    edited(null, { question: 'Q', method: 'pb_greedy', list: 'Lab; 50\nMill; 60', rules: { budget: '100', money } });
  assert.deepEqual([budget(' EUR ').what.params.money, budget(' EUR ').wrong], ['EUR', []]);
  assert.equal('money' in budget('').what.params, false);
  assert.deepEqual(budget('د'.repeat(16)).wrong, []);
  assert.deepEqual(budget('د'.repeat(17)).wrong, [{ at: 'money' }]);
});
