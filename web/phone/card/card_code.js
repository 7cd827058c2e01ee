// Reads a voting card's code from what was typed, pasted or scanned. Pure.

import { westernDigits } from '../../shared/numbers.js';
import { cleanPasted } from '../../shared/text_input.js';

export const CARD_DIGITS = 16;

/**
 * @param {string} typed digits in any numerals, with spaces or dashes, or the URL of a card's QR code
 * @returns {string} ASCII digits; not necessarily sixteen
 */
export function cardDigits(typed) {
  const text = westernDigits(cleanPasted(typed));
  return (/[#&]card=([^&]*)/.exec(text)?.[1].replace(/%20/g, '') ?? text).replace(/\D/g, '');
}

/** @param {string} digits @returns {string} in groups of four, as printed */
export const grouped = (digits) => digits.replace(/(.{4})(?=.)/g, '$1 ');

/** @param {string} digits @returns {number} the card's number, which its first group holds */
export const numberOf = (digits) => Number(digits.slice(0, 4));
