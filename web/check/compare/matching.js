// Where the user confirms that two themes are the same, or takes that back.

import { el } from '../../shared/dom.js';
import { themeName } from './csv.js';
import { canJoin, placesOf, suggestionsAmong } from './themes.js';

/** @typedef {import('./themes.js').Theme} Theme */
/** @typedef {import('./themes.js').Match} Match */

/** @param {string} act @param {string} text @param {() => void} onclick */
export const smallButton = (act, text, onclick) =>
  el('button', { type: 'button', class: 'button button-quiet', 'data-act': act, onclick }, text);

/**
 * @param {import('../../shared/i18n.js').I18n} i18n
 * @param {import('./themes.js').Column[]} columns
 * @param {Theme[]} themes
 * @param {{add: (match: Match) => void, remove: (matches: Match[]) => void}} edit
 * @returns {HTMLElement[]}
 */
export function matchingControls(i18n, columns, themes, edit) {
  const name = (/** @type {Theme} */ theme) => el('bdi', null, themeName(i18n, theme));
  /** @param {Theme} a @param {Theme} b */
  const confirm = (a, b) =>
    edit.add({ theme: themeName(i18n, a), of: [...placesOf(columns, a), ...placesOf(columns, b)] });
  const suggested = suggestionsAmong(themes).map(([a, b]) =>
    el(
      'li',
      null,
      el('span', null, name(a), ' ≈ ', name(b)),
      smallButton('match', i18n.t('compare_same'), () => confirm(a, b)),
    ),
  );
  const confirmed = themes
    .filter(({ matches }) => matches.length > 0)
    .map((theme) =>
      el(
        'li',
        null,
        name(theme),
        smallButton('separate', i18n.t('compare_separate'), () => edit.remove(theme.matches)),
      ),
    );

  const [first, second] = ['compare_theme', 'compare_other_theme'].map((key) =>
      el(
        'select',
        { class: 'input', 'aria-label': i18n.t(key) },
        ...themes.map((theme) => el('option', null, themeName(i18n, theme))),
      ),
    ),
    problem = el('p', { class: 'wrong', role: 'alert' });
  const chosen = smallButton('match-chosen', i18n.t('compare_same'), () => {
    const [a, b] = [themes[first.selectedIndex], themes[second.selectedIndex]];
    if (canJoin(a, b)) confirm(a, b);
    else problem.textContent = i18n.t('compare_same_ballot');
  });
  return [
    el('p', { class: 'soft small' }, i18n.t('compare_matching_why')),
    el('ul', { class: 'compare-list' }, ...suggested, ...confirmed, el('li', null, first, '=', second, chosen)),
    problem,
  ];
}
