// Finds two topics with one title, which would split that option's votes on a ballot. Pure.

import { firstEquals } from '../paste/spelling.js';

/** @typedef {import('./model.js').Topic} Topic */

/** @param {Topic[]} topics of one category @returns {{first: Topic, repeat: Topic} | undefined} */
export function equalTopics(topics) {
  const firsts = firstEquals(topics.map(({ text }) => text)),
    at = firsts.findIndex((first, own) => first !== own);
  return at < 0 ? undefined : { first: topics[firsts[at]], repeat: topics[at] };
}
