// How the console writes dates, codes and lists of facts, and reads numbers. Pure.

import { inDigits, westernDigits } from '../../shared/numbers.js';

/** Those that apply, on one line. @param {unknown[]} facts */
export const joinFacts = (...facts) => facts.filter(Boolean).join(' · ');

/** @param {{code: string, i18n: I18n}} workshop */
export const joinCode = ({ code, i18n }) => inDigits(code.replace(/(\d{3})(\d{3})/, '$1\u00a0$2'), i18n.digits);

/** Also in Arabic-Indic digits; NaN for anything else. @param {string} text */
export function wholeNumber(text) {
  const digits = westernDigits(text.trim());
  return /^\d+$/.test(digits) ? Number(digits) : NaN;
}
