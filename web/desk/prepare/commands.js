import { openSlideForm } from '../editor/slide_form.js';
import { openVoteForm } from '../editor/vote_form.js';

/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('../../shared/wire.js').Item} Item */

/** @param {Desk} desk */
export const addVote = (desk) => openVoteForm(desk);
/** @param {Desk} desk */
export const addSlide = (desk) => openSlideForm(desk);
/** @param {Desk} desk @param {Item} item */
export const editItem = (desk, item) => (item.kind === 'vote' ? openVoteForm(desk, item) : openSlideForm(desk, item));
/** @param {Desk} desk @param {Record<string, any>} what @param {string | null} after */
export const editCosts = (desk, what, after) =>
  openVoteForm(desk, /** @type {Item} */ ({ status: 'waiting', round: 1, ...what }), after ?? undefined);
