// What all of the phone's views share: the page's words and its one spoken status.

import { words } from '#words/core+phone';
import { el } from '../shared/dom.js';
import { createI18n } from '../shared/i18n.js';
import { page_lang } from './identity.js';

export const place = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

export const i18n = createI18n(words);
i18n.setLang(page_lang);

/** For screen readers. A new node is spoken even if the last one had the same text. @param {string} text */
export const say = (text) => place('status').replaceChildren(el('span', null, text));

/** The words for an item: its kind of ballot may have verbs of its own. @param {() => Pick<import('./kinds.js').Kind, 'verbs'>|null|undefined} kind @returns {typeof i18n} */
export const inVerbsOf = (kind) =>
  Object.create(i18n, {
    t: {
      value: (/** @type {string} */ key, /** @type {any[]} */ ...more) => i18n.t(kind()?.verbs?.[key] ?? key, ...more),
    },
  });

/** A part's words and its style sheet; that is added by script, which the page's policy leaves to the page. @param {{words?: any, css?: string}} part */
export function dress({ words: more = {}, css }) {
  const sheet = document.styleSheets[document.styleSheets.length - 1];
  i18n.add(more);
  if (css) sheet.insertRule(`@media all{${css}}`, sheet.cssRules.length);
}
