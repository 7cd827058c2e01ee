// A round's notices in words. The server decides which there are; pages print all of them, whatever their kind. Pure.

import { saidText } from './sheet.js';

/**
 * @typedef {object} NoticeLine
 * @property {string} key
 * @property {string} text
 * @property {boolean} is_detail it is history, and does not change how the result reads
 * @property {boolean} is_in_history_line a screen that prints that line leaves this notice out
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
    is_in_history_line: kind === 'annulled-other-round' || kind === 'replaced-vote',
    hooks: { 'data-notice': kind, 'data-void': kind.startsWith('annulled') ? (option ?? 'round') : undefined },
  }));
}

/**
 * The notices that a screen prints in addition to the history line.
 * @param {import('./i18n.js').I18n} i18n @param {import('./wire.js').Item | null} item @param {number | null} round
 */
export function screenNoticesOf(i18n, item, round) {
  const lines = noticesOf(i18n, item, round),
    kinds = lines.map(({ hooks }) => hooks['data-notice']);
  // Papers count like any ballot, but the notice on spoiled ones refers to their number.
  return lines.filter(
    ({ is_in_history_line }, at) => !is_in_history_line && (kinds[at] !== 'paper' || kinds.includes('spoiled')),
  );
}

/**
 * The one line about the annulled votes before a round; "" if there were none.
 * @param {import('./i18n.js').I18n} i18n @param {import('./wire.js').Item | null} item @param {number | null} round
 */
export function historyLine(i18n, item, round) {
  const sentences = item?.rounds?.find((each) => each.round === round)?.history ?? [];
  return item ? sentences.map((sentence) => saidText(i18n, item, sentence)).join(' ') : '';
}

/**
 * The same for the whole room. While the round is open for the first time, it also asks the earlier voters to vote again.
 * @param {import('./i18n.js').I18n} i18n @param {import('./wire.js').Item | null} item @param {number | null} round
 */
export function roomHistoryLine(i18n, item, round) {
  const line = historyLine(i18n, item, round),
    is_new = item?.status === 'open' && round === item.round && !item.rounds?.[item.round - 1]?.reopened;
  return line && is_new ? `${line} ${i18n.t('notice_vote_again')}` : line;
}
