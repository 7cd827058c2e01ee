// Lays out voting cards and the attendance sheet for A4 paper, and opens the browser's print dialog.

import { words } from '#words/core+cards';
import { el } from '../../shared/dom.js';
import { direction } from '../../shared/i18n.js';
import { canBeTyped, qrElement } from '../../shared/qr.js';
import { isPresent } from './card_list.js';
import { tableOf } from './widgets.jsx';

/** @typedef {import('./card_list.js').Card} Card */
/** @typedef {import('./card_list.js').Row} Row */
/** @typedef {import('../state/context.js').Desk} Desk */

const CARDS_PER_PAGE = 8;

/** @param {string} code */
export const inFours = (code) => code.replace(/(\d{4})(?=\d)/g, '$1 ');

/** @param {Desk} desk @param {string | undefined} id @param {string} [lang] */
export const groupName = ({ i18n, state }, id, lang) =>
  i18n.pick(state.workshop?.groups.find((group) => group.id === id)?.name, lang).text;

/** The sheet stays in the page, unseen, until the dialog closes: some browsers print after `print` has returned. @param {HTMLElement[]} pages */
async function printPages(pages) {
  removePrintout();
  document.body.append(el('div', { class: 'printout' }, ...pages));
  await Promise.all(['\u0628', 'a'].map((letter) => document.fonts.load('700 1em cairo', letter)));
  print();
}

export function removePrintout() {
  document.querySelector('.printout')?.remove();
}

/** @param {Desk} desk @param {Card} card @param {Row | undefined} row @param {string} url */
function printedCard(desk, card, row, url) {
  const { title, languages = [], sample } = desk.state.workshop ?? {},
    main = languages[0] ?? desk.i18n.lang;
  /** @param {(lang: string) => string} textIn in the first two languages */
  const inTwo = (textIn) => [...new Set(languages.slice(0, 2).map(textIn))].map((text) => el('bdi', null, text));
  /** @param {string} key */
  const message = (key) => (/** @type {string} */ lang) => String(words[lang][key]);
  const instruction = message(canBeTyped({ url }) ? 'cards_printed_how' : 'cards_printed_scan');
  return el(
    'section',
    { class: 'printed-card', lang: main, dir: direction(main), 'data-card': card.card },
    el(
      'header',
      null,
      el(
        'b',
        { class: 'printed-title' },
        ...inTwo(
          (lang) => (sample && lang === main ? `${words[main].sample}: ` : '') + desk.i18n.pick(title, lang).text,
        ),
      ),
      el('b', { class: 'printed-number' }, String(card.card)),
    ),
    card.qr && qrElement(card.qr, String(card.card)),
    el(
      'div',
      { class: 'printed-text', 'data-dense': languages.length > 2 },
      row && el('b', { class: 'printed-name' }, el('bdi', null, row.name)),
      card.group && el('p', { class: 'printed-group' }, ...inTwo((lang) => groupName(desk, card.group, lang))),
      ...languages.map((lang) => el('p', { lang, dir: direction(lang) }, instruction(lang))),
    ),
    el(
      'footer',
      { dir: 'ltr' },
      el('b', { class: 'printed-code' }, inFours(card.code)),
      canBeTyped({ url }) && el('span', null, url.replace(/^http:\/\//, '')),
    ),
  );
}

/** @param {Desk} desk @param {Card[]} cards with QR codes @param {Row[]} rows whose names are printed @param {string} url */
export function printCards(desk, cards, rows, url) {
  const names = new Map(rows.map((row) => [row.card, row])),
    pages = [];
  for (let at = 0; at < cards.length; at += CARDS_PER_PAGE) {
    const page = cards.slice(at, at + CARDS_PER_PAGE).map((card) => printedCard(desk, card, names.get(card.card), url));
    pages.push(el('div', { class: 'printed-cards' }, ...page));
  }
  return printPages(pages);
}

/** It has no card's digits, so it can be passed around. @param {Desk} desk @param {Card[]} cards @param {Row[]} rows */
export function printAttendance(desk, cards, rows) {
  const { i18n, state } = desk,
    names = new Map(rows.map((row) => [row.card, row])),
    valid = cards.filter((card) => card.state !== 'revoked');
  const lines = cards.map((card) => {
    const row = names.get(card.card),
      mark = card.state === 'revoked' ? i18n.t('cards_state_revoked') : isPresent(card, row) ? i18n.t('cards_yes') : '',
      cells = [String(card.card), row?.name, row?.org, groupName(desk, card.group), mark, row?.proxy, ''];
    return el('tr', null, ...cells.map((text) => el('td', null, el('bdi', null, text))));
  });
  const headings = ['card', 'name', 'org', 'group', 'present', 'proxy', 'signature'].map((key) =>
      i18n.t(`cards_field_${key}`),
    ),
    date = new Intl.DateTimeFormat(`${i18n.lang === 'ar' ? 'ar-PS' : i18n.lang}-u-nu-${i18n.digits}`, {
      dateStyle: 'long',
    }).format(desk.clock()),
    present = valid.filter((card) => isPresent(card, names.get(card.card))).length;
  return printPages([
    el(
      'div',
      { class: 'printed-attendance' },
      el('h1', null, i18n.t('cards_attendance')),
      el(
        'h2',
        null,
        state.workshop?.sample && `${i18n.t('sample')}: `,
        el('bdi', null, i18n.pick(state.workshop?.title).text),
      ),
      el('p', null, i18n.t('cards_attendance_totals', { date, present, all: valid.length })),
      tableOf(headings, el('tbody', null, ...lines)),
    ),
  ]);
}
