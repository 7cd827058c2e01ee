// Where the user confirms that two themes or two questions are the same, or takes that back.

import { el } from '../../shared/dom.js';
import { themeName } from './csv.js';
import { letterBadge } from './tables.js';
import { canJoin, placesOf, suggestionsAmong } from './themes.js';
import { isSameWording, questionPlace, questionsOf, rewordedQuestions } from './wording.js';

/** @typedef {import('./themes.js').Theme} Theme */
/** @typedef {import('./themes.js').Match} Match */
/** @typedef {import('./wording.js').Question} Question */
/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {(import('../../shared/wire.js').T | undefined)[]} Texts one for each column that has it */

/** @param {string} act @param {string} text @param {() => void} onclick */
export const smallButton = (act, text, onclick) =>
  el('button', { type: 'button', class: 'button button-quiet', 'data-act': act, onclick }, text);

/** Each wording on a line, after the letters of the workshops that used it. @param {I18n} i18n @param {Texts} texts */
function wordingLines(i18n, texts) {
  /** @type {{text: string, columns: number[]}[]} */
  const lines = [];
  for (const [at, each] of texts.entries()) {
    if (each === undefined) continue;
    const { text } = i18n.pick(each),
      line = lines.find((one) => isSameWording(one.text, text));
    if (line) line.columns.push(at);
    else lines.push({ text, columns: [at] });
  }
  return lines.map(({ text, columns }) =>
    el('div', null, ...columns.flatMap((at) => [letterBadge(i18n, at), ' ']), el('bdi', null, text)),
  );
}

/**
 * @param {I18n} i18n
 * @param {{columns: import('./themes.js').Column[], themes: Theme[], matches: Match[]}} comparison
 * @param {{add: (match: Match) => void, remove: (matches: Match[]) => void}} edit
 * @returns {HTMLElement[]}
 */
export function matchingControls(i18n, { columns, themes, matches }, edit) {
  /** @param {'suggested' | 'confirmed'} state @param {Texts[]} sides @param {string} note its key @param {HTMLElement} button */
  const row = (state, sides, note, button) =>
    el(
      'li',
      { 'data-match': state },
      el('div', null, ...sides.flatMap((texts) => wordingLines(i18n, texts))),
      el('span', { class: 'small' }, i18n.t(note)),
      button,
    );
  const optionTexts = (/** @type {Theme} */ { cells }) => cells.map((cell) => cell?.text),
    titles = (/** @type {Question} */ question) =>
      columns.map(({ vote }, at) => (question.columns.includes(at) ? vote?.title : undefined));
  /** @param {Theme} a @param {Theme} b */
  const confirm = (a, b) =>
    edit.add({ theme: themeName(i18n, a), of: [...placesOf(columns, a), ...placesOf(columns, b)] });
  /** @param {Question[]} pair */
  function confirmQuestion(pair) {
    const asked = pair.flatMap((question) => question.columns.map((at) => columns[at]));
    edit.add({ theme: i18n.pick(asked[0].vote?.title ?? '').text, of: asked.map(questionPlace) });
  }
  /** @param {string} act @param {Texts} texts @param {Match[]} confirmed */
  const confirmedRows = (act, texts, confirmed) =>
    confirmed.length === 0
      ? []
      : [
          row(
            'confirmed',
            [texts],
            'compare_matched',
            smallButton(act, i18n.t('compare_separate'), () => edit.remove(confirmed)),
          ),
        ];
  const rows = [
    ...rewordedQuestions(columns, matches).map((pair) =>
      row(
        'suggested',
        pair.map(titles),
        'compare_question_reworded',
        smallButton('match-question', i18n.t('compare_same_question'), () => confirmQuestion(pair)),
      ),
    ),
    ...questionsOf(columns, matches).flatMap((one) => confirmedRows('separate-question', titles(one), one.matches)),
    ...suggestionsAmong(columns, themes, matches).map(({ pair, is_reworded }) =>
      row(
        'suggested',
        pair.map(optionTexts),
        is_reworded ? 'compare_reworded' : 'compare_similar',
        smallButton('match', i18n.t('compare_same'), () => confirm(...pair)),
      ),
    ),
    ...themes.flatMap((theme) => confirmedRows('separate', optionTexts(theme), theme.matches)),
  ];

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
    el('ul', { class: 'compare-list' }, ...rows, el('li', null, first, '=', second, chosen)),
    problem,
  ];
}
