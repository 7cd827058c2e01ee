// The page of the records: what may be taken home, whether it adds up, then every vote with its rounds.

import { h, render } from 'preact';
import { iconButton, languageSelect } from '../shared/controls.js';
import { formatDate } from '../shared/dates.js';
import { el, setAttr, setShown, setText, setWords } from '../shared/dom.js';
import { setIcon } from '../shared/icons.js';
import { markElement } from '../shared/mark.js';
import { inDigits } from '../shared/numbers.js';
import { printPage } from '../shared/print.js';
import { nameTab } from '../shared/tab.js';
import { hasCheckCodes } from '../shared/purpose.js';
import { showSampleLabel } from '../shared/sample_label.js';
import { createBallotFiles } from './ballot_files.js';
import { createChartFigure } from './chart_figure.js';
import { DownloadList } from './download_list.jsx';
import { createRoundCard } from './round_card.js';
import { createRoundList, unverifiedLabel } from './round_list.js';
import { createVerdict } from './verdict.js';

/** @typedef {import('../shared/i18n.js').I18n} I18n */
/** @typedef {import('../shared/store.js').State} State */
/** @typedef {{phase: string, lost_ms: number, reason?: string, text?: string}} Link */

const LOST_MS = 3000;

/**
 * @param {object} world
 * @param {I18n} world.i18n
 * @param {ReturnType<typeof import('../shared/theme.js').createTheme>} world.theme
 * @param {ReturnType<typeof import('./downloads.js').createDownloads>} world.downloads
 * @param {ReturnType<typeof import('./checker.js').createChecker>} world.checker
 */
export function createPage({ i18n, theme, downloads, checker }) {
  const title = el('bdi'),
    sample = el('span', { class: 'chip chip-sample' });
  const lost = el('span', { class: 'chip chip-kept', role: 'status' }, i18n.t('reconnecting')),
    unsaved = el('p', { class: 'banner banner-bad', role: 'alert' }, i18n.t('not_saving'));
  const dark = iconButton(
    'theme',
    () => {
      theme.toggle();
      setIcon(dark, theme.current === 'dark' ? 'sun' : 'moon');
    },
    i18n.t('key_theme'),
  );
  const facts = el('p', { class: 'soft', 'data-part': 'facts' }),
    as_of = el('p', { class: 'soft small print-only' });
  const verdict = createVerdict(i18n, checker);
  const votes = createRoundList(i18n, () =>
      createRoundCard(i18n, createBallotFiles(i18n, downloads), createChartFigure(i18n)),
    ),
    none = el('p', { class: 'soft' }, i18n.t('no_votes'));

  const files = el('div'),
    about_log = secrecy(i18n);
  const root = el(
    'div',
    { class: 'records' },
    el(
      'header',
      { class: 'records-head' },
      markElement(),
      el('div', null, el('p', { class: 'soft small' }, i18n.t('records')), el('h1', null, title)),
      sample,
      lost,
      el(
        'div',
        { class: 'head-end screen-only' },
        languageSelect(i18n),
        dark,
        el('button', { type: 'button', class: 'button', 'data-act': 'print', onclick: printPage }, i18n.t('print')),
      ),
    ),
    el(
      'main',
      { class: 'records-main' },
      unsaved,
      facts,
      as_of,
      el(
        'section',
        { class: 'card take screen-only', 'aria-label': i18n.t('take_home') },
        el('h2', null, i18n.t('take_home')),
        files,
      ),
      el(
        'section',
        { class: 'rounds', 'aria-label': i18n.t('results_all') },
        el('h2', null, i18n.t('results_all')),
        none,
        votes.root,
      ),
      verdict.root,
      about_log,
    ),
  );

  return {
    root,
    /** @param {State} state @param {Link} link */
    update(state, link) {
      render(h(DownloadList, { i18n, state, downloads }), files);
      setShown(about_log, hasCheckCodes(state) || checker.check.status !== 'none');
      const { workshop, room } = state;
      setWords(title, i18n.pick(workshop?.title));
      showSampleLabel(sample, i18n, workshop);
      setShown(lost, link.phase !== 'open' && link.lost_ms >= LOST_MS);
      setShown(unsaved, !room.saving);
      setIcon(dark, theme.current === 'dark' ? 'sun' : 'moon');
      setText(
        facts,
        [
          `${i18n.t('code')} ${inDigits(workshop?.code ?? '', i18n.digits)}`,
          i18n.t('joined', { n: room.people ?? room.voters }),
          i18n.t('entries', { n: state.entry }),
        ].join(' · '),
      );
      setText(
        as_of,
        i18n.t('as_of', {
          time: formatDate(i18n, Date.now(), { dateStyle: 'long', timeStyle: 'long' }),
        }),
      );
      verdict.update(state);
      votes.update(state, checker.check);
      setShown(none, votes.root.childElementCount === 0);
      setAttr(facts, 'data-unverified', unverifiedLabel(i18n, checker.check, 'unverified_joined'));
    },
  };
}

/** What the log holds and what nobody finds in it. @param {I18n} i18n */
function secrecy(i18n) {
  const list = (/** @type {string} */ name, /** @type {number} */ many) =>
    el(
      'ul',
      { class: 'points' },
      ...Array.from({ length: many }, (_, index) => el('li', null, i18n.t(`${name}_${index + 1}`))),
    );
  return el(
    'section',
    { class: 'card secrecy' },
    el('h2', null, i18n.t('log_title')),
    el(
      'div',
      { class: 'secrecy-parts' },
      el('div', null, el('h3', null, i18n.t('log_holds')), list('log_holds', 5)),
      el('div', null, el('h3', null, i18n.t('log_secret')), list('log_secret', 3)),
    ),
  );
}

/** Nothing to show: still connecting, or the connection ended for good. @param {HTMLElement} root @param {I18n} i18n @param {Link} link */
export function drawAlone(root, i18n, link) {
  const ended = link.phase === 'ended';
  setAttr(document.body, 'data-view', ended ? 'ended' : 'connecting');
  nameTab(i18n.t('records'));
  const known =
    ended && ['wrong-key', 'unknown-workshop'].includes(link.reason ?? '')
      ? `ended_${(link.reason ?? '').replace('-', '_')}`
      : ended
        ? 'ended'
        : link.lost_ms > LOST_MS
          ? 'reconnecting'
          : 'connecting';
  root.replaceChildren(
    el(
      'main',
      { class: 'alone', 'data-reason': link.reason ?? null },
      markElement(),
      ended ? el('h1', null, i18n.t(known)) : el('p', { class: 'soft', role: 'status' }, i18n.t(known)),
      ended
        ? el('p', { class: 'soft', dir: 'auto' }, known === 'ended' ? (link.text ?? '') : i18n.t(`${known}_text`))
        : null,
      ended
        ? el(
            'div',
            { class: 'row' },
            el(
              'button',
              { type: 'button', class: 'button button-act', 'data-act': 'again', onclick: () => location.reload() },
              i18n.t('try_again'),
            ),
            languageSelect(i18n),
          )
        : null,
    ),
  );
}
