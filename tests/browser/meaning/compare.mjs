// Compares what an output draws with what the ballots mean. Each check returns its mismatches as sentences.

import { colourName } from './colours.mjs';
import { sum } from './counts.mjs';
import { plain } from './office_charts.mjs';
import { PARTICIPANTS } from './votes.mjs';

/**
 * @typedef {object} DrawnRow
 * @property {string} id
 * @property {string} [number] printed before the option
 * @property {boolean} [has_no_rank] its kind of chart never prints one
 * @property {string} [figure] printed as its value
 * @property {string[]} [cells] one of which is its value
 * @property {string} text everything printed about it
 * @property {string} [headings] of its table's columns, which name their units
 * @property {number} [length] of its bar, in a unit that all rows share
 * @property {number} [share] that length as a share of the axis
 * @property {string} [colour]
 * @property {{from: number, to: number, colour: string}[]} [parts] of a stacked bar
 * @property {{x: number, y: number}} [point] as shares of the two axes
 * @property {boolean} is_marked as adopted
 */
/**
 * @typedef {object} Reading
 * @property {DrawnRow[]} rows in the order drawn
 * @property {string} [verdict] absent if the output has no place of its own for one
 * @property {string} [note] where an explanation of the order would be
 * @property {string} [text] everything else that it says about the vote
 * @property {boolean} [is_absent] the output leaves the vote out
 */
/** @typedef {import('./votes.mjs').Row & {drawn: DrawnRow}} Pair */
/** @typedef {import('./votes.mjs').Vote & {output: string, reading: Reading, pairs: Pair[]}} Subject */

const COLOURS = {
  option: 'teal',
  adopted: 'teal',
  'in favour': 'teal',
  'not adopted': 'grey',
  tied: 'warm',
  against: 'warm',
};
const LENGTH_TOLERANCE = 0.03;
/** Points that would cover each other are moved apart. */
const POINT_TOLERANCE = 0.1;
const DIRECTION =
  /(?:All|Most) (?:agree|disagree|rated it \w+)|Mostly (?:neutral|middle ratings)|Divided|Mixed views|\w+ agreement/;

const quoted = (text) => JSON.stringify(plain(text).replace(/\s+/g, ' ').trim());
const percent = (share) => `${Math.round(100 * share)}%`;
const supportOf = ({ support, value }) => support ?? value ?? 0;
const printed = (value, decimals) =>
  value.toLocaleString('en', { maximumFractionDigits: decimals, useGrouping: 'min2' });
/** @param {Pair[]} pairs @param {(pair: Pair) => string | false | undefined} faultOf */
const each = (pairs, faultOf) => pairs.flatMap((pair) => (faultOf(pair) ? `${pair.name} ${faultOf(pair)}` : []));

/** @param {Subject} subject */
function checkVerdict({ expected: { verdict, rows }, reading, output }) {
  if (reading.verdict === undefined) return [];
  const said = plain(reading.verdict).replace(/\s+/g, ' '),
    withRole = (wanted) => rows.filter(({ role }) => role === wanted),
    [yes, no] = ['in favour', 'against'].map((role) => withRole(role)[0]?.value),
    leaders = withRole(verdict),
    is_named = ({ name }) => said.includes(name);
  // The projector and the phone count several options in place of naming them.
  const names_leaders =
    (leaders.every(is_named) ||
      (['projector', 'phone'].includes(output) && leaders.length > 1 && said.includes(leaders.length))) &&
    !withRole('not adopted').some((row) => is_named(row) && !/\btie/i.test(said));
  const lead = /(?:by|lead of) [\d,.]*\d/.exec(said.replace(/\bone\b/, '1')),
    has_true_lead = () => !lead || lead[0] === `lead of ${printed(rows[0].value - rows[1].value, 2)}`;
  const is_right = {
    none: () => said === '',
    adopted: () => /^(Adopted: |\d+ .*adopted)/.test(said) && names_leaders && has_true_lead(),
    tied: () => /^(Undecided: |\d+ options ).*tie/.test(said) && names_leaders,
    'nothing adopted': () => /^(No|Rejected)/.test(said),
    approved: () => new RegExp(`^Approved\\W*${yes} in favour, ${no} against`).test(said),
    rejected: () => new RegExp(`^Rejected\\W*${yes} in favour, ${no} against`).test(said),
    'no quorum': () => said.startsWith('Quorum not reached'),
  }[verdict]();
  const wanted = [verdict, ...leaders.map(({ name }) => name)].join(' ');
  return is_right ? [] : [`says ${quoted(said)}; expected: ${wanted}`];
}

/** @param {Subject} subject */
function checkTurnout({ ballots, reading }) {
  const wanted = `${ballots.length} of ${PARTICIPANTS}`;
  return new RegExp(`(?<!\\d)${wanted.replaceAll(' ', '\\s+')}(?!\\d)`).test(plain(reading.text))
    ? []
    : [`does not say ${wanted}`];
}

/** The numbers on a plane label its points, also in a poll. @param {Subject} subject */
const checkRanks = ({ expected, pairs }) =>
  expected.chart === 'plane'
    ? []
    : each(pairs, ({ rank, value, drawn: { number, has_no_rank } }) => {
        if (has_no_rank || (value === null && number === undefined)) return false;
        return number !== rank?.toString() && `has the number ${number ?? 'none'}; expected: ${rank ?? 'none'}`;
      });

/** Two decimals, or as many as tell all values apart. @param {Subject} subject */
function checkValues({ expected, pairs }) {
  if (expected.chart === 'plane') return [];
  const values = pairs.flatMap(({ value }) => value ?? []),
    labelsWith = (decimals) => new Set(values.map((value) => printed(value, decimals))).size,
    decimals = [2, 3, 4, 5, 6].find((count) => labelsWith(count) === labelsWith(9));
  return each(pairs, ({ value, word, drawn: { figure, cells = [figure] } }) => {
    const shown = cells.map((cell) => plain(cell).trim().replace(/%$/, ''));
    if (value === null)
      return /\d/.test(shown.find(Boolean) ?? '') && `has no value, but shows ${quoted(shown.join(' | '))}`;
    const label = word ?? printed(value, decimals);
    // Pages pad means with zeros.
    return (
      !shown.some((text) => text === label || (!word && text === value.toFixed(decimals))) &&
      `shows ${quoted(shown.join(' | '))}; expected: ${label}`
    );
  });
}

/** @param {Subject} subject */
function checkLengths({ expected: { chart, purpose }, output, pairs }) {
  if (output === 'Word' && purpose === 'motion')
    return pairs.some(({ drawn }) => drawn.length) ? ['charts a motion'] : [];
  if (chart !== 'bars' && chart !== 'scale') return [];
  const longest = Math.max(...pairs.map(({ drawn }) => drawn.length ?? 0)) || 1,
    most = Math.max(...pairs.map(supportOf)) || 1;
  return each(pairs, (pair) => {
    const { length = 0, share = 0 } = pair.drawn,
      [found, wanted] = chart === 'scale' ? [share, supportOf(pair)] : [length / longest, supportOf(pair) / most],
      whole = chart === 'scale' ? 'the scale' : 'the longest bar';
    return (
      !(Math.abs(found - wanted) <= LENGTH_TOLERANCE) &&
      `has ${percent(found)} of ${whole}; expected: ${percent(wanted)}`
    );
  });
}

/** Low, middle and high ratings follow each other, with one length per person and one centre for all rows. @param {Subject} subject */
function checkDivergingBars({ expected, pairs }) {
  if (expected.chart !== 'diverging') return [];
  const SIDES = ['warm', 'grey', 'teal'];
  const bars = new Map(
    pairs.map(({ id, drawn }) => {
      const parts = (drawn.parts ?? []).filter(({ from, to }) => to > from).sort((a, b) => a.from - b.from),
        sides = parts.map(({ colour }) => SIDES.indexOf(colourName(colour))),
        lengths = SIDES.map((_, side) => sum(parts.map(({ from, to }, at) => (sides[at] === side ? to - from : 0))));
      const is_ordered = sides.every((side, at) => side >= (sides[at - 1] ?? 0));
      return [id, { lengths, is_ordered, centre: parts[0]?.from + lengths[0] + lengths[1] / 2 }];
    }),
  );
  const first = bars.get(pairs[0].id),
    whole = sum(first.lengths),
    raters = sum(Object.values(pairs[0].people));
  if (whole === 0) return ['draws no bars of people'];
  return each(pairs, ({ id, people, value }) => {
    const { lengths, is_ordered, centre } = bars.get(id),
      found = lengths.map((length) => (raters * length) / whole),
      wanted = Object.values(people);
    if (found.some((count, side) => Math.abs(count - wanted[side]) > 0.06 * raters))
      return `has ${found.map(Math.round).join('/')} low/middle/high ratings; expected: ${wanted.join('/')}`;
    if (!is_ordered) return 'does not run from low to high ratings';
    return value !== null && Math.abs(centre - first.centre) > LENGTH_TOLERANCE * whole && 'is off the centre line';
  });
}

/** One voter's ratings need no summary. @param {Subject} subject */
const checkDirections = ({ pairs, ballots }) =>
  each(pairs, ({ direction, value, drawn }) => {
    const said = DIRECTION.exec(plain(drawn.text))?.[0];
    if (value === null) return said && `has no ratings, but is called ${quoted(said)}`;
    if (!direction || (!said && ballots.length === 1)) return false;
    return said !== direction && `is called ${quoted(said)}; expected: ${direction}`;
  });

/** @param {Subject} subject */
function checkPoints({ expected, pairs }) {
  if (expected.chart !== 'plane') return [];
  if (!pairs.some(({ drawn }) => drawn.point)) return ['draws no matrix'];
  const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y),
    place = ({ x, y }) => `${percent(x)} across, ${percent(y)} up`;
  return each(pairs, ({ point, drawn }) => {
    if (!point || !drawn.point)
      return (point || drawn.point) && (point ? 'has no point' : 'has no ratings, but a point');
    const crowd = pairs.filter((other) => other.point && distance(other.point, point) < 2 * POINT_TOLERANCE).length;
    return (
      !(distance(point, drawn.point) <= POINT_TOLERANCE * Math.sqrt(crowd)) &&
      `is at ${place(drawn.point)}; expected: ${place(point)}`
    );
  });
}

/** @param {Subject} subject */
const checkColours = ({ expected, pairs }) =>
  each(pairs, ({ role, drawn: { colour, length, point } }) => {
    if (expected.chart === 'diverging' || !colour || !(length || point)) return false;
    return colourName(colour) !== COLOURS[role] && `(${role}) is ${colourName(colour)}; expected: ${COLOURS[role]}`;
  });

/** An approved motion may mark the option in favour. @param {Subject} subject */
const checkMarks = ({ expected, pairs }) =>
  each(pairs, ({ role, drawn: { is_marked } }) => {
    if (role === 'in favour' && expected.verdict === 'approved') return false;
    return is_marked !== (role === 'adopted') && `(${role}) is ${is_marked ? '' : 'not '}marked as adopted`;
  });

/** @param {Subject} subject */
const checkCosts = ({ item, pairs }) =>
  each(pairs, ({ cost, drawn }) => {
    if (cost === undefined) return false;
    const text = plain(drawn.text),
      is_shown = text.includes(printed(cost, 0)) && (!item.params.money || /EUR|€/.test(drawn.headings ?? text));
    return !is_shown && `lacks its cost of ${printed(cost, 0)} ${item.params.money ?? ''}`.trim();
  });

/** @param {Subject} subject */
const checkUnit = ({ expected: { unit }, reading }) =>
  !unit || unit.test(reading.text) ? [] : [`does not call its values ${quoted(unit.source)}`];

/** @param {Subject} subject */
function checkNote({ expected: { purpose, chart, rows, note }, reading }) {
  const is_disliked = purpose === 'selection' && chart === 'diverging' && /disagree|low/.test(rows[0].direction);
  if (is_disliked !== /leading option negatively/.test(reading.note))
    return [is_disliked ? 'does not say that the leader is disliked' : 'says that the leader is disliked'];
  const is_upset = rows.some((row, at) => at > 0 && supportOf(row) > supportOf(rows[at - 1]));
  if (purpose !== 'selection' || chart !== 'bars' || !is_upset) return [];
  return note.test(reading.note) ? [] : ['does not say why a longer bar comes after a shorter one'];
}

/** A method may settle a tie for the only seat by a rule, but must not hide it. @param {Subject} subject */
function checkSettledTie({ expected: { verdict, rows }, reading, pairs }) {
  const [first, second] = rows;
  if (verdict !== 'adopted' || second.role === 'adopted' || first.value !== second.value) return [];
  if (first.word || first.support !== undefined) return [];
  const texts = [reading.verdict, ...pairs.slice(0, 2).map(({ drawn }) => drawn.text)];
  return /\btied?\b/i.test(texts.join(' ')) ? [] : [`does not say that ${first.name} and ${second.name} tied`];
}

const CHART_CHECKS = {
  tie: checkSettledTie,
  ranks: checkRanks,
  values: checkValues,
  lengths: checkLengths,
  bars: checkDivergingBars,
  directions: checkDirections,
  points: checkPoints,
  colours: checkColours,
  marks: checkMarks,
  costs: checkCosts,
  unit: checkUnit,
  note: checkNote,
};

/** What an output leaves to another one on the same page. */
const LEFT_OUT = {
  // The projector's preview above the list has the plane.
  console: ['points'],
  // Its tables are the working of the count. The chart is its image.
  'results page': ['bars', 'points', 'directions', 'unit', 'note'],
};

/**
 * @param {import('./votes.mjs').Vote} vote @param {string} output @param {Reading} reading
 * @returns {string[]} each as "METHOD/ROOM, OUTPUT, ASPECT: what is wrong"
 */
export function mismatches(vote, output, reading) {
  const { chart, rows } = vote.expected,
    found = {};
  if (reading.is_absent) return chart === 'none' ? [] : [`${vote.name}, ${output}: the vote is missing`];

  const pairs = rows.map((row) => ({ ...row, drawn: reading.rows.find(({ id }) => id === row.id) })),
    subject = { ...vote, output, reading, pairs: pairs.filter(({ drawn }) => drawn) },
    [drawn_order, order] = [reading.rows, rows].map((list) => list.map(({ id }) => id).join(' '));
  const checks = { verdict: checkVerdict, turnout: checkTurnout, ...(subject.pairs.length > 0 && CHART_CHECKS) };
  if (chart === 'none')
    found.marks = reading.rows.flatMap(({ id, is_marked }) => (is_marked ? `${id} is marked as adopted` : []));
  else if (drawn_order !== order) found.order = [`draws ${drawn_order || 'nothing'}; expected: ${order}`];
  for (const [aspect, check] of Object.entries(checks))
    if (!LEFT_OUT[output]?.includes(aspect)) found[aspect] = check(subject);

  return Object.entries(found)
    .filter(([, faults]) => faults.length > 0)
    .map(([aspect, faults]) => {
      const more = faults.length > 3 ? ` | and ${faults.length - 3} more` : '';
      return `${vote.name}, ${output}, ${aspect}: ${faults.slice(0, 3).join(' | ')}${more}`;
    });
}
