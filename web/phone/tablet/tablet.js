// A tablet that goes round: one person after the other votes on it, and each finds it as if nobody had been there. So it asks for the
// group, shows the vote, says thank you and, with the button for the next person, forgets all of this one. What could not be counted
// yet is not forgotten, and the tablet is not passed on before. Whoever types in paper slips has keys for all of it.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { itemsInOrder } from '../../shared/store.js';
import { keyOf } from '../drafts.js';
import { openVotes } from '../view.js';
import { beginSlip, hold, isTyping, layPaper, press, queue } from './keys.js';
import { ballotsRecorded, countBallots, lastSlip, rememberSlip, restoreSlip } from './slips.js';

export { words } from '#words/phone/tablet';

/** @typedef {import('../phone.js').Context} Context */
/** @typedef {import('../session.js').Session} Session */
/** @typedef {import('../view.js').View} View */

const DONE = 'done'; // this person has voted, however many votes open before the tablet is passed on
const CORRECTION = 'correction'; // the last slip is typed again: `asked` until its voter has reconnected, then `begun`

/** Where each vote stands for the person who has the tablet; what tables write is not for one person. @param {Session} session */
const standings = ({ state, voting }) =>
  itemsInOrder(state)
    .filter(({ kind, form }) => kind === 'vote' && form?.ballot !== 'sheets')
    .map((item) => ({ item, ...voting.standing(item, item.round, state.mine[item.id]) }));

/** What the tablet shows in place of what a phone would: `pass` it on, `rest` until a vote opens, or the next open vote. @param {any} view @param {Session} session @returns {View | {name: 'pass'|'rest', item: null, round: 0}} */
export function turnOf(view, session) {
  if (!session.state.welcomed) return view;
  if (session.storage.get(CORRECTION) === 'asked') return { name: 'waiting', item: null, round: 0 };
  if (session.storage.get(DONE)) return { name: 'pass', item: null, round: 0 };
  // What is on its way, or came too late, stays with whoever cast it; what they wrote can still be read.
  const all = standings(session),
    next =
      all.find(({ item, name, pending }) => pending || (item.status === 'closed' && name === 'refused')) ??
      all.find(({ item, name }) => item.status === 'open' && name !== 'counted');
  if (next?.item.status === 'open' && view.name === 'group') return view;
  if (next) return { name: next.item.status === 'open' ? 'vote' : 'closed', item: next.item, round: next.item.round };
  return { name: all.some(({ name }) => name === 'counted') ? 'pass' : 'rest', item: null, round: 0 };
}

/** Everything of this person goes, and the next one comes in by a connection of their own. @param {Context} context */
export function forget({ session, again }) {
  rememberSlip(session, isTyping());
  session.storage.clear();
  beginSlip();
  again();
}

/** @param {Context} context */
function correct({ session, again }) {
  const slip = lastSlip(session, isTyping());
  if (!slip) return;
  rememberSlip(session, isTyping());
  session.storage.clear();
  restoreSlip(session, slip);
  session.storage.set(CORRECTION, 'asked');
  beginSlip();
  again();
}

/** A card begins a turn: nothing of the one before stays, and keys wait for the server. @param {Session['storage']} storage */
export function beginTurn(storage) {
  storage.clear();
  queue.wait();
}

/** The slip is typed again from its group on, and its earlier choices are never shown. @param {Context} context */
function beginCorrection({ session, changeGroup }) {
  if (session.storage.get(CORRECTION) !== 'asked') return;
  session.storage.set(CORRECTION, 'begun');
  for (const item of openVotes(session.state)) session.voting.change(item, undefined);
  changeGroup();
}

/** Whether keys can act on what is shown. @param {Session} session @param {string} name of the view @param {string} shown the item @returns {import('./key_queue.js').Status['page']} */
function pageStatus(session, name, shown) {
  if (session.connection.phase === 'ended' || name === 'rest') return 'failed';
  if (name === 'card') return session.card_problem ? 'failed' : 'ready';
  if (name === 'survey') return session.outbox.empty ? 'ready' : 'waiting';
  if (['group', 'pass', 'slide', 'swot'].includes(name)) return 'ready';
  const standing = standings(session).find(({ item }) => item.id === shown);
  if (standing?.name === 'refused') return 'failed';
  return name === 'vote' && standing?.name === 'draft' ? 'ready' : 'waiting';
}

/** @param {Session} session @param {string} name of the view @param {string} shown the item */
function updateKeys(session, name, shown) {
  if (!session.heard) return queue.wait();
  queue.update({
    page: pageStatus(session, name, shown),
    votes: openVotes(session.state)
      .map((item) => keyOf(item, item.round))
      .join(),
    typing: isTyping() && name !== 'pass',
  });
  // By then the view is in place.
  queueMicrotask(() => (document.querySelector('[data-paper="coming"]') ? queue.wait() : queue.drain()));
}

/** "Thank you, pass it on", or that the tablet waits for a vote. @param {Context} context */
export function createTurn(context) {
  const { i18n, session } = context,
    passes = turnOf({ name: 'waiting' }, session).name === 'pass';
  if (passes) session.storage.set(DONE, true);
  else if (session.storage.get('group') || session.storage.get('card')) queueMicrotask(() => forget(context)); // who began has gone, and the vote is over
  const title = el('h1', { tabindex: -1 }),
    text = el('p'),
    next = el('button', {
      class: 'button button-act next-person',
      type: 'button',
      'data-action': 'next-person',
      onclick: () => forget(context),
    });
  const root = el('section', { class: 'view view-calm', 'data-view': passes ? 'pass' : 'rest' }, title, text, next);
  return {
    root,
    update() {
      setText(title, i18n.t(passes ? 'tablet_thanks' : 'tablet_rest'));
      setText(text, i18n.t(passes ? 'tablet_pass' : 'tablet_rest_text'));
      setShown(next, passes);
      setText(next, i18n.t('tablet_next'));
    },
  };
}

/** Over the question: whose turn it is, and the way out for whoever finds the tablet half used. @param {HTMLElement} place @param {Context} context @param {Session['state']} state @param {{name: string, shown?: string}} view */
export function showBetween(place, context, state, { name, shown = '' }) {
  const { i18n, session } = context,
    barred = session.connection.phase === 'ended',
    waits = !session.outbox.empty,
    late = name === 'closed',
    ids = (state.items[shown]?.options ?? []).map(({ id }) => id);
  layPaper(ids);
  countBallots(session);
  if (session.heard && session.storage.get(CORRECTION) === 'asked') queueMicrotask(() => beginCorrection(context));
  updateKeys(session, name, shown);
  const button = (/** @type {string} */ action) =>
    el('button', { class: 'button button-quiet', type: 'button', 'data-action': action });
  if (!place.firstElementChild)
    place.append(
      el('strong'),
      el('span', { class: 'small soft turn-keys' }),
      button('begin-anew'),
      el('span', { class: 'turn-slips' }, el('span', { class: 'num', 'data-slips': '' }), button('correct')),
      el('p', { class: 'turn-halt', role: 'alert' }, el('b'), button('resume')),
    );
  place.className = 'turn';
  const [turn, keys, anew, slips, halt] = /** @type {HTMLElement[]} */ ([...place.children]),
    has_turn = barred || ['card', 'group', 'slide', 'vote', 'closed'].includes(name),
    corrects = name !== 'pass' && !!session.storage.get(CORRECTION),
    recorded = ballotsRecorded(session, state.items[shown]);
  setShown(place, has_turn || recorded > 0 || queue.halted);
  setShown(turn, has_turn);
  const says = corrects ? 'tablet_correcting' : 'tablet_turn';
  setText(turn, i18n.t(barred ? 'tablet_barred' : waits ? 'tablet_hold' : late ? 'tablet_late' : says));
  showSlips(slips, context, recorded, !waits && !barred && !corrects);
  showHalt(halt, context);
  setText(keys, i18n.t(ids.length < 10 ? 'tablet_keys' : 'tablet_long_keys'));
  setShown(keys, has_turn && !waits && !barred && !late && name !== 'card');
  setAttr(anew, 'data-action', late ? 'next-person' : 'begin-anew');
  setText(anew, i18n.t(late ? 'tablet_next' : 'tablet_anew'));
  setShown(
    anew,
    has_turn &&
      !waits &&
      !barred &&
      (name !== 'group' || !!state.you?.card) &&
      (name !== 'card' || !!session.card_problem),
  );
  anew.onclick = () => forget(context);
}

/** @param {HTMLElement} part @param {Context} context @param {number} recorded @param {boolean} is_idle */
function showSlips(part, context, recorded, is_idle) {
  const [count, button] = /** @type {HTMLElement[]} */ ([...part.children]);
  setShown(part, recorded > 0 || queue.halted);
  setText(count, context.i18n.t('tablet_count', { count: recorded }));
  setShown(button, is_idle && lastSlip(context.session, isTyping()) !== null);
  setText(button, context.i18n.t('tablet_correct'));
  button.onclick = () => {
    button.blur(); // or the next Enter would press it again
    correct(context);
  };
}

/** @param {HTMLElement} part @param {Context} context */
function showHalt(part, { i18n, refresh }) {
  const [text, button] = /** @type {HTMLElement[]} */ ([...part.children]);
  setShown(part, queue.halted);
  setText(text, i18n.t('tablet_halted'));
  setText(button, i18n.t('tablet_resume'));
  button.onclick = () => {
    queue.resume();
    button.blur();
    refresh();
  };
}

/** For paper slips. */
export function arrive() {
  document.addEventListener('keydown', hold, { capture: true });
  document.addEventListener('keydown', press);
}
