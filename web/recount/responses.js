// The facilitator's commands on written responses: hiding, merging and moving them to another category.

import { isReasonCategory, termOf } from './methods/count.js';
import { own } from './numbers.js';
import { countBallot } from './round.js';
import { isHidden, isUnread } from './sealed.js';

export const TEXTS_MAX = 100;

/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */

/** Of a text that a command names. That of a reason begins with its category. @param {Item} item @param {string} text */
export function termNamed({ params: { reasons, languages, merge_ta_marbuta } }, text) {
  const category = reasons ? text.split(' ')[0] : '',
    term = termOf(text.slice(category.length), languages, merge_ta_marbuta);
  if (!reasons) return term;
  return term !== '' && isReasonCategory(category) ? `${category} ${term}` : '';
}

/** `cover`, `uncover` and `hide_request`. @param {Item} item @param {any} entry @returns {string | null} why it is refused */
export function hideResponse(item, { type, word, text, state }) {
  const term = item.method === 'words' ? termNamed(item, word ?? '') : '';
  if (type === 'hide_request') return term === '' || (state ?? 'withdrawn') !== 'withdrawn' ? 'bad-act' : null;
  if (term === '' || (type === 'cover' ? !text : !item.hidden.has(term))) return 'bad-act';
  item.hidden[type === 'cover' ? 'add' : 'delete'](term);
  return null;
}

/** The terms of each logged ballot. Sorting alternates with voting, so no step may count the round. @type {WeakMap<object, string[]>} */
const ballot_terms = new WeakMap();

/** Whether a counted ballot or a flip chart has the term, hidden or not. Only the server can tell while the ballots are sealed. @param {Item} item @param {Round} round @param {string} term */
export function isWritten(item, round, term) {
  if (isUnread(round)) return true;
  round.terms ??= new Set(
    [...round.ballots].flatMap(([voter, cast]) => {
      if (round.excluded.has(voter)) return [];
      const terms = ballot_terms.get(cast) ?? Object.keys(countBallot(item, cast.ballot, cast.group).scores);
      ballot_terms.set(cast, terms);
      return terms;
    }),
  );
  return round.terms.has(term) || round.flip_chart.has(term);
}

/** @param {Round} round @param {string} term */
const topicWith = ({ topics }, term) => topics.find(({ terms }) => terms.includes(term));

/** The first topic that is involved absorbs the others. @param {Round} round @param {string[]} terms */
function merge(round, terms) {
  const involved = terms.flatMap((term) => topicWith(round, term) ?? []),
    together = [...new Set(terms.flatMap((term) => [term, ...(topicWith(round, term)?.terms ?? [])]))];
  round.topics = round.topics.filter((topic) => topic === involved[0] || !involved.includes(topic));
  if (involved[0]) return void (involved[0].terms = together);
  let number = 1;
  while (round.topic_ids.has(String(number))) number++;
  round.topic_ids.add(String(number));
  round.topics.push({ id: String(number), title: '', category: '', terms: together });
}

/** @param {Round} round @param {string} term */
function part(round, term) {
  const topic = topicWith(round, term);
  if (!topic) return;
  topic.terms = topic.terms.filter((other) => other !== term);
  if (topic.terms.length < (topic.title ? 1 : 2)) round.topics = round.topics.filter((other) => other !== topic);
}

/** @param {Round} round @param {string} term @param {string} category */
function categorise(round, term, category) {
  const topic = topicWith(round, term);
  for (const moved of topic?.terms ?? [term]) round.moved.set(moved, category);
  if (topic?.category) topic.category = category;
}

/** `merge`, `part` and `categorise`. @param {Item} item @param {any} entry @returns {string | null} why it is refused */
export function arrangeResponses(item, { type, round: number = item.rounds.length, options = [], category }) {
  const round = item.rounds[number - 1];
  if (!round || item.method !== 'words' || options.length > TEXTS_MAX) return 'bad-act';
  const is_allowed =
    type === 'categorise'
      ? !isHidden(item, round) &&
        (item.params.reasons
          ? isReasonCategory(category)
          : item.params.categories?.some((/** @type {{id: string}} */ { id }) => id === category))
      : round.status === 'closed';
  if (!is_allowed) return 'bad-act';
  const terms = [...new Set(/** @type {string[]} */ (options).map((text) => termNamed(item, text)))];
  if (
    terms.length < (type === 'merge' ? 2 : 1) ||
    terms.some((term) => !isWritten(item, round, term) || item.hidden.has(term))
  )
    return 'bad-act';
  if (type === 'merge') merge(round, terms);
  else for (const term of terms) (type === 'part' ? part : categorise)(round, term, category);
  return null;
}

/** @param {Round} round @param {import('./methods/count.js').Result} result @returns {string[][]} as far as the result has their terms */
export const mergedIn = (round, { scores }) =>
  round.topics
    .map(({ terms }) => terms.filter((term) => own(scores, term) !== undefined))
    .filter((list) => list.length > 1);

/** A merged response is in its topic's category, or else in those of the first one in its list. @param {Round} round @param {import('./methods/count.js').Result} result */
export function applyCategories(round, result) {
  if (!result.categories) return;
  const categories = new Map(Object.entries(result.categories));
  for (const [term, category] of round.moved) if (categories.has(term)) categories.set(term, [category]);
  for (const [first, ...others] of mergedIn(round, result))
    for (const term of others) categories.set(term, categories.get(first));
  for (const { category, terms } of round.topics)
    for (const term of terms) if (category && categories.has(term)) categories.set(term, [category]);
  result.categories = Object.fromEntries(categories);
}
