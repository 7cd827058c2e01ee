// A tablet that goes round: one person after the other votes on it, and each finds it as if nobody had been there. So it asks for the
// group, shows the vote, says thank you and, with the button for the next person, forgets all of this one. What could not be counted
// yet is not forgotten, and the tablet is not passed on before.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { isPaperOnly } from '../../shared/paper.js';
import { itemsInOrder } from '../../shared/store.js';
import { watchNames } from './corrections.js';
import { ballotsRecorded, countBallots } from './slips.js';

export { words } from '#words/phone/tablet';

/** @typedef {import('../phone.js').Context} Context */
/** @typedef {import('../session.js').Session} Session */
/** @typedef {import('../view.js').View} View */

const DONE = 'done'; // this person has voted, however many votes open before the tablet is passed on
const READING_MS = 10_000; // how long the thanks stay before another vote may replace them

/** Where each vote stands for the person who has the tablet; what tables write is not for one person. @param {Session} session */
const standings = ({ state, voting }) =>
  itemsInOrder(state)
    .filter(({ kind, form }) => kind === 'vote' && form?.ballot !== 'sheets')
    .map((item) => ({ item, ...voting.standing(item, item.round, state.mine[item.id]) }));

/** The open votes that do not have this person's ballot yet. @param {Session} session */
const dueVotes = (session) =>
  standings(session).filter(({ item, name }) => item.status === 'open' && name !== 'counted');

/** What the tablet shows in place of what a phone would: `pass` it on, `rest` until a vote opens, or the next open vote. @param {any} view @param {Session} session @returns {View | {name: 'pass'|'rest', item: null, round: 0}} */
export function turnOf(view, session) {
  if (!session.state.welcomed) return view;
  if (session.storage.get(DONE)) return { name: 'pass', item: null, round: 0 };
  // What is on its way, or came too late, stays with whoever cast it; what they wrote can still be read.
  const all = standings(session),
    next =
      all.find(({ item, name, pending }) => pending || (item.status === 'closed' && name === 'refused')) ??
      dueVotes(session)[0];
  if (!next) return { name: all.some(({ name }) => name === 'counted') ? 'pass' : 'rest', item: null, round: 0 };
  const { item } = next;
  if (item.status !== 'open') return { name: 'closed', item, round: item.round };
  return view.name === 'group' ? view : { name: 'vote', item, round: item.round };
}

/**
 * The thanks end when another vote is open and the voter has had time to read them. Whoever types papers does not wait.
 * @param {Session} session @param {boolean} was_read
 */
export const hasOutdatedThanks = (session, was_read) =>
  !!session.storage.get(DONE) &&
  session.heard &&
  dueVotes(session).some(({ item, name }) => (was_read || isPaperOnly(item)) && name === 'draft');

/** Everything of this person goes, and the next one comes in by a connection of their own. @param {Context} context */
export function forget({ session, again }) {
  session.storage.clear();
  again();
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
  let was_read = false;
  const endOutdatedThanks = () => !document.hidden && hasOutdatedThanks(session, was_read) && forget(context);
  function afterReading() {
    if (!root.isConnected) return;
    was_read = true;
    document.addEventListener('visibilitychange', afterReading, { once: true }); // a vote may open while the screen is off
    endOutdatedThanks();
  }
  if (passes) setTimeout(afterReading, READING_MS);
  return {
    root,
    update() {
      queueMicrotask(endOutdatedThanks);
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
    late = name === 'closed';
  countBallots(session);
  watchNames(context, state.items[shown]);
  if (!place.firstElementChild)
    place.append(
      el('strong'),
      el('button', { class: 'button button-quiet', type: 'button' }),
      el('span', { class: 'turn-slips num', 'data-slips': '' }),
    );
  place.className = 'turn';
  const [turn, anew, slips] = /** @type {HTMLElement[]} */ ([...place.children]),
    has_turn = barred || ['card', 'group', 'slide', 'vote', 'closed'].includes(name),
    recorded = ballotsRecorded(session, state.items[shown]);
  setShown(place, has_turn || recorded > 0);
  setShown(turn, has_turn);
  setText(turn, i18n.t(barred ? 'tablet_barred' : waits ? 'tablet_hold' : late ? 'tablet_late' : 'tablet_turn'));
  setShown(slips, recorded > 0);
  setText(slips, i18n.t('tablet_count', { count: recorded }));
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
