// The piles that were typed in this browser. They survive a reload, and are erased when their round closes
// or the assistant's link ends.

import { openStorage } from '../../shared/storage.js';

/**
 * @typedef {object} Draft
 * @property {string} pile its id, which lets the server count it only once
 * @property {string} item
 * @property {number} round
 * @property {number} count the papers that were collected
 * @property {import('./marks.js').TypedPaper[]} papers those that were saved
 * @property {number} at the index of the paper in hand
 * @property {import('./marks.js').TypedPaper} typed what the fields hold
 */

/** @type {Record<string, import('../../shared/storage.js').Storage>} */
const stores = {};

/** @param {Desk} desk */
const storeOf = ({ code }) => (stores[code] ??= openStorage(`sawt.${code}.piles.`));

/** @param {Desk} desk @returns {Draft[]} */
export const draftsOf = (desk) => storeOf(desk).get(desk.role) ?? [];

/** @param {Desk} desk @param {Draft[]} drafts */
const keep = (desk, drafts) =>
  drafts.length > 0 ? storeOf(desk).set(desk.role, drafts) : storeOf(desk).remove(desk.role);

/** @param {Desk} desk @param {string} pile @param {Draft} [draft] takes that pile's place; without it, the pile is erased */
export const replaceDraft = (desk, pile, draft) =>
  keep(desk, [...draftsOf(desk).filter((one) => one.pile !== pile), ...(draft ? [draft] : [])]);

/** After these, the page can never learn of the close. */
const LINK_ENDED = ['wrong-key', 'key-changed', 'unknown-workshop'];

/** Call it when the state of an assistant's connection changes. @param {Desk} desk @param {import('../../shared/socket.js').State} link */
export function eraseDraftsWithLink(desk, { phase, reason = '' }) {
  if (phase === 'ended' && LINK_ENDED.includes(reason)) keep(desk, []);
}

/** Call it once for each page. @param {Desk} desk */
export function eraseDraftsAtClose(desk) {
  let seen = desk.state.items;
  desk.subscribe(() => {
    const { items, welcomed } = desk.state;
    if (!welcomed || items === seen) return;
    seen = items;
    const all = draftsOf(desk),
      open = all.filter(({ item, round }) => items[item]?.status === 'open' && items[item].round === round);
    if (open.length < all.length) keep(desk, open);
  });
}
