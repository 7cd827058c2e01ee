// The header of the check page in both of its modes.

import { iconButton, languageSelect } from '../shared/controls.js';
import { el } from '../shared/dom.js';
import { setIcon } from '../shared/icons.js';
import { markElement } from '../shared/mark.js';

/**
 * @param {import('../shared/i18n.js').I18n} i18n
 * @param {ReturnType<typeof import('../shared/theme.js').createTheme>} theme
 * @param {string} title
 * @param {HTMLElement} link to the other mode
 */
export function pageHeader(i18n, theme, title, link) {
  const showTheme = () => setIcon(dark, theme.current === 'dark' ? 'sun' : 'moon');
  const dark = iconButton(
    'theme',
    () => {
      theme.toggle();
      showTheme();
    },
    i18n.t('key_theme'),
  );
  showTheme();
  return el(
    'header',
    { class: 'records-head' },
    markElement(),
    el('div', null, el('h1', null, title), el('p', { class: 'screen-only' }, link)),
    el('div', { class: 'head-end screen-only' }, languageSelect(i18n), dark),
  );
}
