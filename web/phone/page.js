// What both halves of the phone's page stand on: its words, its header, and its one spoken status.

import { words } from '#words/core+phone';
import { el, setClass, setShown, setText, setWords } from '../shared/dom.js';
import { createTranslator } from '../shared/translator.js';
import { page_lang } from './identity.js';
import { iconElement } from './paper.js';

export const place = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** The second half adds its formats. */
export const i18n = /** @type {import('../shared/i18n.js').I18n} */ (createTranslator(words));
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

const title = el('bdi', { class: 'head-title' }),
  sample = el('p', { class: 'head-sample' }),
  group = el('bdi', { class: 'head-group' });
/** The second half of the page gives it its action. */
export const group_button = el(
  'button',
  { class: 'head-button', type: 'button', 'data-action': 'change-group' },
  group,
  iconElement('m8 10 4 4 4-4'),
);
place('head').append(el('div', { class: 'head-text' }, title, group_button), sample);

/**
 * The participant's group, or else the workshop's title, unless the view's heading says the same.
 * @param {import('../shared/store.js').State['workshop']|undefined} workshop @param {import('../shared/wire.js').T|null|undefined} group_name
 */
export function showHead(workshop, group_name) {
  setWords(title, i18n.pick(workshop?.title ?? i18n.t('sawt')));
  setShown(title, !group_name && title.textContent !== document.querySelector('h1')?.textContent);
  setText(sample, i18n.t(workshop?.rehearsal ? 'rehearsal' : 'sample'));
  setShown(sample, !!workshop?.sample);
  setClass(place('head'), 'head-with-sample', !!workshop?.sample);
  setWords(group, i18n.pick(group_name));
  setShown(group_button, !!group_name);
}
