// Which options of different workshops are the same theme. Only equal texts match by themselves. Similar texts, and options that
// were typed over in a duplicated vote, are suggested, and match once the user confirms them. Pure.

import { likenessAmong } from '../../desk/ideas/likeness.js';
import { sameForm } from '../../shared/same_form.js';
import { rewordedQuestions, wordingsOf } from './wording.js';

/** @typedef {import('./summary.js').Standing} Standing */
/** @typedef {{workshop: import('./summary.js').Summary, vote: import('./summary.js').Vote | null}} Column */
/** @typedef {{theme: string, of: [code: string, item: string, option: string][]}} Match one that the user confirmed */
/** @typedef {{cells: (Standing | null)[], matches: Match[]}} Theme a cell for each column; null where the theme was not on the ballot */

const LIKENESS_MIN = 0.45;
const SUGGESTIONS_MAX = 10;
/** The random id of a vote that was made in the console. */
const RANDOM_VOTE_ID = /^(vote|i)-(?=.*[\dA-Z])[\w-]{8}$/;
/** An id such as "3" or "b", which only tells an option's position. */
const POSITION_ID = /^([a-z]|[a-z]?\d+)$/i;

/** @param {Standing} option @returns {string[]} in all its languages */
const textsOf = ({ text }) => wordingsOf(text);

/** @param {Theme} theme @returns {Standing[]} */
export const optionsOf = ({ cells }) => cells.flatMap((cell) => cell ?? []);

/** Two options of one ballot are never one theme. @param {Theme} a @param {Theme} b */
export const canJoin = (a, b) => a.cells.every((cell, i) => !cell || !b.cells[i]);

/** @param {Column[]} columns @param {Theme} theme @returns {Match['of']} */
export const placesOf = (columns, { cells }) =>
  cells.flatMap((cell, i) => (cell ? [[columns[i].workshop.code, columns[i].vote?.id ?? '', cell.id]] : []));

/**
 * @param {Column[]} columns @param {Match[]} matches
 * @returns {typeof canJoin} which also refuses themes of a question that was reworded and is not confirmed
 */
function canJoinUnasked(columns, matches) {
  const apart = rewordedQuestions(columns, matches).flatMap(([one, other]) => [
    [one, other],
    [other, one],
  ]);
  return (a, b) =>
    canJoin(a, b) &&
    !apart.some(([one, other]) => one.columns.some((at) => a.cells[at]) && other.columns.some((at) => b.cells[at]));
}

/** @param {Theme[]} themes @param {Theme[]} same @param {typeof canJoin} isAllowed @returns {Theme | undefined} what they became */
function join(themes, [first, ...others], isAllowed) {
  for (const other of others.filter((one) => themes.includes(one))) {
    if (!isAllowed(first, other)) continue;
    first.cells = first.cells.map((cell, i) => cell ?? other.cells[i]);
    first.matches.push(...other.matches);
    themes.splice(themes.indexOf(other), 1);
  }
  return first;
}

/**
 * The options that have the same id in a vote and its duplicate. A log does not say what it was copied from, and unrelated workshops from one
 * template share ids. So a vote counts as a duplicate only if its own id is random, or if most options with the same id are recognisable.
 * @param {import('./summary.js').Vote | null} a @param {import('./summary.js').Vote | null} b @returns {Standing[][]} pairs
 */
function duplicatedOptions(a, b) {
  if (!a || !b || a.id !== b.id) return [];
  const pairs = a.options.flatMap((one) =>
    b.options
      .filter((other) => other.id === one.id && !(one.is_carried && other.is_carried))
      .map((other) => [one, other]),
  );
  if (RANDOM_VOTE_ID.test(a.id)) return pairs;
  const likeness = likenessAmong([...new Set(pairs.flat().flatMap(textsOf))]),
    recognisable = pairs.filter(
      ([one, other]) =>
        !POSITION_ID.test(one.id) ||
        textsOf(one).some((text) =>
          textsOf(other).some((its) => sameForm(text) === sameForm(its) || likeness(text, its) >= LIKENESS_MIN),
        ),
    );
  return 2 * recognisable.length > pairs.length ? pairs : [];
}

/** @param {Column[]} columns @param {Match[]} matches @returns {Theme[]} those in most workshops first, then by mean rank */
export function themesOf(columns, matches) {
  /** @type {Theme[]} */
  const themes = [];
  /** @type {Map<string, Standing[]>} */
  const by_form = new Map();
  for (const [at, { vote }] of columns.entries())
    for (const option of vote?.options ?? []) {
      themes.push({ cells: columns.map((_, i) => (i === at ? option : null)), matches: [] });
      for (const form of new Set(textsOf(option).map(sameForm)))
        by_form.set(form, [...(by_form.get(form) ?? []), option]);
    }
  const isAllowed = canJoinUnasked(columns, matches);
  for (const options of by_form.values()) {
    if (options.length < 2) continue;
    const same = themes.filter(({ cells }) => options.some((one) => cells.includes(one)));
    // Those that cannot join the first may still join each other.
    for (const [at, theme] of same.entries()) if (themes.includes(theme)) join(themes, same.slice(at), isAllowed);
  }
  for (const match of matches) {
    const wanted = new Set(match.of.map(String)),
      same = themes.filter((theme) => placesOf(columns, theme).some((place) => wanted.has(String(place))));
    if (same.length > 1) join(themes, same, canJoin)?.matches.push(match);
  }
  /** @param {Theme} theme */
  function meanRank(theme) {
    const ranks = optionsOf(theme).flatMap(({ rank }) => rank ?? []);
    return ranks.length === 0 ? Number.MAX_SAFE_INTEGER : ranks.reduce((all, rank) => all + rank, 0) / ranks.length;
  }
  return themes.sort((a, b) => optionsOf(b).length - optionsOf(a).length || meanRank(a) - meanRank(b));
}

/**
 * @param {Column[]} columns @param {Theme[]} themes @param {Match[]} matches
 * @returns {{pair: [Theme, Theme], is_reworded: boolean}[]} themes that may be the same: all that were typed over in a copy, then
 *   the most similar
 */
export function suggestionsAmong(columns, themes, matches) {
  const texts = themes.map((theme) => [...new Set(optionsOf(theme).flatMap(textsOf))]),
    likeness = likenessAmong(texts.flat()),
    isAllowed = canJoinUnasked(columns, matches),
    duplicated = columns.flatMap(({ vote }, at) =>
      columns.slice(0, at).flatMap((earlier) => duplicatedOptions(earlier.vote, vote)),
    );
  const found = themes
    .flatMap((a, i) =>
      themes.slice(0, i).flatMap((b, k) => {
        if (!isAllowed(a, b)) return [];
        const both = [...optionsOf(a), ...optionsOf(b)],
          is_reworded = duplicated.some(
            ([one, other]) =>
              both.includes(one) && both.includes(other) && a.cells.includes(one) !== a.cells.includes(other),
          ),
          score = Math.max(...texts[i].flatMap((one) => texts[k].map((other) => likeness(one, other))));
        /** @type {[Theme, Theme]} */
        const pair = a.cells.findIndex(Boolean) < b.cells.findIndex(Boolean) ? [a, b] : [b, a];
        return is_reworded || score >= LIKENESS_MIN ? [{ pair, is_reworded, score }] : [];
      }),
    )
    .sort((one, other) => other.score - one.score);
  return [
    ...found.filter(({ is_reworded }) => is_reworded),
    ...found.filter(({ is_reworded }) => !is_reworded).slice(0, SUGGESTIONS_MAX),
  ];
}

/**
 * Shares can be compared only between votes with the same method, parameters and themes.
 * @param {Column[]} columns @param {Theme[]} themes
 * @returns {number[]} for each column the nearest earlier one that it can be compared with, or -1
 */
export function baselinesOf(columns, themes) {
  const isComparable = (/** @type {number} */ a, /** @type {number} */ b) =>
    columns[a].vote?.rules === columns[b].vote?.rules && themes.every(({ cells }) => !cells[a] === !cells[b]);
  return columns.map((_, at) => {
    let earlier = at - 1;
    while (earlier >= 0 && !isComparable(earlier, at)) earlier -= 1;
    return earlier;
  });
}

/** @param {Theme} theme @param {number} at @param {number} baseline @returns {number | null} in percentage points */
export function changeOf({ cells }, at, baseline) {
  const [now, before] = [cells[at]?.share ?? null, cells[baseline]?.share ?? null];
  return now === null || before === null ? null : Math.round(1000 * (now - before)) / 10;
}

/** @param {unknown} saved @returns {Match[] | null} null unless it is a list of matches */
export function readMatches(saved) {
  const isPlace = (/** @type {unknown} */ place) =>
      Array.isArray(place) && place.length === 3 && place.every((part) => typeof part === 'string'),
    isMatch = (/** @type {any} */ one) =>
      typeof one?.theme === 'string' && Array.isArray(one.of) && one.of.every(isPlace);
  return Array.isArray(saved) && saved.every(isMatch) ? saved : null;
}
