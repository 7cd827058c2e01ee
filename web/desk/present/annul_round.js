// Annuls a round with a built-in reason, in each of the workshop's languages.

import { stockMessage } from '../editor/stock_texts.js';
import { askOrThrow } from '../state/ask.js';

/** @param {Desk} desk @param {Item} item @param {string} reason the key of a message */
export function annulRound(desk, { id, round }, reason) {
  const languages = desk.state.workshop?.languages ?? [],
    texts = languages.map((lang) => [lang, stockMessage(lang, reason) ?? stockMessage('en', reason)]);
  return askOrThrow(desk, { do: 'void', item: id, round, text: Object.fromEntries(texts) });
}
