// The comparison as a spreadsheet file: a column for each workshop. Pure.

import Papa from 'papaparse';

import { toNumber } from '../../shared/numbers.js';
import { STATUSES, verificationOf } from './summary.js';
import { baselinesOf, changeOf, optionsOf } from './themes.js';
import { isSameWording } from './wording.js';

/** @typedef {string | number | null | undefined} Cell */
/** @typedef {import('../../shared/i18n.js').I18n} I18n */

/** Local, as in "2028-03-15". @param {Date} date */
export const dayOf = (date) => new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);

/** @param {I18n} i18n @param {string} status */
export const statusName = (i18n, status) => i18n.t(`compare_${status.replace('-', '_')}`);

/** @param {I18n} i18n @param {import('./themes.js').Theme} theme */
export const themeName = (i18n, theme) => i18n.pick(optionsOf(theme)[0].text).text;

/** Whether the texts do not all read the same in the page's language. @param {I18n} i18n @param {import('../../shared/wire.js').T[]} texts */
export const readDifferently = (i18n, texts) =>
  texts.some((text) => !isSameWording(i18n.pick(text).text, i18n.pick(texts[0]).text));

/** @param {I18n} i18n @param {import('./themes.js').Theme} theme */
export const hasSeveralWordings = (i18n, theme) =>
  readDifferently(
    i18n,
    optionsOf(theme).map(({ text }) => text),
  );

/**
 * As in the server's CSV files, an apostrophe keeps text from running as a formula, wherever a program could begin a cell.
 * @param {Cell} cell @param {boolean} decimal_comma
 */
function field(cell, decimal_comma) {
  if (typeof cell === 'number') return decimal_comma ? String(cell).replace('.', ',') : cell;
  return cell?.replace(/[\u202a-\u202e\u2066-\u2069]/g, '').replace(/(^|[,;\t\r\n])(?=[ "]*[=+@-])/g, "$1'");
}

/** @param {I18n} i18n @param {import('./themes.js').Column[]} columns @param {import('./themes.js').Theme[]} themes */
export function comparisonCsv(i18n, columns, themes) {
  const baselines = baselinesOf(columns, themes);
  /** @param {string} key @param {(column: import('./themes.js').Column, at: number) => Cell} value @param {string} [theme] */
  const row = (key, value, theme) => [theme, i18n.t(`compare_${key}`), ...columns.map(value)];
  /** @param {number | null | undefined} share */
  const percent = (share) => (typeof share === 'number' ? Math.round(1000 * share) / 10 : null);
  /** @param {'above' | 'upto'} bound @param {'cost' | 'approved_cost'} [total] @returns {(column: import('./themes.js').Column) => Cell} */
  const cost =
    (bound, total = 'cost') =>
    ({ workshop: { projects } }) => {
      const amount = projects?.[total]?.[bound];
      return amount === undefined ? null : toNumber(amount);
    };
  const rows = [
    row('workshop', ({ workshop }) => i18n.pick(workshop.title).text, i18n.t('compare_theme')),
    row('code', ({ workshop }) => workshop.code),
    row('created', ({ workshop }) => dayOf(new Date(1000 * workshop.created))),
    row('verification', ({ workshop }) => i18n.t(`compare_${verificationOf(workshop)}`)),
    row('unproven_updates', ({ workshop }) => workshop.unproven_updates),
    row('participants', ({ workshop }) => workshop.participants),
    row('vote', ({ vote }) => vote && i18n.pick(vote.title).text),
    row('ballots', ({ vote }) => vote?.ballots),
    row('turnout_percent', ({ vote }) => percent(vote?.voters ? vote.ballots / vote.voters : null)),
    row('projects', ({ workshop }) => workshop.projects?.count),
    ...[...STATUSES, 'overdue'].map((name) =>
      row(name.replace('-', '_'), ({ workshop }) => workshop.projects?.by_status?.[name]),
    ),
    row('cost_above', cost('above')),
    row('cost_upto', cost('upto')),
    row('currency', ({ workshop }) => workshop.projects?.money),
    row('uncosted', ({ workshop }) => workshop.projects?.uncosted),
    row('baseline', (_, at) => columns[baselines[at]]?.workshop.code),
    ...(columns.some(({ workshop }) => workshop.projects?.approved_cost)
      ? [row('approved_above', cost('above', 'approved_cost')), row('approved_upto', cost('upto', 'approved_cost'))]
      : []),
    ...themes.flatMap((theme) => {
      const name = themeName(i18n, theme);
      return [
        row(
          'rank',
          (_, at) => (theme.cells[at]?.rank === null ? i18n.t('compare_annulled') : theme.cells[at]?.rank),
          name,
        ),
        row('share_percent', (_, at) => percent(theme.cells[at]?.share), name),
        row('change_points', (_, at) => changeOf(theme, at, baselines[at]), name),
      ];
    }),
    ...themes
      .filter((theme) => hasSeveralWordings(i18n, theme))
      .map((theme) =>
        row('wording', (_, at) => theme.cells[at] && i18n.pick(theme.cells[at].text).text, themeName(i18n, theme)),
      ),
  ];
  const decimal_comma = i18n.lang === 'fr' || i18n.lang === 'es';
  const fields = rows.map((cells) => cells.map((cell) => field(cell, decimal_comma)));
  return `\ufeff${Papa.unparse(fields, { delimiter: decimal_comma ? ';' : ',' })}\r\n`;
}
