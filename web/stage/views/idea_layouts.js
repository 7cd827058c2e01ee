// The arithmetic of envelopes and idea cards. Pure.

import { sizesFrom } from '../fit.js';

/** Beyond this, nobody sees one more; the counter tells the number. */
export const ENVELOPES_MAX = 600;
/** The grid grows in these steps, so that envelopes seldom move. */
const CAPACITIES = [3, 8, 12, 21, 32, 45, 60, 84, 112, 150, 200, 260, 330, 450, ENVELOPES_MAX];
const COLUMNS_PER_ROW = 2.2;
/** In units of --u. Narrower cards break short ideas into so many lines that fewer of them fit. */
const CARD_WIDTH_MIN = 34;

/** @param {number} people who have answered, or could */
export function envelopeGrid(people) {
  const capacity = CAPACITIES.find((most) => most >= people) ?? ENVELOPES_MAX,
    rows = Math.round(Math.sqrt(capacity / COLUMNS_PER_ROW));
  return { rows, columns: Math.ceil(capacity / rows) };
}

/**
 * When the last response came, in steps that do not hurry anybody.
 * @param {import('../../shared/i18n.js').I18n} i18n @param {number} ms ago
 */
export function lastText(i18n, ms) {
  const seconds = Math.floor(ms / 5000) * 5;
  if (seconds < 5) return i18n.t('last_now');
  return seconds < 60
    ? i18n.t('last_seconds', { n: seconds })
    : i18n.t('last_minutes', { n: Math.floor(seconds / 60) });
}

/** Longer ideas get wider cards: `card-width` is the least width in ems. @param {string[]} texts */
export function cardLayouts(texts) {
  const lengths = texts.map(({ length }) => length).sort((a, b) => a - b),
    typical = lengths[Math.floor(lengths.length * 0.75)] ?? 0,
    width = typical > 70 ? 16 : typical > 35 ? 12 : 9;
  return sizesFrom(8).map(({ size }) => ({ size, 'card-width': Math.max(width, CARD_WIDTH_MIN / size) }));
}
