// The words and numbers of a chart model, the same on every page. A page that uses this has the words `sheet`, `result` and
// `phone/scores`. Pure.

import { isNumber } from './chart_model.js';
import { compare, fixed, rational, shares, toNumber, written } from './numbers.js';
import { cellText, saidText } from './sheet.js';

/** @typedef {import('./i18n.js').I18n} I18n */
/** @typedef {import('./wire.js').Item} Item */
/** @typedef {import('./wire.js').Wire} Wire */
/** @typedef {import('./chart_model.js').ChartModel} ChartModel */
/** @typedef {import('./chart_model.js').ChartRow} ChartRow */

const AGREEMENT_STEPS = 5; // a scale of agreement with so many values has a word for each

/** An en dash where there is no value. Means all have the same number of decimals. @param {I18n} i18n @param {Item} item @param {ChartModel} chart @param {ChartRow} row */
export function valueText(i18n, item, { decimals, unit }, { value }) {
  if (!isNumber(value) || !unit?.startsWith('mean')) return cellText(i18n, item, value, decimals);
  return written(fixed(rational(value), decimals), i18n.lang, i18n.digits);
}

/**
 * A share in whole per cent. What is not nothing is never 0%, and what is not all never 100%.
 * @param {I18n} i18n @param {Wire} part @param {Wire} whole
 */
export function percentOf(i18n, part, whole) {
  if (compare(whole, 0) <= 0) return i18n.percent('0');
  const a = rational(part),
    b = rational(whole);
  const rounded = fixed({ n: 100n * a.n * b.d, d: a.d * b.n }, 0);
  if (rounded === '0' && a.n !== 0n) return `<${i18n.percent('1')}`;
  if (rounded === '100' && compare(part, whole) !== 0) return `>${i18n.percent('99')}`;
  return i18n.percent(rounded);
}

/**
 * Each row's share of the base. Live shares are whole, so that they keep their form; final ones are rounded as in the documents.
 * @param {I18n} i18n @param {ChartModel} chart @returns {string[]} empty if the values are no shares
 */
export function shareTexts(i18n, { rows, base, majority, final, hides_shares }) {
  if (base === undefined || hides_shares) return [];
  const values = rows.map(({ value }) => (isNumber(value) ? value : 0));
  return final ? shares(values, base, majority).map(i18n.percent) : values.map((value) => percentOf(i18n, value, base));
}

/** "Votes", or with its scale: "Mean (1 to 5)". @param {I18n} i18n @param {ChartModel} chart */
export function unitText(i18n, { unit: key, scale }) {
  if (!key) return ''; // group work has no chart
  const unit = i18n.t(key);
  if (!scale || key === 'grade' || key === 'wins') return unit;
  const [from, to] = scale.map(toNumber);
  return from > to ? i18n.t('unit_best_first', { unit, n: to }) : i18n.t('unit_on_scale', { unit, from, to });
}

/** "1 Strongly disagree", "10–19" or a grade, the lowest first. @param {I18n} i18n @param {Item} item @param {ChartModel} chart */
export function classTexts(i18n, { form, params }, { classes }) {
  const agrees = form?.unit === 'agreement' && !params?.low && !params?.high,
    usual = agrees ? { low: 'agree_0', high: 'agree_4' } : { low: 'score_low', high: 'score_high' },
    label = (/** @type {'low' | 'high'} */ end) => (params?.[end] ? i18n.pick(params[end]).text : i18n.t(usual[end]));
  return classes.map(({ first, last }, at) => {
    if (params?.grades) return i18n.pick(params.grades[first]).text;
    const range = [...new Set([first, last])].map(i18n.number).join('–');
    if (agrees && classes.length === AGREEMENT_STEPS) return `${range} ${i18n.t(`agree_${at}`)}`;
    return at === 0 || at === classes.length - 1 ? `${range} ${label(at === 0 ? 'low' : 'high')}` : range;
  });
}

/** What belongs beside an option, without what its value says already. @param {I18n} i18n @param {Item} item @param {import('./wire.js').Said[]} notes */
export const noteTexts = (i18n, item, notes) =>
  notes.filter(({ say }) => say !== 'beats').map((note) => saidText(i18n, item, note));

/** "1 = Useless · 5 = Essential"; empty unless the organiser has labelled an end. @param {I18n} i18n @param {Item} item */
function scaleEndsText(i18n, { params: { min = 0, max = 0, low, high } = {} }) {
  const end = (/** @type {number} */ value, /** @type {T | undefined} */ label) =>
    label ? [`${i18n.number(value)} = ${i18n.pick(label).text}`] : [];
  return [...end(min, low), ...end(max, high)].join(' · ');
}

/** Whether a budget's count funded a project that was annulled since. @param {Pick<ChartModel, 'notes'>} chart */
export const omitsAnnulled = ({ notes }) => notes.some((note) => note.say === 'spent_annulled');

/**
 * The sentences beside a chart: how much of a budget is allocated, what a scale's ends mean if no legend says so, and why the order is not that of the bars.
 * @param {I18n} i18n @param {Item} item @param {import('./wire.js').Result | undefined} result @param {ChartModel} chart
 */
export function remarkTexts(i18n, item, result, { kind, notes, rows }) {
  const { spent: counted } = /** @type {{spent?: Wire}} */ (result ?? {}),
    { budget, costs = {} } = item.params ?? {},
    spent = omitsAnnulled({ notes })
      ? rows.reduce((all, { id, role }) => all + (role === 'adopted' ? toNumber(costs[id]) : 0), 0)
      : counted;
  const money =
    spent === undefined || budget === undefined
      ? []
      : [
          { say: 'spent_of', n: spent, of: budget },
          { say: 'money_left', n: toNumber(budget) - toNumber(spent) },
        ];
  const ends = kind === 'diverging' ? '' : scaleEndsText(i18n, item);
  return [noteTexts(i18n, item, money).join(' · '), ends, ...noteTexts(i18n, item, notes)].filter(Boolean);
}
