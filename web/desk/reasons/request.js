// Asking for reasons about a vote's options, and how such requests fit into the day. Pure.

import { hasBegun } from '../../shared/current_round.js';
import { roleOf } from '../../shared/purpose.js';
import { itemsInOrder } from '../../shared/store.js';
import { stockText } from '../editor/stock_texts.js';
import { isStory } from '../sample/story.js';

/** @typedef {import('../../shared/wire.js').ReasonsRequest} ReasonsRequest */

const TITLE = stockText('reasons_title');

/** Whether reasons can be about its options, once it has some. People are not discussed in this way. @param {Item | undefined} item */
export const takesReasons = (item) =>
  item?.kind === 'vote' &&
  !['texts', 'sheets', 'number'].includes(item.form?.ballot ?? '') &&
  roleOf(item) !== 'election' &&
  !item.runoff_of;

/** @param {ReasonsRequest} reasons @param {readonly string[]} languages of the workshop @returns {Definition} */
export const reasonsDefinition = (reasons, languages) => ({
  ...{ kind: 'vote', method: 'words', as: 'cards', role: 'reasons', secrecy: 'secret', results: 'hidden' },
  title: Object.fromEntries(languages.map((lang) => [lang, TITLE[lang] ?? TITLE.en])),
  params: { max_words: 3, group_weights: {}, reasons },
});

/** @param {State} state @param {Item} vote */
export const requestsAbout = (state, { id }) =>
  itemsInOrder(state).filter(({ params }) => params?.reasons?.vote === id);

/** The step that the agenda offers after this vote, and that the next key skips. @param {State} state @param {Item} vote */
export const optionalRequest = (state, vote) =>
  requestsAbout(state, vote).find((request) => request.params?.reasons?.optional && !hasBegun(request));

/** Whether the day passes it by: it is optional, or it led to a round that has begun. @param {State} state @param {Item} item */
export function isPassedBy(state, item) {
  const request = item.params?.reasons;
  if (!request) return false;
  // The sample shows every step.
  if (!hasBegun(item)) return !!request.optional && !isStory(state.workshop, state.order);
  return item.status === 'closed' && request.round !== undefined && state.items[request.vote]?.round >= request.round;
}

/** The vote that is to be held again now that its reasons were heard. @param {State} state @param {Item} item */
export function voteToRepeat(state, { params }) {
  const { vote = '', round = 0 } = params?.reasons ?? {},
    source = state.items[vote];
  return source?.status === 'closed' && source.round < round ? source : undefined;
}
