// Working groups: each phone says at which table it is, and then shows the table's number and its sheet. The note-taker presses one
// button to write. The sheet and its form are loaded once a table is chosen.

import { el, keyed, setAttr, setClass, setShown, setText, setVar, setWords } from '../../../shared/dom.js';
import { plainWords } from '../../../shared/text_direction.js';
import { createLater } from '../../later.js';
import { createMeta } from '../../meta.js';
import { badgeElement } from '../../paper.js';
import { timeLeft } from '../../parts.js';
import { edited } from './answers.js';
import { createKeeper, lookAtAll } from './keeping.js';
import { tableName } from './tables.js';
import { verbs } from './verbs.js';

export { words } from '#words/phone/sheets';

/** @typedef {import('../../phone.js').Context} Context */
/** @typedef {import('../../../shared/wire.js').Item} Item */

const REST_MS = 400; // as long as after any turn

let openSession = /** @type {import('../../late.js').Page['session'] | null} */ (null);

/** A table's sheets without what the facilitator corrected, hid or annulled. @param {Item} item @param {import('../../../shared/wire.js').Ballot} ballot */
function shownSheets({ id, round, rounds }, { table = '', after, sheets: all = [] }) {
  if (after === undefined) return all; // text that was never sent
  const record = rounds?.[round - 1];
  return record?.void || record?.void_options?.[table] ? [] : edited(all, openSession?.()?.state.mine[id]?.edits);
}

/** The table's view has a paper of its own; what is here is for the slip and for a text that came too late. @type {Partial<import('../../kinds.js').Kind>} */
const sheets = {
  fitting: (_, ballot) => ballot ?? {},
  finished: ({ table, sheets: all }) => ({ table, sheets: all }),
  lines: (i18n, item, ballot) =>
    shownSheets(item, ballot).flatMap((sheet, i) => {
      const text = Object.entries(sheet)
        .filter(([name]) => name !== 'by' && name !== 'cost')
        .map(([, answer]) => answer)
        .join(' · ');
      return text ? [{ id: `${ballot.table}-${i + 1}`, number: i + 1, text: plainWords(text) }] : [];
    }),
  verbs,
};

export const kindOf = () => sheets;

/** @param {Context} context */
export function createTableView(context) {
  const { i18n, session, late, refresh } = context,
    { storage } = session;
  let item = /** @type {Item|null} */ (null),
    writing = /** @type {import('../../phone.js').Mounted|null} */ (null),
    reading = /** @type {import('../../phone.js').Mounted|null} */ (null);
  const meta = createMeta(i18n),
    ask = el('h1', { tabindex: -1 }),
    list = el('div', { class: 'groups' }),
    note = el('p', { class: 'soft note' }),
    choice = el('div', { class: 'stack' }, ask, note, list);
  const label = el('p', { class: 'soft' }),
    number = el('bdi', { class: 'seat-number num', 'data-table': '' }),
    theme = el('p', { class: 'seat-theme' }),
    seat = el('h1', { class: 'seat', tabindex: -1 }, label, number, theme);
  const button = (/** @type {string} */ action, /** @type {string} */ look, /** @type {() => void} */ act) =>
    el('button', { class: `button ${look}`, type: 'button', 'data-action': action, onclick: act });
  const write = button('write', 'button-act', () => turn('writes', true)),
    move = button('move', 'button-quiet', () => turn('table', null)),
    foot = el('div', { class: 'dock' }, el('div', { class: 'dock-inner' }, write)),
    overview = el('div', { class: 'later' }),
    place = el('div', { class: 'later' });
  const root = el(
    'section',
    { class: 'view view-vote', 'data-view': 'vote' },
    meta.root,
    choice,
    seat,
    overview,
    move,
    foot,
    place,
  );

  /** @param {'table'|'writes'} what @param {unknown} now */
  function turn(what, now) {
    if (now) storage.set(what, now);
    else storage.remove(what);
    writing = null;
    reading = null;
    for (const part of [place, overview]) part.replaceChildren();
    session.greet(); // what the table has written is told to whoever is there
    refresh();
    scrollTo(0, 0);
    setClass(root, 'resting', true);
    setTimeout(() => setClass(root, 'resting', false), REST_MS);
    const titles = [...root.querySelectorAll('h1')],
      field = root.querySelector('textarea');
    (field ?? titles.find((title) => title.offsetParent))?.focus({ preventScroll: true });
  }

  return {
    root,
    /** @param {import('../../../shared/store.js').State} _ @param {import('../../view.js').View} view @param {{now: number, local: number}} clock */
    update(_, view, clock) {
      item = view.item;
      if (!item) return;
      const table = item.options?.find(({ id }) => id === storage.get('table')),
        writes = !!table && !!storage.get('writes');
      if (table) late.want(['writing']);
      setAttr(root, 'data-state', 'draft');
      setShown(choice, !table);
      for (const part of [seat, overview, move, foot]) setShown(part, !!table && !writes);
      const is_time_up = (timeLeft(item, clock.now) ?? 1) <= 0,
        status = writes ? `${tableName(i18n, table.id)} · ${i18n.pick(table.text).text}` : i18n.t('tables_open');
      meta.update(item, item.round, is_time_up ? i18n.t('time_up') : status, true);
      setText(ask, i18n.t('table_ask'));
      setWords(note, i18n.pick(item.note));
      setShown(note, !!item.note);
      keyed(
        list,
        item.options ?? [],
        ({ id }) => id,
        ({ id }) =>
          el(
            'button',
            { class: 'button group', type: 'button', 'data-option': id, onclick: () => turn('table', id) },
            badgeElement(),
            el('bdi'),
          ),
        (node, { id, text }) => {
          setText(node.children[0], tableName(i18n, id));
          setWords(node.children[1], i18n.pick(text));
        },
      );
      setText(label, i18n.t('table_mine'));
      setText(number, table ? tableName(i18n, table.id) : '');
      setVar(number, '--letters', table?.id.length ?? 1);
      setWords(theme, i18n.pick(table?.text));
      setText(write, i18n.t('table_write'));
      setText(move, i18n.t('table_move'));
      setShown(place, writes);
      if (writes && !writing) {
        writing = createLater(context, 'writing', (part) =>
          part.createWriting(context, createKeeper(session, /** @type {Item} */ (item), table.id), () =>
            turn('writes', null),
          ),
        );
        place.replaceChildren(writing.root);
      }
      if (table && !writes && !reading) {
        reading = createLater(context, 'writing', (part) =>
          part.createOverview(context, createKeeper(session, /** @type {Item} */ (item), table.id)),
        );
        overview.replaceChildren(reading.root);
      }
      (writes ? writing : reading)?.update(item, clock);
    },
  };
}

/** Whoever wrote goes on handing in, whatever the phone shows. @param {import('../../late.js').Page} page */
export function arrive({ session }) {
  openSession = session;
  const all = (/** @type {boolean} */ at_once) => {
    const open = session();
    if (open?.state.welcomed) lookAtAll(open, at_once);
  };
  setInterval(() => all(false), 500);
  // A phone that is put away sleeps.
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') all(true);
  });
}
