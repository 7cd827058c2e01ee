// A round's notices in words. The server decides which there are; pages print all of them, whatever their kind. Pure.

import { saidText } from './sheet.js';

/**
 * @typedef {object} NoticeLine
 * @property {string} key
 * @property {string} text
 * @property {boolean} is_detail it is history, and does not change how the result reads
 * @property {Record<string, string | undefined>} hooks its `data-` attributes
 */

/**
 * @param {import('./i18n.js').I18n} i18n @param {import('./wire.js').Item | null} item @param {number | null} round
 * @returns {NoticeLine[]}
 */
export function noticesOf(i18n, item, round) {
  const notices = item?.rounds?.find((each) => each.round === round)?.notices;
  if (!item || !notices) return [];
  // The console's previews pass staff notices to the projector's page, whose catalogue has only those for the room.
  const readable = notices.filter(({ message }) => i18n.t(message.say, {}, '') !== '');
  return readable.map(({ kind, message, option, details = false }, at) => ({
    key: `${at} ${kind} ${option}`,
    text: saidText(i18n, item, message),
    is_detail: details,
    hooks: { 'data-notice': kind, 'data-void': kind.startsWith('annulled') ? (option ?? 'round') : undefined },
  }));
}
