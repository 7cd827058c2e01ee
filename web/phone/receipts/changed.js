// A vote that was changed on another device. Whoever has a voter's token can vote in that name, so each phone of the voter says so at
// once, with the time, over the choice that counts now. It is found out by the receipt that this phone keeps, and so a reload changes nothing.

import { formatDate } from '../../shared/dates.js';
import { el, setAttr, setShown, setText, setWords } from '../../shared/dom.js';

/** @typedef {import('../../shared/store.js').State} State */
/** @typedef {import('../session.js').Session} Session */
/** @typedef {import('../../shared/wire.js').Mine} Mine */

/** The ballot that counts, where it is not the one that this browser sent. @param {Session} session @param {State} state @param {string} item */
export function isForeign({ voting, outbox }, { mine, items }, item) {
  const now = mine[item],
    own = now && voting.receipts()[`${item}/${now.round}`];
  if (items[item]?.form?.ballot === 'sheets') return null; // a table writes with many hands
  if (!now || (now.entry ?? 0) <= (own?.entry ?? 0)) return null;
  const waiting = outbox.waiting(item, now.round);
  // Of a secret vote a page that was reloaded does not know whose the newest one is, as long as its own has no answer.
  return (now.id ? waiting?.id !== now.id : !waiting) ? { now, own } : null;
}

/** @param {(session: Session, entry: number) => Promise<{replaced?: {at: number}}|null>} ask for the proof of an entry */
export function createChanged(ask) {
  /** When a ballot was replaced, by its entry; 0 where nobody says. @type {Map<string, number>} */
  const times = new Map();
  let adopt = () => {},
    said = '';
  const title = el('bdi'),
    what = el('strong'),
    more = el('p', { class: 'small' });
  const me = el('button', {
    class: 'button',
    type: 'button',
    'data-action': 'was-me',
    onclick: () => adopt(),
  });
  const notice = el('div', { class: 'notice changed', 'data-changed': '' }, el('p', null, title, what), more, me);

  /** @param {Session} session @param {number} entry @param {() => void} refresh */
  function timeOf(session, entry, refresh) {
    const key = `${session.code}/${entry}`;
    if (!times.has(key)) {
      times.set(key, NaN);
      ask(session, entry)
        .catch(() => null)
        .then((proof) => {
          times.set(key, proof?.replaced?.at ?? 0);
          refresh();
        });
    }
    return times.get(key) ?? 0;
  }

  /**
   * Puts the notice at the top of the view, or takes it away.
   * @param {Element} main @param {import('../phone.js').Context} context @param {State} state @param {string|undefined} shown the item
   */
  return function watch(main, { i18n, session, say, refresh }, state, shown) {
    const all = [shown ?? '', ...state.order].filter((id) => isForeign(session, state, id));
    if (session.heard) session.storage.set('foreign', all.length ? all : null); // each welcome shall tell of them, however long ago
    const [item = ''] = all,
      found = isForeign(session, state, item),
      view = main.querySelector('[data-view]');
    if (!found || !view || view.getAttribute('data-view') === 'receipts') return notice.remove();
    const { now, own } = found,
      at = own ? timeOf(session, own.entry, refresh) : 0;
    const time = at ? formatDate(i18n, at, { timeStyle: 'short' }) : '';
    adopt = () => {
      const { round, ballot, entry, code } = now;
      session.voting.answered({ id: now.id, item, round, ballot, at: 0 }, { type: 'receipt', id: now.id, entry, code });
      refresh();
    };
    setWords(title, i18n.pick(state.items[item].title));
    setShown(title, item !== shown);
    setText(what, i18n.t(time ? 'changed_at' : own ? 'changed' : 'changed_first', { time }));
    const [open, closed] = now.ballot.withheld
      ? ['changed_open_secret', 'changed_closed_secret']
      : ['changed_open', 'changed_closed'];
    const { status, secrecy } = state.items[item],
      is_archived = now.ballot.withheld && secrecy !== 'secret'; // archiving destroys an anonymous round's key
    setText(more, is_archived ? '' : i18n.t(status === 'open' ? open : closed));
    setText(me, i18n.t('changed_me'));
    setAttr(notice, 'data-entry', now.entry);
    if (view.firstChild !== notice) view.prepend(notice);
    if (!Number.isNaN(at) && said !== notice.dataset.entry) {
      said = notice.dataset.entry ?? '';
      say(`${what.textContent} ${more.textContent}`);
    }
    return undefined;
  };
}
