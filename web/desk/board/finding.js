// Finding a topic: by a few typed letters, or by the wording of the current idea. Pure.

import { sameForm } from '../../shared/same_form.js';
import { likenessAmong, stemsOf } from '../ideas/likeness.js';

/** @typedef {import('./model.js').Topic} Topic */

const SIMILAR_MIN = 0.3;
/** The comparison runs before the next idea is drawn, so it reads only so many texts. */
const COMPARED_MAX = 150;

/** Whatever the article, marks and letter forms. @param {string} query @returns {(text: string) => boolean} */
export function matcherOf(query) {
  const typed = stemsOf(query);
  return (text) => typed.every((part) => sameForm(text).includes(part));
}

/** @param {Topic[]} topics @param {string} query @returns {Topic[]} an exact title first */
export function findTopics(topics, query) {
  const matches = matcherOf(query),
    isExact = (/** @type {Topic} */ { text }) => Number(sameForm(text) === sameForm(query));
  return topics.filter(({ text }) => matches(text)).sort((a, b) => isExact(b) - isExact(a));
}

/**
 * It is only highlighted, because similar words often say different things.
 * @param {Topic[]} topics @param {string} text @param {readonly string[]} [languages] @returns {string | undefined} its id
 */
export function similarTopic(topics, text, languages) {
  const each = Math.floor(COMPARED_MAX / topics.length),
    samples = topics.map((topic) => [topic.text, ...topic.ideas.slice(0, each).map((idea) => idea.text)]),
    likeness = likenessAmong([text, ...samples.flat()], languages),
    scores = samples.map((texts) => Math.max(...texts.map((other) => likeness(text, other))));
  return topics[scores.indexOf(Math.max(SIMILAR_MIN, ...scores))]?.id;
}
