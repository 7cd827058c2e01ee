// Lays out paper ballots so that they fit both A4 and Letter.

import { render } from 'preact';
import { hasBegun } from '../../shared/current_round.js';
import { inDigits } from '../../shared/numbers.js';
import { loadPrintFonts } from '../../shared/print.js';
import { textDirection } from '../../shared/text_direction.js';
import { printPages } from '../components/printout.jsx';
import { stockMessage } from '../editor/stock_texts.js';
import { limitsOf } from './marks.js';
import { groupsOn } from './rounds.js';

/** @typedef {{lang: string, rows: number, spares: number, boxes: number, with_groups: boolean}} PrintSettings `boxes` and `with_groups` are for spare sets */
/** @typedef {{id: string, title: string, note: string, rule: string, options: string[], boxes: number, groups: import('./marks.js').Groups}} Sheet */

export const SPARE_SETS_MAX = 5;
const LETTERS = { ltr: 'ABCDE', rtl: '\u0623\u0628\u062c\u062f\u0647' };

/** @param {Desk} desk @param {string} lang */
function wordingIn({ i18n }, lang) {
  const dir = i18n.pick({ [lang]: lang }, lang).dir === 'rtl' ? 'rtl' : 'ltr';
  return {
    lang,
    dir: /** @type {'rtl' | 'ltr'} */ (dir),
    text: (/** @type {T | undefined} */ text) => i18n.pick(text, lang).text,
    number: (/** @type {number} */ value) => (dir === 'rtl' ? inDigits(String(value), i18n.digits) : String(value)),
    /** @param {string} key @param {string} [value] for its placeholder */
    say: (key, value = '') => (stockMessage(lang, key) ?? stockMessage('en', key) ?? '').replace(/\{\w+\}/, value),
  };
}
/** @typedef {ReturnType<typeof wordingIn>} Wording */

/** @param {State} state @param {Item} item @param {Wording} wording @returns {Sheet} */
function sheetOf(state, item, { text, number, say }) {
  const { most, least, cap } = limitsOf(item),
    form = item.form?.ballot,
    // Opening the vote removes these, which would change the numbers.
    dropped = item.status === 'waiting' ? (item.hidden_options ?? []) : [];
  const rule = [
    say(`printed_${form}`),
    form !== 'choice' && most < Infinity && say('printed_most', number(most)),
    least > 1 && say('printed_least', number(least)),
  ];
  return {
    id: item.id,
    title: text(item.title),
    note: text(item.note),
    rule: rule.filter(Boolean).join(' '),
    options: awaitsOptions(item)
      ? []
      : (item.options ?? []).filter(({ id }) => !dropped.includes(id)).map((option) => text(option.text)),
    boxes: cap,
    groups: groupsOn(state, item),
  };
}

/** A vote may have some options already, and get the room's later. @param {Item} item */
export const awaitsOptions = (item) =>
  !item.options?.length || (item.carries !== undefined && !hasBegun(item) && !item.options.some(({ from }) => from));

/** @param {{sheet: Sheet, heading: string, rows: number, wording: Wording}} props */
function Ballot({ sheet: { id, title, note, rule, options, boxes, groups }, heading, rows, wording }) {
  const { lang, dir, text, number, say } = wording,
    lines = options.length > 0 ? options : Array(rows).fill('');
  return (
    <section class="printed-ballot" lang={lang} dir={dir} data-ballot={id}>
      <header>
        <p dir={textDirection(heading)}>{heading}</p>
        <h2 dir={textDirection(title)}>{title}</h2>
        {note && <p dir={textDirection(note)}>{note}</p>}
        {options.length === 0 && <p>{say('printed_screen')}</p>}
        <b>{rule}</b>
      </header>
      <ol>
        {lines.map((line, at) => (
          <li key={at}>
            <b>{number(at + 1)}</b>
            <span class="printed-boxes">
              {Array.from({ length: boxes }, (_, box) => (
                <i key={box} />
              ))}
            </span>
            <span>
              <bdi>{line}</bdi>
            </span>
          </li>
        ))}
      </ol>
      {groups.length > 0 && (
        <p class="printed-groups">
          <b>{say('printed_group')}</b>
          {groups.map((group, at) => (
            <span key={group.id}>
              <i /> <b>{number(at + 1)}</b> <bdi>{text(group.name)}</bdi>
            </span>
          ))}
        </p>
      )}
      <footer>{say('printed_foot')}</footer>
    </section>
  );
}

/** @param {Children} ballot @param {'half' | 'page'} space */
function fitsIn(ballot, space) {
  const className = `ballot-probe ballot-probe-${space}`,
    probe = document.body.appendChild(Object.assign(document.createElement('div'), { className }));
  render(ballot, probe);
  const fits = probe.scrollHeight <= probe.clientHeight;
  render(null, probe);
  probe.remove();
  return fits;
}

/** @param {Desk} desk @param {Item[]} votes @param {PrintSettings} settings */
export async function printBallots(desk, votes, { lang, rows, spares, boxes, with_groups }) {
  const wording = wordingIn(desk, lang),
    { title, sample, groups = [] } = desk.state.workshop ?? {},
    heading = (sample ? `${wording.say('sample')}: ` : '') + wording.text(title);
  const spare_sheets = [...LETTERS[wording.dir]].slice(0, spares).map((letter, at) => ({
    id: `spare-${at + 1}`,
    title: wording.say('printed_spare', letter),
    note: '',
    rule: wording.say('printed_spare_rule'),
    options: [],
    boxes,
    groups: with_groups ? groups : [],
  }));
  await loadPrintFonts(document);
  const pages = [...votes.map((item) => sheetOf(desk.state, item, wording)), ...spare_sheets].map((sheet) => {
    const ballot = () => <Ballot sheet={sheet} heading={heading} rows={rows} wording={wording} />,
      is_half = fitsIn(ballot(), 'half'),
      page = is_half || fitsIn(ballot(), 'page') ? 'ballot-page' : 'ballot-page ballot-dense';
    return (
      <div key={sheet.id} class={is_half ? 'ballot-pair' : page} dir="ltr">
        {ballot()}
        {is_half && ballot()}
      </div>
    );
  });
  await printPages(desk, pages);
}
