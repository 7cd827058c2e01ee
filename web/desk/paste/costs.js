// A pasted list of projects with their costs: "Testing laboratory; 120 000". Where one sign could mean thousands or a fraction, the
// other amounts decide. Pure.

import { westernDigits } from '../../shared/numbers.js';
import { amountIn, costOf } from '../../shared/typed_amount.js';

/** @typedef {import('../../shared/typed_amount.js').Amount} Amount */
/** @typedef {import('../../shared/typed_amount.js').Column} Column */
/** @typedef {import('../../shared/typed_amount.js').Point} Point */
/**
 * @typedef {object} Priced
 * @property {string} name the line without its amount, or all of it
 * @property {string | null} cost as the server takes it: "1200" or "12.5"
 * @property {string} amount what was read as the cost, or is no amount that we know; '' if there is none
 * @property {boolean} open the amount can be read in two ways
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
