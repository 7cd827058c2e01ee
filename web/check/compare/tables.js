// The comparison as it is shown and printed: workshops and turnout, themes, and projects.

import { adoptedMarkElement } from '../../shared/adopted_mark.js';
import { costText, dateText } from '../../shared/answers.js';
import { el } from '../../shared/dom.js';
import { outOfText } from '../../shared/out_of_text.js';
import { inDigits, toNumber } from '../../shared/numbers.js';
import { methodName } from '../../shared/rules.js';
import { dayOf, hasSeveralWordings, readDifferently, statusName, themeName } from './csv.js';
import { STATUSES, verificationOf } from './summary.js';
import { baselinesOf, changeOf } from './themes.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('./themes.js').Column} Column */
/** @typedef {import('../../shared/dom.js').Child} Child */

const TITLED_COLUMNS_MAX = 5; // more leave room for their letters only

/** Workshops have letters, because numbers are ranks here. @param {I18n} i18n @param {number} at */
const letterOf = (i18n, at) => i18n.t('compare_letters').split(' ')[at];

/** @param {I18n} i18n @param {number} at */
export const letterBadge = (i18n, at) => el('span', { class: 'letter' }, letterOf(i18n, at));

/** @param {I18n} i18n @param {Column} column @param {number} at @param {boolean} [with_title] @returns {Child[]} */
const workshopName = (i18n, { workshop }, at, with_title = true) => [
  letterBadge(i18n, at),
  ' ',
  el('bdi', { class: with_title ? null : 'visually-hidden' }, i18n.pick(workshop.title).text),
];

/** The numbers stand beside it, so screen readers skip it. @param {[kind: string, share: number][]} parts */
const bar = (...parts) =>
  el(
    'div',
    { class: 'compare-bar', 'aria-hidden': 'true' },
    ...parts.map(([kind, share]) =>
      el('span', { 'data-kind': kind, style: { '--share': Math.max(0, Math.min(1, share)) } }),
    ),
  );

/** @param {...Child} children */
const note = (...children) => el('div', { class: 'soft small' }, ...children);

/** @param {I18n} i18n @param {number} share */
const percentOf = (i18n, share) => i18n.percent(String(Math.round(100 * share)));

/** @param {string} name @param {string} title @param {Child[][]} heads @param {HTMLElement[]} rows @param {Child} [footnote] */
const section = (name, title, heads, rows, footnote) =>
  el(
    'section',
    { class: 'card', 'data-compare': name },
    el('h2', null, title),
    el(
      'div',
      { class: 'compare-frame', tabindex: '0', role: 'group', 'aria-label': title },
      el(
        'table',
        { class: 'compare-table' },
        el('thead', null, el('tr', null, ...heads.map((head) => el('th', { scope: 'col' }, ...head)))),
        el('tbody', null, ...rows),
      ),
    ),
    footnote,
  );

/** @param {Child[]} head @param {Child[][]} cells */
const row = (head, cells) =>
  el('tr', null, el('th', { scope: 'row' }, ...head), ...cells.map((cell) => el('td', null, ...cell)));

/** @param {I18n} i18n @param {Column[]} columns */
function workshopTable(i18n, columns) {
  const has_participants = columns.some(({ workshop }) => workshop.participants !== null),
    heads = ['workshop', 'verification', ...(has_participants ? ['participants'] : []), 'vote', 'turnout'].map(
      (key) => [i18n.t(`compare_${key}`)],
    );
  const rows = columns.map((column, at) => {
    const { workshop, vote } = column,
      turnout = vote?.voters ? vote.ballots / vote.voters : 0,
      facts = [inDigits(workshop.code, i18n.digits), dateText(i18n, dayOf(new Date(1000 * workshop.created)))];
    return row(
      [...workshopName(i18n, column, at), note(facts.join(' · ')), workshop.is_sample && note(i18n.t('sample_long'))],
      [
        [
          el('span', { 'data-proven': String(workshop.is_proven) }, i18n.t(`compare_${verificationOf(workshop)}`)),
          workshop.is_proven &&
            workshop.unproven_updates > 0 &&
            note(i18n.t('unproven_updates', { n: workshop.unproven_updates })),
        ],
        ...(has_participants ? [[workshop.participants !== null && i18n.number(workshop.participants)]] : []),
        [
          ...(vote
            ? [el('bdi', null, i18n.pick(vote.title).text), note(methodName(i18n, vote.method))]
            : [note(i18n.t('compare_no_vote'))]),
          ...workshop.open_votes.map((title) =>
            el(
              'div',
              { class: 'small', 'data-open-vote': true },
              i18n.t('compare_still_open', { title: `\u2068${i18n.pick(title).text}\u2069` }),
            ),
          ),
        ],
        vote
          ? [
              ...(vote.voters ? [percentOf(i18n, turnout), bar(['plain', turnout])] : []),
              note(outOfText(i18n, vote.ballots, vote.voters)),
            ]
          : [],
      ],
    );
  });
  return section('workshops', i18n.t('compare_workshops'), heads, rows);
}

/** @param {I18n} i18n @param {Column[]} columns @param {import('./themes.js').Theme[]} themes */
function themeTable(i18n, columns, themes) {
  const baselines = baselinesOf(columns, themes),
    largest = Math.max(0.01, ...themes.flatMap(({ cells }) => cells.map((cell) => cell?.share ?? 0)));
  /** @param {import('./themes.js').Theme} theme @param {number} at @returns {Child[]} */
  function cellOf(theme, at) {
    const cell = theme.cells[at],
      change = changeOf(theme, at, baselines[at]);
    if (!cell) return [];
    if (cell.rank === null) return [el('span', { class: 'soft', 'data-annulled': true }, i18n.t('compare_annulled'))];
    const sign = ['−', '±', '+'][Math.sign(change ?? 0) + 1];
    return [
      el('b', { 'data-rank': cell.rank }, i18n.number(cell.rank)),
      cell.adopted &&
        el('span', { class: 'adopted', role: 'img', 'aria-label': i18n.t('compare_adopted') }, adoptedMarkElement()),
      cell.share !== null && ` · ${percentOf(i18n, cell.share)}`,
      cell.share !== null && bar([cell.adopted ? 'adopted' : 'not-adopted', cell.share / largest]),
      change !== null &&
        note(
          el(
            'bdi',
            { dir: 'ltr', 'data-change': change },
            sign,
            i18n.number(`${Math.round(10 * Math.abs(change))}/10`),
          ),
          ` (${letterOf(i18n, baselines[at])})`,
        ),
    ];
  }
  /** @param {import('../../shared/wire.js').T | undefined} text as it stood on one workshop's ballot */
  const wording = (text) =>
    text !== undefined && el('div', { class: 'small', 'data-wording': true }, el('bdi', null, i18n.pick(text).text));
  const has_titles = columns.length <= TITLED_COLUMNS_MAX,
    questions_differ = readDifferently(
      i18n,
      columns.flatMap(({ vote }) => vote?.title ?? []),
    );
  const heads = columns.map((column, at) => [
      ...workshopName(i18n, column, at, has_titles),
      has_titles && questions_differ && wording(column.vote?.title),
    ]),
    rows = themes.map((theme) =>
      row(
        [el('bdi', null, themeName(i18n, theme)), theme.matches.length > 0 && note(i18n.t('compare_matched'))],
        theme.cells.map((cell, at) => [...cellOf(theme, at), hasSeveralWordings(i18n, theme) && wording(cell?.text)]),
      ),
    );
  return section(
    'themes',
    i18n.t('compare_themes'),
    [[i18n.t('compare_theme')], ...heads],
    rows,
    note(i18n.t('compare_themes_key')),
  );
}

/** @param {I18n} i18n @param {import('./summary.js').Projects} projects @returns {Child[]} */
function progressCell(i18n, { count, by_status }) {
  if (!by_status) return count > 0 ? [note(i18n.t('compare_untracked'))] : [];
  return [
    bar(...STATUSES.map((name) => /** @type {[string, number]} */ ([name, by_status[name] / count]))),
    ...[...STATUSES, 'overdue']
      .filter((name) => by_status[name] > 0)
      .map((name) =>
        el(
          'span',
          { class: 'status-count', 'data-kind': name },
          `${statusName(i18n, name)} ${i18n.number(by_status[name])}`,
        ),
      ),
  ];
}

/** Each in its own currency; costs are never added across workshops. @param {I18n} i18n @param {import('./summary.js').Projects} projects @returns {Child[]} */
function costCell(i18n, { cost, approved_cost, money, uncosted }) {
  const approved =
    approved_cost !== undefined &&
    note(i18n.t('compare_cost_approved', { cost: costText(i18n, approved_cost, money) }));
  if (!cost) return [approved];
  const is_range = cost.upto !== undefined && cost.upto !== cost.above && toNumber(cost.above) > 0;
  return [
    is_range
      ? i18n.t('compare_cost_range', {
          low: i18n.number(cost.above),
          high: `${i18n.number(cost.upto ?? 0)} ${money}`.trim(),
        })
      : costText(i18n, cost, money),
    approved,
    uncosted > 0 && note(`${i18n.t('compare_uncosted')} · ${i18n.number(uncosted)}`),
  ];
}

/** @param {I18n} i18n @param {Column[]} columns */
function projectTable(i18n, columns) {
  const heads = ['workshop', 'projects', 'progress', 'cost'].map((key) => [i18n.t(`compare_${key}`)]),
    rows = columns.map((column, at) => {
      const { projects } = column.workshop;
      if (!projects) return row(workshopName(i18n, column, at), [['–'], ['–'], ['–']]);
      return row(workshopName(i18n, column, at), [
        [i18n.number(projects.count)],
        progressCell(i18n, projects),
        costCell(i18n, projects),
      ]);
    });
  return section(
    'projects',
    i18n.t('compare_projects'),
    heads,
    rows,
    note(i18n.t('compare_as_of', { date: dateText(i18n, dayOf(new Date())) })),
  );
}

/**
 * @param {I18n} i18n @param {Column[]} columns @param {import('./themes.js').Theme[]} themes
 * @param {HTMLElement} matching the controls, which stand above the table that they change
 * @returns {HTMLElement[]}
 */
export const comparisonTables = (i18n, columns, themes, matching) => [
  ...(columns.length > 0 ? [workshopTable(i18n, columns)] : []),
  matching,
  ...(themes.length > 0 ? [themeTable(i18n, columns, themes)] : []),
  ...(columns.some(({ workshop }) => workshop.projects?.count) ? [projectTable(i18n, columns)] : []),
  ...(columns.some(({ workshop }) => !workshop.projects)
    ? [el('p', { class: 'soft small screen-only', 'data-compare': 'no-projects' }, i18n.t('compare_no_projects'))]
    : []),
];
