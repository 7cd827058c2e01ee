// The audience questions and upvotes of a simulated participant. Pure.

import { ASK, UPVOTE } from '../../shared/wire.js';
import { fraction } from './ballots.js';

/** Only the leading questions get upvotes, so that 200 participants make a bounded number of requests. */
const UPVOTED_MAX = 10;

/**
 * Each sample question is asked once. Some questions appeal to more people than others, so that a ranking appears.
 * @param {import('./answers.js').Participant} who
 * @param {State} state
 * @param {string[]} samples
 * @returns {{type: string, id: string}[]} messages whose ids stay the same after a retry or a reload
 */
export function questionMessages({ index, token }, { stage, questions }, samples) {
  if (stage.questions === undefined || stage.questions === 'closed') return [];
  const asked = index < samples.length ? [{ type: ASK, id: `${token}-ask`, text: samples[index] }] : [];
  // The first participant who asks nothing upvotes every question, so that chance leaves none without an upvote.
  const likes_all = index === samples.length;
  const upvotes = (questions?.list ?? [])
    .filter(({ state }) => state === 'approved')
    .slice(0, UPVOTED_MAX)
    .filter(({ question }) => likes_all || fraction(token, question) < 0.1 + 0.5 * fraction('appeal', question))
    .map(({ question }) => ({ type: UPVOTE, id: `${token}-up-${question}`, question, on: true }));
  return [...asked, ...upvotes];
}
