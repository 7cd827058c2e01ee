// The sentences for what is wrong with an item. Pure.

import { kindOf } from './catalogue.js';

/** Fields that are not parameters. @type {Record<string, string>} */
const LABELS = { steps: 'axis_steps', questions: 'qa_slide_count' };

/** The key of a field's label. The same parameter means something else in an approval and on a scale. @param {string | undefined} ballot @param {string} name */
export const fieldKey = (ballot, name) =>
  LABELS[name] ??
  (ballot === 'number' && (name === 'min' || name === 'max') ? `field_number_${name}` : undefined) ??
  ((name === 'min' || name === 'max') && ballot !== 'approval' ? `field_scale_${name}` : `field_${name}`);

/** @param {I18n} i18n @param {string} method @param {import('./draft.js').Wrong} wrong */
export function wrongWords(i18n, method, { at, key, args }) {
  const text = i18n.t(key ?? `wrong_${at}`, args);
  return key === 'wrong_number' ? `${i18n.t(fieldKey(kindOf(method).ballot, at))}: ${text}` : text;
}
