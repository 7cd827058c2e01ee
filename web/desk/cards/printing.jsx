// Lays out voting cards and the attendance sheet for A4 paper, and opens the browser's print dialog.

import { words } from '#words/core+cards';
import { formatDate } from '../../shared/dates.js';
import { canBeTyped } from '../../shared/qr.js';
import { QrCode } from '../../stage/components/qr_code.jsx';
import { useDesk } from '../components/context.js';
import { printPages } from '../components/printout.jsx';
import { UserText } from '../components/text.jsx';
import { attendeesOf, groupName, inFours, isPresent } from './attendees.js';
import { Table, TextCells } from './table.jsx';

/** @typedef {import('./attendees.js').Attendee} Attendee */
/** @typedef {Parameters<typeof attendeesOf>[0]} List */

const CARDS_PER_PAGE = 8;
const INSTRUCTIONS_MAX = 4;
const HEADINGS = ['card', 'name', 'org', 'group', 'present', 'proxy', 'signature'].map((key) => `cards_field_${key}`);

/** @param {Desk} desk @param {List} list cards with QR codes, and the rows whose names are printed @param {string} url */
export function printCards(desk, list, url) {
  const cards = attendeesOf(list).map((attendee) => <PrintedCard key={attendee.card} attendee={attendee} url={url} />);
  const pages = Array.from({ length: Math.ceil(cards.length / CARDS_PER_PAGE) }, (_, page) => (
    <div key={page} class="printed-cards">
      {cards.slice(page * CARDS_PER_PAGE, (page + 1) * CARDS_PER_PAGE)}
    </div>
  ));
  return printPages(desk, pages);
}

/** @param {Desk} desk @param {List} list */
export const printAttendance = (desk, list) => printPages(desk, <AttendanceSheet attendees={attendeesOf(list)} />);

/** @param {{attendee: Attendee, url: string}} props */
function PrintedCard({ attendee: { card, code, group, qr, row }, url }) {
  const desk = useDesk(),
    { title, languages = [], sample } = desk.state.workshop ?? {};
  const main = languages[0] ?? desk.i18n.lang,
    is_typable = canBeTyped({ url });
  // This bundle has its own copy of the languages' facts, without the workshop's.
  const dirOf = (/** @type {string} */ lang) => /** @type {'auto'} */ (desk.i18n.pick({ [lang]: lang }, lang).dir);
  /** @param {string} lang @param {string} key @returns {string | undefined} */
  const messageIn = (lang, key) => words[lang]?.[key] ?? desk.stockMessage(lang, key);
  const how = is_typable ? 'cards_printed_how' : 'cards_printed_scan',
    translated = languages.filter((lang) => messageIn(lang, how)).slice(0, INSTRUCTIONS_MAX),
    instructed = translated.length > 0 ? translated : ['en'];
  /** @param {(lang: string) => string} textIn in the first two languages */
  const inTwo = (textIn) => [...new Set(languages.slice(0, 2).map(textIn))].map((text) => <bdi key={text}>{text}</bdi>);
  return (
    <section class="printed-card" lang={main} dir={dirOf(main)} data-card={card}>
      <header>
        <b class="printed-title">
          {inTwo(
            (lang) =>
              (sample && lang === main
                ? `${messageIn(main, 'sample') ?? messageIn(instructed[0], 'sample') ?? words.en.sample}: `
                : '') + desk.i18n.pick(title, lang).text,
          )}
        </b>
        <b class="printed-number">{card}</b>
      </header>
      {qr && <QrCode qr={qr} label={String(card)} />}
      <div class="printed-text" data-dense={instructed.length > 2 || undefined}>
        {row && (
          <b class="printed-name">
            <bdi>{row.name}</bdi>
          </b>
        )}
        {group && <p class="printed-group">{inTwo((lang) => groupName(desk, group, lang))}</p>}
        {instructed.map((lang) => (
          <p key={lang} lang={lang} dir={dirOf(lang)}>
            {messageIn(lang, how)}
          </p>
        ))}
      </div>
      <footer dir="ltr">
        <b class="printed-code">{inFours(code)}</b>
        {is_typable && <span>{url.replace(/^http:\/\//, '')}</span>}
      </footer>
    </section>
  );
}

/** It has no card's digits, so it can be passed around. @param {{attendees: Attendee[]}} props */
function AttendanceSheet({ attendees }) {
  const desk = useDesk(),
    { t } = desk,
    { workshop } = desk.state;
  const counted = attendees.filter((one) => one.state !== 'revoked' || isPresent(one));
  const revoked = counted.filter(({ state }) => state === 'revoked');
  const date = formatDate(desk.i18n, desk.clock(), { dateStyle: 'long' });
  return (
    <div class="printed-attendance">
      <h1>{t('cards_attendance')}</h1>
      <h2>
        {workshop?.sample && `${t('sample')}: `}
        <UserText text={workshop?.title} />
      </h2>
      <p>{t('cards_attendance_totals', { date, present: counted.filter(isPresent).length, all: counted.length })}</p>
      {revoked.length > 0 && <p>{t('cards_attendance_revoked', { count: revoked.length })}</p>}
      <Table headings={HEADINGS}>
        {attendees.map((attendee) => {
          const { card, state, group, row } = attendee;
          const mark = [isPresent(attendee) && t('cards_yes'), state === 'revoked' && t('cards_state_revoked')]
            .filter(Boolean)
            .join(' · ');
          return (
            <tr key={card}>
              <TextCells texts={[String(card), row?.name, row?.org, groupName(desk, group), mark, row?.proxy, '']} />
            </tr>
          );
        })}
      </Table>
    </div>
  );
}
