// Ratings in words, such as grades or degrees of agreement: one option at a time.

import { createNamedScale } from '../../controls/named_scale.js';
import { createPager } from '../../controls/pager.js';
import { createScales, inWords, isNamed, ratings, unratedText } from './ratings.js';

/** @type {import('../../kinds.js').Kind} */
const named = {
  ...ratings,
  rule: () => '',
  left: () => null,
  verbs: { abstain: 'abstain_all' },
  createPaper: (i18n, first, hand) =>
    createPager(i18n, hand, {
      ...createScales(i18n, first, hand, createNamedScale),
      isDone: (_, ballot, id) => id in (ballot.scores ?? {}),
      summary: (item, { scores = {} }, id) =>
        id in scores ? inWords(i18n, item, scores[id]) : unratedText(i18n, item, 'counts_as', 'no_opinion'),
      early: (item) => unratedText(i18n, item, 'early_as', 'early'),
      skip: (item) => unratedText(i18n, item, 'skip_as', 'no_opinion'),
    }),
};

/** @param {import('../../kinds.js').Item} item */
export const kindOf = (item) => (isNamed(item) ? named : null);
