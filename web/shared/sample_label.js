// The label that marks a sample workshop or a rehearsal on a page.

import { setShown, setText } from './dom.js';

/**
 * @param {HTMLElement} label @param {import('./i18n.js').I18n} i18n
 * @param {{sample: boolean, rehearsal?: boolean} | null | undefined} workshop
 * @param {'sample' | 'sample_long'} [key] the text for a sample that is not a rehearsal
 */
export function showSampleLabel(label, i18n, workshop, key = 'sample_long') {
  setShown(label, workshop?.sample === true);
  setText(label, i18n.t(workshop?.rehearsal ? 'rehearsal' : key));
}
