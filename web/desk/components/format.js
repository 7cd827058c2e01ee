// How the console writes dates, codes and lists of facts, and reads numbers. Pure.

import { inDigits, westernDigits } from '../../shared/numbers.js';

/** Those that apply, on one line. @param {unknown[]} facts */
export const joinFacts = (...facts) => facts.filter(Boolean).join(' · ');

/** Arabic has the Levantine names of the months. @param {I18n} i18n @param {number} ms @param {Intl.DateTimeFormatOptions} style */
export const formatDate = ({ lang, digits }, ms, style) =>
  new Intl.DateTimeFormat(`${lang === 'ar' ? 'ar-PS' : lang}-u-nu-${digits}`, style).format(ms);

/** @param {{code: string, i18n: I18n}} workshop */
export const joinCode = ({ code, i18n }) => inDigits(code.replace(/(\d{3})(\d{3})/, '$1\u00a0$2'), i18n.digits);

/** Also in Arabic-Indic digits; NaN for anything else. @param {string} text */
export function wholeNumber(text) {
  const digits = westernDigits(text.trim());
  return /^\d+$/.test(digits) ? Number(digits) : NaN;
}
