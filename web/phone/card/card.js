// Voting cards: when the page asks for one, and the notice above other views that says why this device cannot vote.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { openVotes } from '../../shared/store.js';
import { keyOf } from '../drafts.js';
import { tablet } from '../identity.js';
import { usedCards } from '../tablet/used_cards.js';
import { CARD_DIGITS, cardDigits, numberOf } from './card_code.js';
import { createCardView } from './card_view.js';
import { OTHER_CARD, createOtherCardView } from './other_card_view.js';

export { words } from '#words/phone/card';

/** @typedef {import('../phone.js').Context} Context */

const WATCHING = 'watching'; // chose to go on without a card
const ENTERED = 'card_entered'; // kept for correction until the card is accepted

let open_rounds = '';

const fragment = () => new URLSearchParams(location.hash.slice(1));
const digitsInUrl = () => cardDigits(fragment().get('card') ?? '');
const scanned = () => (digitsInUrl().length === CARD_DIGITS ? digitsInUrl() : '');

/** Takes the code out of the address bar and this history entry, and leaves the rest of the URL. */
function clearFragment() {
  const rest = fragment();
  if (!rest.has('card')) return;
  rest.delete('card');
  history.replaceState(null, '', location.pathname + location.search + (String(rest) && `#${rest}`));
}

/** The card travels in a new connection's first hello, which is the one that can be sealed. @param {Context} context @param {string} digits */
function claim({ session: { storage }, again }, digits) {
  clearFragment();
  if (tablet) storage.clear(); // a card begins a turn
  storage.remove(WATCHING);
  storage.remove(OTHER_CARD);
  storage.set(ENTERED, digits);
  storage.set('claim', digits);
  again();
}

/** @param {Context} context */
function watch({ session, refresh }) {
  clearFragment();
  session.storage.set(WATCHING, true);
  refresh();
}

/** @type {import('../extras.js').Extra['screenOf']} */
export function screenOf(context, { name }) {
  const { storage, state, heard, outbox } = context.session;
  if (state.you?.card) {
    if (scanned() && numberOf(scanned()) !== state.you.card) storage.set(OTHER_CARD, numberOf(scanned()));
    clearFragment();
    storage.remove(ENTERED);
    // The empty `items` gives this screen another key than the card form, which follows it if the card is revoked.
    if (storage.get(OTHER_CARD)) return { name: 'card', items: [], create: createOtherCardView };
  }
  const is_claiming = !heard && storage.get('claim') && storage.get(ENTERED);
  const is_due = tablet
    ? name !== 'rest' && name !== 'pass' && outbox.empty
    : !storage.get(WATCHING) || fragment().has('card');
  if (!is_claiming && !(state.you?.needs_card && is_due)) return null;
  const actions = {
    scanned,
    claim: (/** @type {string} */ digits) => claim(context, digits),
    watch: () => watch(context),
  };
  return { name: 'card', create: () => createCardView(context, actions, storage.get(ENTERED) ?? digitsInUrl()) };
}

const text = el('p'),
  enter = el('button', { class: 'button', type: 'button', 'data-action': 'enter-card' }),
  notice = el('div', { class: 'notice card-notice', role: 'status' }, text, enter),
  held = el('p', { class: 'small soft num card-held' });

/** @param {Context} context @param {import('../extras.js').Shown} shown @returns {string} a key of the words, or nothing */
function noticeFor({ session }, { name, item }) {
  const { you, mine, workshop } = session.state;
  if (name === 'card' || name === 'failed') return '';
  if (you?.needs_card) return tablet ? '' : session.card_problem === 'card-revoked' ? 'card_revoked' : 'card_watching';
  if (item?.status === 'open' && you?.too_late?.includes(item.id))
    return workshop?.self_paced ? 'card_too_late_survey' : 'card_too_late';
  const used =
    tablet && item && name === 'vote' && !mine[item.id] ? usedCards(session.code, keyOf(item, item.round)) : [];
  return you?.card && used.includes(you.card) ? 'card_voted' : '';
}

/** @type {import('../extras.js').Extra['decorate']} */
export function decorate(main, context, shown) {
  const { i18n, session } = context,
    { you } = session.state,
    key = noticeFor(context, shown);
  // Only a welcome says which votes this device is too late for, and a new round is open to it again.
  const rounds = String(openVotes(session.state).map((item) => keyOf(item, item.round)));
  if (rounds !== open_rounds && you?.too_late?.length) session.greet();
  open_rounds = rounds;
  setAttr(main, 'data-card', you?.needs_card ? 'none' : you?.card);
  setAttr(main, 'data-fixed-group', you?.card_group);
  setShown(notice, key !== '');
  setAttr(notice, 'data-notice', key);
  setText(text, key && i18n.t(key));
  setShown(enter, !!you?.needs_card);
  setText(enter, i18n.t('card_enter'));
  enter.onclick = () => {
    session.storage.remove(WATCHING);
    context.refresh();
  };
  if (!notice.isConnected) main.prepend(notice);
  setShown(held, !!you?.card && !tablet && !['vote', 'card'].includes(shown.name));
  setText(held, i18n.t('card_number', { number: you?.card ?? 0 }));
  if (!held.isConnected) main.append(held);
}
