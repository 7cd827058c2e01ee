// What projects cost, as people write it: "Testing laboratory; 120 000", "1,5 M€", "٩٠٠ ألف شيكل". An amount is read from its
// first sign to its last or not at all, and where one sign could mean thousands or a fraction, the other amounts decide. Pure.

import { words } from '#words/pasted';
import { LANGS } from '../../shared/languages.js';
import { westernDigits } from '../../shared/numbers.js';
import { sameForm } from '../../shared/same_form.js';

/** @typedef {''|'.'|','} Point the sign before a fraction; '' while nobody knows */
/**
 * An amount that was written, without its words and currency. `parts` are its whole digits and those of its fraction; with three digits
 * after its only sign it can be read in two ways, and `sign` is that sign.
 * @typedef {{parts: [string, string], power: number, sign: Point, shows: Point}} Amount `shows`: the sign that is a point for certain
 */
/**
 * @typedef {object} Priced
 * @property {string} name the line without its amount, or all of it
 * @property {string | null} cost as the server takes it: "1200" or "12.5"
 * @property {string} amount what was read as the cost, or is no amount that we know; '' if there is none
 * @property {boolean} open the amount can be read in two ways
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
function amountIn(text) {
  const found = WRITTEN.exec(
    westernDigits(text)
      .replace(/[\u061C\u200B\u200E\u200F\u2060]/gu, '')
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
  if ((found = /^([1-9]\d{0,2})([.,])(\d{3})$/u.exec(text))) return read(found[1], found[3], '', pointOf(found[2]));
  return null;
}

/** @param {string | undefined} sign @returns {Point} */
const pointOf = (sign) => (sign === '.' || sign === ',' ? sign : '');

/**
 * What a column says about its signs: the one that is the point, and whether a comma is one anywhere. Amounts with a word count for the
 * latter alone, since people who write 1.5M write 250.000 too.
 * @typedef {{point: Point, comma: boolean}} Column
 */
/** @param {(Amount | null)[]} amounts @returns {Column} */
function columnOf(amounts) {
  const shown = new Set(amounts.filter((amount) => amount?.power === 0).map((amount) => amount?.shows ?? ''));
  shown.delete('');
  return {
    point: shown.size === 1 ? [...shown][0] : '',
    comma: amounts.some((amount) => amount?.shows === ','),
  };
}

/**
 * @param {Amount} amount @param {Column} column @param {Point} said the point, where the column does not tell
 * @returns {string | null} null if it can be read in two ways
 */
function costOf({ parts: [whole, part], power, sign }, { point, comma }, said) {
  if (sign === '') return shifted(whole, part, power);
  // A comma before three digits parts thousands wherever nothing speaks against it; a point may be either.
  const is_decided = sign === ',' ? point === '.' || (power === 0 && !comma) : point !== '';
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

/**
 * The projects of a list and what they cost.
 * @param {string[]} lines cells parted by tabs @param {Point} [said] the point, where the facilitator was asked
 * @returns {{priced: Priced[]}}
 */
export function splitCosts(lines, said = '') {
  const column = costColumn(lines.map((line) => line.split('\t')));
  const found = lines.map((line) => splitCells(line, column) ?? splitLine(line));
  const amounts = found.map(({ amount }) => amountIn(amount)),
    of = columnOf(amounts);
  return {
    priced: found.map(({ name, amount }, index) => {
      const read = amounts[index],
        cost = read && costOf(read, of, said);
      return {
        name: read && name ? name : lines[index],
        cost: name ? cost : null,
        amount,
        open: read !== null && cost === null,
      };
    }),
  };
}

/** The only column of a table that holds amounts, but for its head and for numbers that count the rows; -1 if there is none, or several. @param {string[][]} rows */
function costColumn(rows) {
  const wide = Math.max(...rows.map((row) => row.length));
  if (wide < 2) return -1;
  const body = rows.length > 1 ? rows.slice(1) : rows;
  const columns = Array.from({ length: wide }, (_, column) => column).filter(
    (column) =>
      body.every((row) => amountIn(row[column] ?? '') !== null) &&
      !body.every((row, index) => Number(westernDigits(row[column])) === index + (rows.length > 1 ? 2 : 1)) &&
      !body.every((row, index) => Number(westernDigits(row[column])) === index + 1),
  );
  return columns.length === 1 ? columns[0] : -1;
}

/** @param {string} line @param {number} column @returns {{name: string, amount: string} | null} */
function splitCells(line, column) {
  const cells = line.split('\t');
  if (column < 0 || cells.length < 2) return null;
  return {
    name: cells
      .filter((_, index) => index !== column)
      .join('\t')
      .trim(),
    amount: cells[column] ?? '',
  };
}

/** What parts a name from its cost, weakest first: a dash, a comma, a colon, a semicolon, a tab. A blank alone does not, or "Hall 2" would cost 2. */
const PARTINGS =
  /(?<dash>\s[-–—](?=\s))|(?<comma>[,،])|(?<colon>[:=])|(?<semicolon>\s*(?:\.{4,}|…+)|[;؛|])|(?<tab>\t+)/gu;

/** @param {string} line @returns {{name: string, amount: string}} `amount` is what stands where a cost does, whether or not it is one */
function splitLine(line) {
  const cuts = [...line.matchAll(PARTINGS)]
    .map((found) => ({
      from: found.index ?? 0,
      to: (found.index ?? 0) + found[0].length,
      rank: Object.values(found.groups ?? {}).findIndex((sign) => sign !== undefined),
    }))
    // 1,200 and 10:30 are numbers, and "2, 500" could be one.
    .filter(
      ({ from, to, rank }) => !isDigit(line[from - 1]) || rank === 0 || rank > 2 || (rank === 2 && !isDigit(line[to])),
    );
  const last = [...cuts].reverse().find(({ to }) => amountIn(line.slice(to)) !== null);
  if (last) {
    // "Laboratory; 50000 - 80000" has two amounts, "Phase: 2; 500" has one.
    const other = cuts.find(
      ({ from, to, rank }) => from < last.from && rank >= last.rank && amountIn(line.slice(to, last.from)) !== null,
    );
    const { from, to } = other ?? last;
    return { name: line.slice(0, from).trim(), amount: line.slice(to).trim() };
  }
  const tried = cuts.find(({ to }) => /^\s*[^\p{L}\s]*\d/u.test(westernDigits(line.slice(to))));
  return { name: line, amount: tried ? line.slice(tried.to).trim() : '' };
}

/** @param {string | undefined} sign */
const isDigit = (sign) => sign !== undefined && /\d/u.test(westernDigits(sign));

/** Whole costs go as numbers, others as exact decimals in a string. @param {string} cost @returns {import('../../shared/wire.js').Wire} */
export function wireCost(cost) {
  return /^\d{1,15}$/u.test(cost) ? Number(cost) : cost;
}
