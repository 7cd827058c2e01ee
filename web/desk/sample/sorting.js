// Sorts the ideas of the sample's simulated participants into the topics that they were invented for. Pure.

import { TOPICS } from '../../samples/hebron.js';

/**
 * What was sorted by hand stays, and so do the ideas of real participants.
 * @param {import('../board/model.js').Idea[]} ideas @returns {import('../board/model.js').Command[]}
 */
export const sampleSorting = (ideas) =>
  TOPICS.flatMap(({ id, wordings }) => {
    const own = wordings.flatMap(([, wording]) => ideas.filter(({ text }) => Object.values(wording).includes(text))),
      options = own.filter(({ topic }) => !topic).map(({ term }) => term);
    return options.length > 0 ? [{ do: 'sort', options, what: { topic: own[0].topic ?? id, new: true } }] : [];
  });
