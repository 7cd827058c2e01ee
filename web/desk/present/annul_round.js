// Annuls a round with a built-in reason, in the workshop's languages and in the console's, which it may add later.

import { LANGS } from '../../shared/languages.js';
import { stockMessage } from '../editor/stock_texts.js';
import { askOrThrow } from '../state/ask.js';

/** @param {Desk} desk @param {string} key of a message @returns {T} */
export const stockReason = ({ state }, key) =>
  Object.fromEntries(
    [...(state.workshop?.languages ?? []), ...LANGS].map((lang) => [
      lang,
      stockMessage(lang, key) ?? stockMessage('en', key),
    ]),
  );

/** @param {Desk} desk @param {Item} item @param {string} reason the key of a message */
export const annulRound = (desk, { id, round }, reason) =>
  askOrThrow(desk, { do: 'void', item: id, round, text: stockReason(desk, reason) });
