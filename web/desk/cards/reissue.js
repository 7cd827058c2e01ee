// Reissuing claimed cards: what to warn of, and doing it for a whole room.

import { openVotes } from '../../shared/store.js';

/** A survey has no later round, so a reissued card misses all of it. @param {Desk['state']} state */
export const isSurveyRunning = (state) => state.workshop?.self_paced === true && openVotes(state).length > 0;

/**
 * A refused card does not stop the others. Repeating it after a failure reissues only those that are still claimed.
 * @param {Pick<Desk, 'ask' | 'i18n'>} desk @param {Pick<CardList, 'cards' | 'load'>} list
 */
export async function reissueClaimed({ ask, i18n }, list) {
  await list.load();
  let problem = '';
  for (const { card } of list.cards.filter(({ state }) => state === 'claimed')) {
    const answer = await ask({ do: 'reissue', card });
    if (answer.done) continue;
    problem = i18n.t('cards_reissue_failed', { card, cause: answer.text ?? i18n.t('cards_no_answer') });
    if (!answer.text) throw new Error(problem);
  }
  await list.load();
  if (problem) throw new Error(problem);
}
