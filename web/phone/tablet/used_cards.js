// The numbers of the cards that have voted on this tablet, by round. The server does not say whether a card has voted, because anyone
// with the tablet key could ask after each ballot. The numbers are sorted, so that they do not show the order of the ballots.

import { openStorage } from '../../shared/storage.js';

/** @type {Record<string, import('../../shared/storage.js').Storage>} */
const stores = {};

/** Outside the storage that is cleared after each person. @param {string} code */
const storeOf = (code) => (stores[code] ??= openStorage(`sawt.${code}.tablet.cards.`));

/** @param {string} code of the workshop @param {string} round as from keyOf @returns {number[]} */
export const usedCards = (code, round) => storeOf(code).get(round) ?? [];

/** @param {string} code @param {string} round @param {number} card @returns {boolean} false if the card had voted here already */
export function addUsedCard(code, round, card) {
  const cards = usedCards(code, round);
  if (cards.includes(card)) return false;
  storeOf(code).set(
    round,
    [...cards, card].sort((a, b) => a - b),
  );
  return true;
}
