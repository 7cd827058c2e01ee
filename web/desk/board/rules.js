// What the board allows. The server has the same rules. Pure.

import { categoriesOf } from '../../shared/categories.js';
import { asksForReasons } from '../../shared/reasons.js';
import { isSealed } from '../../shared/secrecy.js';
import { isCards } from '../../shared/stacks.js';

/** The server's limit is 1,000 bytes. */
export const TEXT_LENGTH_MAX = 300;

/** @param {Item} item */
export const hasBoard = (item) => item.form?.ballot === 'texts' && item.status !== 'waiting' && !isSealed(item);

/** As opposed to the single words of a cloud. @param {Item} item */
export const collectsIdeas = (item) => isCards(item) || asksForReasons(item) || categoriesOf(item).length > 0;

/** Whether an assistant is offered its board. @type {(item: Item, state?: State) => boolean} */
export const canSort = (item) => hasBoard(item) && collectsIdeas(item) && !item.decides;

/** Whether organisers may add words of their own: titles, and ideas from flip charts. @param {Item} item */
export const takesWording = (item) => !item.decides && !asksForReasons(item);
