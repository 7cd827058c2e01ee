// The rule of a vote in words ("5 points, at most 3 on one option"), for the pages of facilitator and organisers: made of the form of
// its ballot and its parameters. How it is counted is said by name where the ballot alone does not tell.

import { words } from '#words/methods';
import { withCurrency } from './money.js';

/** @typedef {import('./i18n.js').I18n} I18n */
/** @typedef {import('./wire.js').Params} Params */
/** @typedef {import('./wire.js').Form} Form */
/** @typedef {(string|undefined|false|null|0|'')[]} Parts */

/** @type {Record<string, string>} shares that a language has a word for */
const MAJORITIES = { '1/2': 'rule_half', '2/3': 'rule_two_thirds' };

/** @param {I18n} i18n @param {Params} params */
function majorityText(i18n, { majority = '', majority_rule, majority_of }) {
  const key = majority_rule === 'at_least' ? 'rule_at_least' : (MAJORITIES[majority] ?? 'rule_majority'),
    rule = i18n.t(key, { share: majority });
  return (majority_of ?? 'cast') === 'cast' ? rule : i18n.t(`rule_of_${majority_of}`, { rule });
}

/** @type {Record<string, (i18n: I18n, params: Params) => Parts>} */
const BALLOTS = {
  choice: (i18n, params) => [i18n.t('rule_plurality'), params.majority && majorityText(i18n, params)],
  approval: (i18n, { min, max }) => [
    max ? i18n.t('rule_max', { n: max }) : i18n.t('rule_any'),
    min && i18n.t('rule_min', { n: min }),
  ],
  dots: (i18n, { dots = 0, cap = dots, use_all }) => [
    i18n.t('points_n', { n: dots }),
    cap < dots && i18n.t('rule_cap', { n: cap }),
    use_all && i18n.t('rule_use_all'),
  ],
  points: (i18n, { credits, negative, total = 0, exact }) =>
    credits
      ? [i18n.t('rule_credits', { n: credits }), i18n.t('rule_squares'), negative && i18n.t('rule_negative')]
      : [i18n.t('points_n', { n: total }), exact !== false && i18n.t('rule_use_all')],
  ranking: (i18n, { max_ranked }) => [i18n.t('rule_rank'), max_ranked && i18n.t('rule_max_ranked', { n: max_ranked })],
  scores: (i18n, { grades, min = 0, max = 0 }) => [
    grades
      ? i18n.t('rule_grades', {
          n: grades.length,
          worst: i18n.pick(grades[0]).text,
          best: i18n.pick(grades[grades.length - 1]).text,
        })
      : i18n.t('rule_scale', { min, max }),
  ],
  matrix: (i18n, { axes = [] }) => [
    i18n.t('rule_axes', {
      axes: axes.map((axis) => i18n.pick(axis.name ?? axis.id).text).join(' × '),
      min: axes[0]?.min ?? 0,
      max: axes[0]?.max ?? 0,
    }),
  ],
  pairs: (i18n) => [i18n.t('rule_pairs')],
  budget: (i18n, { budget, money }) => [
    budget && i18n.t('rule_budget', { budget: withCurrency(amount(i18n, budget), { money }) }),
  ],
  texts: (i18n, { max_words, reasons }) => [
    reasons ? methodName(i18n, 'reasons') : max_words && i18n.t('rule_words', { n: max_words }),
  ],
  number: (i18n, { min = 0, max }) => [
    max !== undefined && i18n.t('rule_number', { min: Number(min), max: Number(max) }),
  ],
};

/** Results that the ballot alone does not explain. @type {readonly (string|undefined)[]} */
const NAMED = ['duels', 'rounds', 'budget', 'committee', 'concordance'];

/** What a method is called; one that this page has no word for, such as a later Sawt's, by its own name. @param {I18n} i18n @param {string} method */
export function methodName(i18n, method) {
  const key = `name_${method}`;
  // In another language, the projector has fetched these names with its own messages.
  return String(words[i18n.lang]?.[key] ?? i18n.t(key, {}, words.en[key] ?? method));
}

/**
 * @param {I18n} i18n @param {{method?: string, form?: Partial<Form>, params?: Params, options?: unknown[]}} vote
 * @returns {string[]} parts for chips or for one line; empty where there is no rule
 */
export function ruleParts(i18n, { method, form = {}, params = {}, options }) {
  if (!method) return [];
  /** @type {Parts} */
  const parts = BALLOTS[form.ballot ?? '']?.(i18n, params) ?? [];
  if (params.low || params.high)
    parts.unshift([params.low, params.high].map((end) => (end ? i18n.pick(end).text : '…')).join(' – '));
  else if (form.unit === 'agreement') parts.unshift(i18n.t('rule_agree'));
  if (form.result === 'estimates') parts.push(i18n.t('rule_rounds'));
  if (form.ballot === 'ranking' || NAMED.includes(form.result) || !parts.some(Boolean))
    parts.push(methodName(i18n, method));
  if ((params.seats ?? 1) > 1)
    parts.push(i18n.t('rule_seats', { n: Math.min(params.seats ?? 1, options?.length || Infinity) }));
  if (Object.keys(params.group_weights ?? {}).length > 0)
    parts.push(i18n.t(params.group_mode === 'share' ? 'rule_shares' : 'rule_weighted'));
  return parts.filter((part) => typeof part === 'string' && part !== '').map(String);
}

/** Money as a facilitator typed it: a whole number, a fraction or a decimal in a string. @param {I18n} i18n @param {import('./wire.js').Wire} value */
export function amount(i18n, value) {
  const decimal = /^(-?)(\d+)\.(\d+)$/u.exec(String(value));
  return i18n.number(
    decimal ? `${decimal[1]}${BigInt(decimal[2] + decimal[3])}/${10n ** BigInt(decimal[3].length)}` : value,
  );
}
