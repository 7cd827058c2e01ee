// A project's exact cost, as people type it and as a ballot holds it. Pure.

import { westernDigits } from './numbers.js';

/** Whether an answer is an amount, such as "35000", and not the letter of a range. @param {string} answer */
export const isAmount = (answer) => /^(0|[1-9]\d{0,11})$/u.test(answer);

/**
 * "35,000" or "٣٥٠٠٠" as "35000". A separator counts only between groups of three digits.
 * @param {string} typed @returns {string} "" unless it is a whole amount
 */
export function typedAmount(typed) {
  const [first = '', ...groups] = westernDigits(typed)
      .replace(/\p{Cf}/gu, '')
      .split(/[\s,.'’،٬]+/u)
      .filter(Boolean),
    digits = first + groups.join('');
  return isAmount(digits) && groups.every(({ length }) => length === 3) ? digits : '';
}
