// The plan as the route `strategy` gives it: what the room decided, and the fields that the organisers add. Pure.

/** @typedef {import('../../shared/wire.js').Wire} Wire */
/** @typedef {import('../../shared/wire.js').Cost} Cost */
/** @typedef {{committed: Wire, requested: Wire, surplus: Wire, needed: Cost}} Funding */
/** @typedef {{target: string, number: string, text: T, funding: Funding, sign?: T, lead?: T, by?: string, cost?: Cost}} Project */
/** @typedef {{target: string, number: string, text: T, item: string, people: number, ballots: number, concerns: string[], projects: Project[]}} Objective */
/**
 * @typedef {object} Outline
 * @property {number} entry
 * @property {string} money
 * @property {Objective[]} objectives
 * @property {Record<string, {value: string, entry: number}>} fields by "TARGET:FIELD"; a cleared one is ''
 * @property {Record<string, Wire>} progress by indicator, from 0 at its baseline to 1 at its target
 * @property {Record<string, Record<string, string>>} translations of the indicators' names and units, by language
 * @property {string[]} languages of the workshop
 * @property {Funding} funding
 * @property {Record<'line' | 'sentence' | 'text' | 'paragraph' | 'rows', number>} limits
 * @property {Cost} [cost]
 * @property {T} [vision] if the room chose one
 */
/** @typedef {Record<string, string>} Values the fields that are not empty */

export const STRATEGY = 'strategy';
/** The field with the language in which the organisers write. */
export const LANGUAGE_FIELD = 'strategy:language';
/** A project's indicator with this id is named by the working group's answer. */
export const FIRST_INDICATOR = '0';
const WORDED = /[:/](?:vision|background|governance|description|risks|name|unit|source)$/u;

/** @param {Outline['fields']} fields @returns {Values} */
export const valuesOf = (fields) =>
  Object.fromEntries(Object.entries(fields).flatMap(([key, { value }]) => (value === '' ? [] : [[key, value]])));

/** A translation if there is one, or else the words as they were written. @param {I18n} i18n @param {T} [text] */
export function textIn(i18n, text) {
  const written = typeof text === 'object' && /** @type {Record<string, string>} */ (text);
  return written && written[''] ? (written[i18n.lang] ?? written['']) : i18n.pick(text).text;
}

/** @param {Values} values @param {string} start */
export const keysUnder = (values, start) => Object.keys(values).filter((key) => key.startsWith(start));

/** @param {Values} values @param {string} list such as "strategy:indicator" @returns {string[]} the ids of its rows, in order */
export const rowIds = (values, list) =>
  [...new Set(keysUnder(values, `${list}/`).map((key) => key.slice(list.length + 1).split('/')[0]))].sort();

/** The same for indicators. @param {Values} values @param {{target: string, sign?: T}} owner */
export function indicatorIds(values, { target, sign }) {
  const ids = rowIds(values, `${target}:indicator`);
  return sign && !ids.includes(FIRST_INDICATOR) ? [FIRST_INDICATOR, ...ids] : ids;
}

/** @param {Outline} outline @returns {(Objective | Project)[]} each objective, followed by its projects */
export const partsOf = ({ objectives }) => objectives.flatMap((objective) => [objective, ...objective.projects]);

/** @param {string} target */
export const isProject = (target) => target.startsWith('project/');

/** Those that have content, but have left the plan. @param {Outline} outline @param {Values} values */
export function unattachedTargets(outline, values) {
  const known = [STRATEGY, ...partsOf(outline).map(({ target }) => target)];
  return [...new Set(Object.keys(values).map((key) => key.split(':')[0]))].filter((target) => !known.includes(target));
}

/**
 * Texts are joined, and rows get new ids where theirs are taken. Any other field that is filled in already stays behind.
 * @param {Values} values @param {string} from @param {string} to @param {() => string} newId @returns {Values} the changes
 */
export function moved(values, from, to, newId) {
  /** @type {Values} */
  const changes = {},
    renamed = new Map();
  for (const key of keysUnder(values, `${from}:`)) {
    const steps = key.slice(from.length + 1).split('/'),
      row = `${to}:${steps.slice(0, 2).join('/')}/`;
    if (steps.length > 1 && keysUnder(values, row).length > 0) {
      if (!renamed.has(row)) renamed.set(row, newId());
      steps[1] = renamed.get(row);
    }
    const wanted = `${to}:${steps.join('/')}`;
    if (values[wanted] && !WORDED.test(wanted)) continue;
    changes[wanted] = [values[wanted], values[key]].filter(Boolean).join('\n');
    changes[key] = '';
  }
  return changes;
}

/** Documents translate a text paragraph by paragraph, without list marks. @param {Values} values @returns {string[]} */
export const printedTexts = (values) => [
  ...new Set(
    Object.keys(values)
      .filter((key) => WORDED.test(key))
      .flatMap((key) => values[key].split('\n').map((line) => line.replace(/^ *(?:[-*•] +)?/u, '')))
      .filter(Boolean),
  ),
];
