// The commands of the board, and the topics of a result.

import { decides } from '../shared/question_types.js';
import { isDistinctive, repeats } from './hidden_text.js';
import { isReasonCategory, read, spellingOf, sum } from './methods/count.js';
import { own } from './numbers.js';
import { TEXTS_MAX, isWritten, termNamed } from './responses.js';
import { isHidden } from './sealed.js';

/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */
/** @typedef {{from?: string, topic?: string, title?: string, was?: string, category?: string, new?: boolean, remove?: boolean}} Request */
/** @typedef {(item: Item, round: Round, texts: string[], what: Request) => boolean} Step returns whether it took effect */

const TOPICS_MAX = 500;
const FLIP_CHART_MAX = 1000;
const TEXT_BYTES_MAX = 1000;

/** @param {[string, unknown]} member of `what` */
const isMember = ([name, value]) =>
  ['new', 'remove'].includes(name)
    ? typeof value === 'boolean'
    : typeof value === 'string' && ['from', 'topic', 'title', 'was', 'category'].includes(name);

/** @param {Item} item @param {string} text */
const takesWording = (item, text) =>
  !decides(item) && !item.params.reasons && new TextEncoder().encode(text).length <= TEXT_BYTES_MAX;

/** @param {Item} item @param {string} category */
const hasCategory = ({ params: { reasons, categories } }, category) =>
  reasons
    ? isReasonCategory(category)
    : (categories?.some((/** @type {{id: string}} */ { id }) => id === category) ?? category === '');

/** @type {Step} */
function sort(item, round, texts, { from = '', topic = '', title = '', category = '', new: is_new }) {
  const [source, target] = [from, topic].map((id) => round.topics.find((one) => one.id === id)),
    terms = texts.length > 0 ? [...new Set(texts.map((text) => termNamed(item, text)))] : source?.terms;
  if (!terms || from === topic || (from && !source)) return false;
  if (terms.some((term) => round.topics.find((one) => one.terms.includes(term)) !== source)) return false;
  if (!source && terms.some((term) => item.hidden.has(term) || !isWritten(item, round, term))) return false;
  if (topic && !target) {
    if (!is_new || !/^[\w-]{1,64}$/.test(topic) || round.topics.length >= TOPICS_MAX) return false;
    if (!hasCategory(item, category) || (title && !takesWording(item, title))) return false;
    round.topics.push({ id: topic, title: spellingOf(title), category, terms });
    round.topic_ids.add(topic);
  }
  if (target) target.terms = [...target.terms, ...terms];
  if (source) source.terms = source.terms.filter((term) => !terms.includes(term));
  round.topics = round.topics.filter((one) => one.terms.length > 0);
  return (round.is_sorted = true);
}

/** @type {Step} */
function retitle(item, round, _, { topic, title = '', was }) {
  const found = round.topics.find(({ id }) => id === topic);
  if (!found || !takesWording(item, title) || (was !== undefined && spellingOf(was) !== found.title)) return false;
  found.title = spellingOf(title);
  return (round.is_sorted = true);
}

/** @type {Step} */
function flipchart(item, { flip_chart }, texts, { category = '', remove }) {
  const terms = texts.map((text) => termNamed(item, text));
  if (terms.length === 0 || terms.includes('') || !texts.every((text) => takesWording(item, text))) return false;
  const fits = remove
    ? terms.every((term) => flip_chart.has(term))
    : flip_chart.size + terms.length <= FLIP_CHART_MAX && hasCategory(item, category);
  if (!fits) return false;
  for (const [at, term] of terms.entries()) {
    const idea = flip_chart.get(term) ?? { text: spellingOf(texts[at]) || term, category, count: 0 };
    idea.count += remove ? -1 : 1;
    if (idea.count > 0) flip_chart.set(term, idea);
    else flip_chart.delete(term);
  }
  return true;
}

/** @type {Record<string, Step>} */
const STEPS = { sort, retitle, flipchart };

/** @param {Item} item @param {any} entry @returns {string | null} why it is refused */
export function applyBoardCommand(item, { type, round: number = item.rounds.length, options = [], what = {} }) {
  if (item.kind !== 'vote') return 'not-a-vote';
  const round = item.rounds[number - 1];
  if (!round || round.status === 'waiting' || item.method !== 'words' || isHidden(item, round)) return 'bad-act';
  if (options.length > TEXTS_MAX || !Object.entries(what).every(isMember)) return 'bad-act';
  return STEPS[type](item, round, options, what) ? null : 'bad-act';
}

/** @param {Item} item @param {Round['topics'][number]} topic */
function shownTitle(item, { title, terms }) {
  const term = termNamed(item, title),
    quotes = (/** @type {string} */ hidden) =>
      (isDistinctive(hidden) && term.includes(hidden)) || (terms.includes(hidden) && repeats(term, hidden));
  return [...item.hidden].some(quotes) ? '' : title;
}

/** The largest first. @param {Item} item @param {Round} round @param {import('./methods/count.js').Result} result with its categories applied */
export const topicsIn = (item, round, { scores, spellings, categories }) =>
  round.topics
    .flatMap((topic) => {
      const terms = topic.terms.filter((term) => own(scores, term) !== undefined),
        title = shownTitle(item, topic),
        count = sum(terms.flatMap((term) => read(scores[term]) ?? []));
      if (terms.length === 0) return [];
      return {
        id: topic.id,
        text: title || spellings[terms[0]],
        ...(title && { titled: true }),
        count,
        terms,
        categories: categories?.[terms[0]],
      };
    })
    .sort((a, b) => b.count.compare(a.count))
    .map((topic) => ({ ...topic, count: String(topic.count) }));
