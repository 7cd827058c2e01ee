// The page of the records: what may be taken home, whether it adds up, then every vote with its rounds.

import { iconButton, languageSelect } from '../shared/controls.js';
import { formatDate } from '../shared/dates.js';
import { el, keyed, setAttr, setShown, setText, setWords } from '../shared/dom.js';
import { icon, setIcon } from '../shared/icons.js';
import { languageName } from '../shared/language_choice.js';
import { markElement } from '../shared/mark.js';
import { inDigits } from '../shared/numbers.js';
import { isSealed } from '../shared/secrecy.js';
import { itemsInOrder } from '../shared/store.js';
import { nameTab } from '../shared/tab.js';
import { fileKeyOf, hasCheckCodes, hasStrategy } from '../shared/purpose.js';
import { showSampleLabel } from '../shared/sample_label.js';
import { createBallotFiles } from './ballot_files.js';
import { createChartFigure } from './chart_figure.js';
import { documentLanguages } from './downloads.js';
import { fileButton, nameFileButton } from './file_button.js';
import { createRoundCard } from './round_card.js';
import { createVerdict } from './verdict.js';
import { wordingNote } from './wording_note.js';

/** @typedef {import('../shared/i18n.js').I18n} I18n */
/** @typedef {import('../shared/store.js').State} State */
/** @typedef {import('../shared/wire.js').Item} Item */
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
  /** @type {State | null} */
  let last = null;
  const word_file = file('plan'),
    minutes_file = file('minutes');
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
  const open_note = el('p', { class: 'small note-open' }, i18n.t('open_note')),
    failed = el('p', { class: 'wrong', role: 'alert' });
  const verdict = createVerdict(i18n, checker);
  const votes = el('div', { class: 'votes' }),
    none = el('p', { class: 'soft' }, i18n.t('no_votes'));
  /** @type {WeakMap<Element, ReturnType<typeof createRoundCard>>} */
  const cards = new WeakMap();

  const as_adopted = el('input', { type: 'checkbox', 'data-act': 'as-adopted' }),
    adopted_choice = el('label', { class: 'take-option' }, as_adopted, i18n.t('file_as_adopted')),
    with_annex = el('input', { type: 'checkbox', 'data-act': 'with-annex' }),
    annex_label = el('span'),
    about_log = secrecy(i18n);
  const language = el('select', { class: 'language', 'data-field': 'document-language', onchange: showWording }),
    wording = el('p', { class: 'small soft' }),
    language_choice = el('label', { class: 'take-option' }, i18n.t('file_language'), language);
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
        el('button', { type: 'button', class: 'button', 'data-act': 'print', onclick: () => print() }, i18n.t('print')),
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
        language_choice,
        wording,
        el('div', { class: 'take-files take-first' }, word_file, minutes_file, file('slides'), file('pdf')),
        el('label', { class: 'take-option' }, with_annex, annex_label),
        adopted_choice,
        open_note,
        failed,
        el('h3', null, i18n.t('for_auditors')),
        el(
          'div',
          { class: 'take-files' },
          file('archive'),
          file('xlsx'),
          file('report'),
          file('csv'),
          file('jsonl'),
          file('agenda'),
          checkFile(),
        ),
      ),
      el(
        'section',
        { class: 'rounds', 'aria-label': i18n.t('results_all') },
        el('h2', null, i18n.t('results_all')),
        none,
        votes,
      ),
      verdict.root,
      about_log,
    ),
  );

  /** @param {import('./downloads.js').Format} format */
  function file(format) {
    return fileButton(i18n, format, async (report) => {
      setText(failed, '');
      if (last)
        setText(
          failed,
          await downloads.save(format, last, report, {
            as_adopted: as_adopted.checked,
            has_annex: with_annex.checked,
            lang: language.value,
          }),
        );
    });
  }

  /** The page that recounts a log, as a file: for a stick, or to be opened here. */
  function checkFile() {
    return el(
      'a',
      { class: 'button take-file', href: '/check', download: 'sawt-check.html', 'data-act': 'download-check' },
      icon('check'),
      el(
        'span',
        null,
        el('b', null, i18n.t('file_check')),
        el('span', { class: 'small soft' }, i18n.t('file_check_is')),
      ),
    );
  }

  function showWording() {
    const note = wordingNote(i18n, last?.workshop?.languages ?? [], language.value);
    setText(wording, note);
    setShown(wording, note !== '');
  }

  function anyOpen() {
    return last !== null && itemsInOrder(last).some((item) => item.status === 'open');
  }

  return {
    root,
    /** @param {State} state @param {Link} link */
    update(state, link) {
      last = state;
      nameFileButton(i18n, word_file, fileKeyOf('plan', state));
      setShown(minutes_file, hasStrategy(state));
      with_annex.defaultChecked = hasCheckCodes(state); // until the reader has chosen
      setShown(about_log, hasCheckCodes(state) || checker.check.status !== 'none');
      setText(annex_label, i18n.t(hasCheckCodes(state) ? 'file_with_annex' : 'file_with_proof'));
      const { workshop, room } = state,
        languages = documentLanguages(state, i18n);
      setShown(language_choice, languages.length > 1);
      keyed(
        language,
        languages,
        (lang) => lang,
        (value) => el('option', { value }),
        (option, lang) => setText(option, languageName(lang)),
      );
      showWording();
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
      setText(open_note, i18n.t(itemsInOrder(state).some(isSealed) ? 'open_note_secret' : 'open_note'));
      const projects = Object.values(state.projects).flatMap((round) => Object.values(round));
      setShown(
        adopted_choice,
        projects.some(({ timeline }) => timeline?.length),
      );
      setShown(open_note, anyOpen());
      verdict.update(state);
      const items = itemsInOrder(state).filter((item) => item.kind === 'vote');
      setShown(none, items.length === 0);
      keyed(
        votes,
        items.flatMap((item) => roundsOf(item).map((round) => ({ item, round }))),
        ({ item, round }) => `${item.id}/${round}`,
        () => {
          const card = createRoundCard(i18n, createBallotFiles(i18n, downloads), createChartFigure(i18n));
          cards.set(card.root, card);
          return card.root;
        },
        (node, { item, round }) => cards.get(node)?.update(state, item, round, checker.check),
      );
    },
  };
}

/** @param {Item} item @returns {number[]} */
function roundsOf(item) {
  return (item.rounds ?? []).map((round) => round.round);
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
      el('div', null, el('h3', null, i18n.t('log_secret')), list('log_secret', 4)),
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
