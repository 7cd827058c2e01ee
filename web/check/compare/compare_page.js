// The page that compares workshops: the list of files with their trust anchors, and the comparison.

import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { printPage } from '../../shared/print.js';
import { saveFile } from '../../shared/save_file.js';
import { createFileDrop } from '../file_drop.js';
import { pageHeader } from '../page_header.js';
import { LOGS_MAX } from './comparison.js';
import { comparisonCsv } from './csv.js';
import { matchingControls, smallButton } from './matching.js';
import { verificationOf } from './summary.js';
import { comparisonTables } from './tables.js';
import { themesOf } from './themes.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('./comparison.js').Source} Source */
/** @typedef {ReturnType<typeof import('./comparison.js').createComparison>} Comparison */

/** @param {I18n} i18n @param {Source} source @param {import('./themes.js').Column[]} columns @returns {string} the reason, or '' */
function exclusionOf(i18n, { found }, columns) {
  if (!found) return '';
  if ('problem' in found) return i18n.t(found.problem, { entry: found.entry ?? 0 });
  return columns.some(({ workshop }) => workshop === found) ? '' : i18n.t('compare_repeated');
}

/** @param {I18n} i18n @param {Comparison} comparison @param {Source} source */
function sourceRow(i18n, comparison, source) {
  const anchor = el('input', {
      ...{ type: 'text', name: 'anchor', class: 'input', dir: 'ltr', autocomplete: 'off', spellcheck: 'false' },
      value: source.anchor,
      onchange: () => comparison.verify(source, anchor.value),
    }),
    vote = el('select', { name: 'vote', class: 'input', onchange: () => comparison.chooseVote(source, vote.value) });
  return el(
    'li',
    { 'data-source': source.log.name },
    el('div', null, el('bdi', null, source.log.name), el('p', { class: 'small', role: 'status' })),
    !source.served && el('label', { class: 'small' }, i18n.t('compare_anchor'), anchor),
    el('label', { class: 'small' }, i18n.t('compare_vote'), vote),
    smallButton('remove', i18n.t('compare_remove'), () => comparison.remove(source)),
  );
}

/** @param {I18n} i18n @param {HTMLElement} row @param {Source} source @param {import('./themes.js').Column[]} columns */
function updateSourceRow(i18n, row, source, columns) {
  const column = columns.find(({ workshop }) => workshop === source.found),
    exclusion = exclusionOf(i18n, source, columns),
    select = /** @type {HTMLSelectElement} */ (row.querySelector('select')),
    state = column ? verificationOf(column.workshop) : exclusion ? 'excluded' : 'busy';
  setAttr(row, 'data-state', state);
  setText(/** @type {Element} */ (row.querySelector('p')), exclusion || i18n.t(`compare_${state}`));
  setShown(/** @type {Element} */ (select.parentElement), (column?.workshop.votes.length ?? 0) > 1);
  keyed(
    select,
    column?.workshop.votes ?? [],
    ({ id }) => id,
    ({ id, title }) => el('option', { value: id }, i18n.pick(title).text),
  );
  select.value = column?.vote?.id ?? '';
}

/**
 * @param {object} world
 * @param {I18n} world.i18n
 * @param {ReturnType<typeof import('../../shared/theme.js').createTheme>} world.theme
 * @param {Comparison} world.comparison
 */
export function createComparePage({ i18n, theme, comparison }) {
  const drop = createFileDrop(i18n, i18n.t('compare_drop', { n: LOGS_MAX }), i18n.t('compare_drop_more'), (files) => {
      void comparison.add([...files].map((file) => ({ file })));
    }),
    refusals = el('div', { role: 'alert' }),
    list = el('ul', { class: 'compare-list sources' }),
    excluded = el('ul', { class: 'banner banner-bad', 'data-compare': 'excluded' }),
    tables = el('div', { class: 'compare-tables' }),
    controls = el('div');
  const save = (/** @type {string} */ text, /** @type {string} */ type, /** @type {string} */ name) =>
    saveFile(new Blob([text], { type }), name);
  const saveMatches = smallButton('save-matches', i18n.t('compare_save_matches'), () =>
      save(JSON.stringify(comparison.state.matches, null, 2), 'application/json', 'sawt-themes.json'),
    ),
    matching = el(
      'section',
      { class: 'card screen-only', 'data-compare': 'matching' },
      el('h2', null, i18n.t('compare_matching')),
      controls,
      el('p', null, saveMatches),
    ),
    actions = el(
      'p',
      { class: 'row screen-only' },
      smallButton('print', i18n.t('compare_print'), printPage),
      smallButton('csv', i18n.t('compare_csv'), () => {
        const { columns, matches } = comparison.state;
        save(comparisonCsv(i18n, columns, themesOf(columns, matches)), 'text/csv', 'sawt-comparison.csv');
      }),
    );
  const root = el(
    'div',
    { class: 'records recount compare' },
    pageHeader(
      i18n,
      theme,
      i18n.t('compare_title'),
      el('a', { href: '#check', 'data-act': 'check' }, i18n.t('check_page')),
    ),
    el(
      'main',
      { class: 'records-main' },
      el(
        'section',
        { class: 'card take screen-only', 'aria-label': i18n.t('compare_title') },
        drop.root,
        refusals,
        list,
      ),
      ...[actions, excluded, tables],
    ),
  );
  drop.acceptIn(root);

  return {
    root,
    update() {
      const { sources, refused, matches, columns } = comparison.state,
        themes = themesOf(columns, matches),
        left_out = sources.filter((source) => exclusionOf(i18n, source, columns));
      refusals.replaceChildren(
        ...refused.map(({ problem, name }) => el('p', { class: 'wrong' }, i18n.t(problem, { name, n: LOGS_MAX }))),
      );
      keyed(
        list,
        sources,
        ({ id }) => String(id),
        (source) => sourceRow(i18n, comparison, source),
        (row, source) => updateSourceRow(i18n, row, source, columns),
      );
      excluded.replaceChildren(
        ...left_out.map((source) =>
          el('li', null, el('bdi', null, source.log.name), ' · ', exclusionOf(i18n, source, columns)),
        ),
      );
      setShown(excluded, left_out.length > 0);
      setShown(actions, columns.length > 0);
      tables.replaceChildren(...comparisonTables(i18n, columns, themes, matching));
      const can_match = columns.filter(({ vote }) => vote).length > 1;
      setShown(matching, can_match);
      setShown(saveMatches, matches.length > 0);
      if (!can_match) return;
      controls.replaceChildren(
        ...matchingControls(
          i18n,
          { columns, themes, matches },
          {
            add: (match) => comparison.setMatches([...matches, match]),
            remove: (gone) => comparison.setMatches(matches.filter((match) => !gone.includes(match))),
          },
        ),
      );
    },
  };
}
