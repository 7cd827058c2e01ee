// The workshop's voting cards and participant list, as the console last read them. Failures are thrown as errors whose
// message is for the organiser.

import { fetchWith } from '../../shared/key_request.js';
import { askOrThrow } from '../state/ask.js';

/**
 * @typedef {object} Card
 * @property {number} card its number
 * @property {string} code its 16 digits
 * @property {number} generation
 * @property {'unclaimed' | 'claimed' | 'revoked'} state
 * @property {string} [group]
 * @property {boolean} [on_paper]
 * @property {number} [claimed_at] when it was first claimed
 * @property {string[]} [too_late] the open votes in which its new holder cannot vote
 * @property {import('../../shared/wire.js').Qr} [qr]
 */
/** @typedef {{card: number, name: string, org?: string, proxy?: string, present?: boolean}} Row */
/** @typedef {ReturnType<typeof createCardList>} CardList */

const SAVE_ATTEMPTS = 5;

/** @param {Desk} desk @param {string} key the facilitator's @param {() => void} onChange */
export function createCardList(desk, key, onChange) {
  const { i18n } = desk;
  /** @type {Card[]} */
  let cards = [];
  /** @type {{edition: number, rows: Row[]}} */
  let roster = { edition: 0, rows: [] };
  let loads = 0;

  /** A conflict is returned, and any other failure is thrown. @param {string} path @param {RequestInit} [init] */
  async function request(path, init) {
    const response = await fetchWith(key, `/api/workshops/${desk.state.workshop?.code}/${path}`, {
      ...init,
      headers: { 'Accept-Language': i18n.lang },
    }).catch(() => null);
    if (response?.ok) return response;
    const { error } = (await response?.json().catch(() => null)) ?? {};
    if (response && error?.reason === 'roster-changed') return response;
    throw new Error(error?.text ?? i18n.t('cards_no_answer'));
  }

  const read = async (/** @type {string} */ path) => (await request(path)).json();

  async function load() {
    const mine = ++loads,
      [page, list] = await Promise.all([read('cards?count=2000'), read('roster')]);
    if (mine === loads || page.cards.length > cards.length) cards = page.cards;
    if (list.edition >= roster.edition || mine === loads) roster = list;
    onChange();
  }

  return {
    get cards() {
      return cards;
    },
    get rows() {
      return roster.rows;
    },
    load,
    request,

    /** Up to 100 cards with their QR codes. @param {number} first @param {number} count @param {string} url @returns {Promise<Card[]>} */
    withQr: async (first, count, url) =>
      (await read(`cards?first=${first}&count=${count}&url=${encodeURIComponent(url)}`)).cards,

    /** @param {Act} command */
    async run(command) {
      await askOrThrow(desk, command, 'cards_no_answer');
      await load();
    },

    /** If another console has saved meanwhile, `change` is applied again to that version. @param {(rows: Row[]) => Row[]} change */
    async changeRows(change) {
      for (let attempt = 0; attempt < SAVE_ATTEMPTS; attempt++) {
        const rows = change(roster.rows).sort((a, b) => a.card - b.card),
          body = JSON.stringify({ edition: roster.edition, rows }),
          { ok } = await request('roster', { method: 'POST', body });
        await load();
        if (ok) return;
      }
      throw new Error(i18n.t('cards_conflict'));
    },
  };
}
