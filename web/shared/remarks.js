// The sentences under a result: what the shares are shares of, who abstained. Facilitator's and organisers' pages share them.

import { compare, toNumber } from './numbers.js';
import { abstentionsIn } from './paper.js';

/** @typedef {import('./i18n.js').I18n} I18n */
/** @typedef {import('./wire.js').Item} Item */

/** What a share is a share of. @param {I18n} i18n @param {import('./wire.js').Result} result */
export function baseOf(i18n, { base, turnout }) {
  if (base.of !== 'voters') return i18n.t('base_dots', { n: toNumber(base.value) });
  return compare(base.value, turnout.counted) === 0
    ? i18n.t('base_voters', { n: turnout.counted })
    : i18n.t('base_weight', { n: i18n.number(base.value) });
}

/** The sentences under a result. @param {I18n} i18n @param {Item} item @param {import('./wire.js').Result} result @returns {{key: string, text: string, tone: 'plain'|'warn'}[]} */
export function remarksOf(i18n, item, result) {
  const { turnout } = result;
  /** @type {{key: string, text: string, tone: 'plain'|'warn'}[]} */
  const remarks = [];
  if (turnout.counted > 0 && item.form?.shares)
    remarks.push({ key: 'base', text: baseOf(i18n, result), tone: 'plain' });
  if (abstentionsIn(turnout) > 0)
    remarks.push({ key: 'abstained', text: i18n.t('abstained', { n: abstentionsIn(turnout) }), tone: 'plain' });
  if (turnout.invalid > 0)
    remarks.push({ key: 'invalid', text: i18n.t('invalid', { n: turnout.invalid }), tone: 'warn' });
  return remarks;
}
