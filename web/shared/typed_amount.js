// Amounts of money as people type them: "120 000", "1,5 M€", "٩٠٠ ألف شيكل". Every field reads them here. An amount is read from
// its first sign to its last or not at all, and never guessed where a sign could mean thousands or a fraction. Pure.

import { words } from '#words/amounts';
import { isAmount } from './amount.js';
import { LANGS } from './languages.js';
import { withCurrency } from './money.js';
import { westernDigits } from './numbers.js';
import { sameForm } from './same_form.js';

/** @typedef {''|'.'|','} Point the sign before a fraction; '' while nobody knows */
/**
 * An amount that was written, without its words and currency. `parts` are its whole digits and those of its fraction; with three digits
 * after its only sign it can be read in two ways, and `sign` is that sign.
 * @typedef {{parts: [string, string], power: number, sign: Point, shows: Point}} Amount `shows`: the sign that is a point for certain
 */

const folded = (/** @type {string} */ word) => sameForm(word).replace(/\s/gu, '');
/** What a word of the books, in any language, stands for. @param {string} key @returns {string[]} */
const known = (key) => LANGS.flatMap((lang) => String(words[lang][key]).split(' ').map(folded));
const CODES =
  'ils nis usd eur gbp jod egp lbp syp iqd sar aed qar kwd bhd omr yer lyd tnd dzd mad sdg try chf cad aud sek nok dkk inr jpy cny';
const CURRENCIES = new Set([...known('currency'), ...CODES.split(' '), 'שח', 'שקל', 'שקלים']);
/** Zeros that a word adds. @type {Map<string, number>} */
const POWERS = new Map(
  [
    ...known('thousand').map((word) => /** @type {const} */ ([word, 3])),
    ...known('million').map((word) => /** @type {const} */ ([word, 6])),
    ...known('billion').map((word) => /** @type {const} */ ([word, 9])),
  ].concat([
    ['אלף', 3],
    ['מיליון', 6],
  ]),
);

const WRITTEN = /^(?<before>\D*?)\s*(?<number>\d(?:[\d.,،٫٬'’ \u00a0\u2009\u202f]*\d)?)\s*(?<after>\D*)$/u;
const TOKEN = /\p{Sc}|[\p{L}\p{M}][\p{L}\p{M}.'"’״׳]*|\S/gu;
/** "1200,-" and "1200.-" say that there are no cents. */
const NO_CENTS = /(\d[.,])[-–—](?!\d)/u;

/** @param {string} text @returns {Amount | null} null unless each of its signs is understood */
export function amountIn(text) {
  const found = WRITTEN.exec(
    westernDigits(text)
      .replace(/\p{Cf}/gu, '')
      .replace(NO_CENTS, '$100')
      .replace(/[\s.;؛,،]+$/u, '')
      .trim(),
  )?.groups;
  if (!found) return null;
  const tokens = (/** @type {string} */ part) => part.match(TOKEN) ?? [];
  const is_currency = (/** @type {string} */ token) => /^\p{Sc}$/u.test(token) || CURRENCIES.has(folded(token));
  const [unit = '', ...rest] = tokens(found.after);
  const power = POWERS.get(folded(unit)) ?? 0;
  if (![...tokens(found.before), ...(power > 0 || unit === '' ? rest : [unit, ...rest])].every(is_currency))
    return null;
  const number = numberIn(found.number);
  return number && { ...number, power };
}

/** @param {string} number digits and the signs between them @returns {Omit<Amount, 'power'> | null} */
function numberIn(number) {
  const text = number.replace(/،/gu, ',').replace(/[\u00a0\u2009\u202f’']/gu, ' ');
  /** @param {string} whole @param {string} [part] @param {Point} [shows] @param {Point} [sign] */
  const read = (whole, part = '', shows = '', sign = '') => ({
    parts: /** @type {[string, string]} */ ([whole.replace(/\D/gu, ''), part]),
    shows,
    sign,
  });
  /** @type {RegExpExecArray | null} */
  let found;
  if (/^\d+$/u.test(text)) return read(text);
  if ((found = /^(\d{1,3}(?:([ ٬])\d{3})(?:\2\d{3})*)(?:([.,٫])(\d{1,3}))?$/u.exec(text)))
    return read(found[1], found[4], pointOf(found[3]));
  if ((found = /^(\d{1,3}(?:,\d{2,3})*,\d{3})\.(\d{1,3})$/u.exec(text))) return read(found[1], found[2], '.');
  if ((found = /^(\d{1,3}(?:\.\d{3})+),(\d{1,3})$/u.exec(text))) return read(found[1], found[2], ',');
  if (/^\d{1,3}(?:,\d{2,3})+,\d{3}$/u.test(text)) return read(text, '', '.');
  if (/^\d{1,3}(?:\.\d{3}){2,}$/u.test(text)) return read(text, '', ',');
  if ((found = /^(\d+)٫(\d{1,3})$/u.exec(text))) return read(found[1], found[2]);
  if ((found = /^(\d+|0)([.,])(\d{1,2})$/u.exec(text) ?? /^(0)([.,])(\d{3})$/u.exec(text)))
    return read(found[1], found[3], pointOf(found[2]));
  if ((found = /^([1-9]\d*)([.,])(\d{3})$/u.exec(text))) return read(found[1], found[3], '', pointOf(found[2]));
  return null;
}

/** @param {string | undefined} sign @returns {Point} */
const pointOf = (sign) => (sign === '.' || sign === ',' ? sign : '');

/**
 * What a column says about its signs: the one that is the point, and whether a comma is one anywhere. Amounts with a word count for the
 * latter alone, since people who write 1.5M write 250.000 too.
 * @typedef {{point: Point, comma: boolean}} Column
 */

/**
 * @param {Amount} amount @param {Column} column @param {Point} said the point, where the column does not tell
 * @returns {string | null} null if it can be read in two ways
 */
export function costOf({ parts: [whole, part], power, sign }, { point, comma }, said) {
  if (sign === '') return shifted(whole, part, power);
  // A comma before three digits parts thousands wherever nothing speaks against it; a point may be either.
  const is_decided = sign === ',' ? point === '.' || (power === 0 && !comma && whole.length <= 3) : point !== '';
  const decided = is_decided ? point || '.' : said;
  if (decided === '') return null;
  return sign === decided ? shifted(whole, part, power) : shifted(whole + part, '', power);
}

/** @param {string} whole @param {string} part @param {number} power @returns {string} exactly, without needless zeros */
function shifted(whole, part, power) {
  const digits = whole + part.padEnd(power, '0'),
    split = whole.length + power;
  const fraction = digits.slice(split).replace(/0+$/u, '');
  return digits.slice(0, split).replace(/^0+(?=\d)/u, '') + (fraction ? `.${fraction}` : '');
}

/**
 * The amount by itself, such as a budget. @param {string} text @param {Point} [said] the point in the amounts around it
 * @returns {string | null} null if it is no amount that we know, or can be read in two ways
 */
export function readAmount(text, said = '') {
  const amount = amountIn(text);
  return amount && costOf(amount, { point: '', comma: false }, said);
}

/** Whether it could be thousands or a fraction, as 1.234. @param {string} text */
export const isOpen = (text) => amountIn(text) !== null && readAmount(text) === null;

/** The decimal sign of currencies that have three decimals. @type {Record<string, Point>} */
const THREE_DECIMALS = { JOD: '.', KWD: '.', BHD: '.', OMR: '.', IQD: '.', TND: ',', LYD: ',' };

/**
 * A sign before three digits separates thousands only if the reader's language writes them so, and the currency has no such decimals.
 * @param {string} typed @param {string} thousands that language's separator @param {string} [money]
 * @returns {string[]} none if it is no amount, and two if the user must be asked
 */
export function readingsOf(typed, thousands, money = '') {
  const amount = amountIn(typed);
  if (!amount) return [];
  const { parts, power, sign } = amount,
    [as_fraction, as_thousands] = [shifted(parts[0], parts[1], power), shifted(parts.join(''), '', power)];
  if (sign === '') return [as_fraction];
  const is_clear =
    sign === thousands && power === 0 && parts[0].length <= 3 && sign !== THREE_DECIMALS[money.toUpperCase()];
  return is_clear ? [as_thousands] : [as_thousands, as_fraction];
}

/** The words of a currency's name in our languages, such as "dollar". @param {string} currency its code */
const wordsOfName = (currency) =>
  LANGS.flatMap(
    (lang) =>
      new Intl.NumberFormat(lang, {
        style: 'currency',
        currency,
        currencyDisplay: 'name',
        maximumFractionDigits: 0,
        minimumFractionDigits: 0,
      })
        .format(1)
        .match(/\p{L}{4,}/gu) ?? [],
  ).map(folded);

/** @param {string} typed @param {string} money a currency's code */
function hasOtherCurrencyWord(typed, money) {
  const tokens = (typed.match(/[\p{L}\p{M}]{4,}/gu) ?? []).map(folded).filter((token) => CURRENCIES.has(token));
  /** @param {string} token @param {string} currency */
  const names = (token, currency) => wordsOfName(currency).some((word) => token.startsWith(word));
  return tokens.some((token) => !names(token, money) && CODES.split(' ').some((code) => names(token, code)));
}

/** By a sign such as $, a code such as USD, or a word. @param {string} typed @param {string} money the vote's, which may be any text */
export function namesOtherCurrency(typed, money) {
  if (!/^[a-z]{3}$/iu.test(money)) return false;
  if (hasOtherCurrencyWord(typed, money.replace(/nis/iu, 'ils'))) return true;
  const own =
    `${money} ${new Intl.NumberFormat('en', { style: 'currency', currency: money, currencyDisplay: 'narrowSymbol' }).format(0)}`.toLowerCase();
  return (
    typed
      .toLowerCase()
      .replace('nis', 'ils')
      .match(/\p{Sc}|[a-z]+/gu) ?? []
  ).some(
    (token) =>
      (/\p{Sc}/u.test(token) || CODES.split(' ').includes(token)) && !own.replace('nis', 'ils ₪').includes(token),
  );
}

/** @param {import('./i18n.js').I18n} i18n */
export const thousandsSignOf = (i18n) => westernDigits(i18n.number(10_000)).replace(/\d/gu, '').replace('\u066c', ',');

/**
 * For the fields that take a whole amount.
 * @param {import('./i18n.js').I18n} i18n @param {string} typed @param {string | undefined} money @param {string} refusal if it is none
 * @returns {{amount: string, understood: string, problem: string}} each is '' if there is none
 */
export function typedAmount(i18n, typed, money, refusal) {
  const [amount = '', other] = readingsOf(typed, thousandsSignOf(i18n), money),
    none = { amount: '', understood: '', problem: '' };
  if (typed.trim() === '') return none;
  if (amount !== '' && money && namesOtherCurrency(typed, money))
    return { ...none, problem: i18n.t('amount_currency', { money }) };
  if (other !== undefined && isAmount(other))
    return { ...none, problem: i18n.t('amount_which', { a: amount, b: other }) };
  if (other !== undefined) return { ...none, problem: `${i18n.t('amount_if', { a: amount })} ${refusal}` };
  if (!isAmount(amount)) return { ...none, problem: refusal };
  return { ...none, amount, understood: `= ${withCurrency(i18n.number(Number(amount)), { money })}` };
}
