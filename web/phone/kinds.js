// What is filled in for each form of ballot, and what such a kind is. Those that nearly every workshop uses are in the page; each of
// the others is a module that comes later (late.js), so that the page stays light however many kinds there are.

import { choice } from './choice.js';

/** @typedef {import('../shared/i18n.js').I18n} I18n */
/** @typedef {import('../shared/i18n.js').Args} Args */
/** @typedef {import('../shared/wire.js').Ballot} Ballot */
/** @typedef {import('../shared/wire.js').Item} Item */
/** @typedef {import('../shared/wire.js').Option} Option */
/** @typedef {import('../shared/wire.js').Tally} Tally */
/** @typedef {[key: string, args?: Args]} Saying words of the page, with what goes into them */
/** @typedef {{ballot: Ballot, limit?: Saying, note?: Saying, said?: string}} Touched a ballot after one touch; `limit`: why it changed nothing; `note`: why it changed less than was asked; `said`: for screen readers */
/** @typedef {{text: string, given?: number, all?: number, bar?: boolean, counts_down?: boolean, act?: {text: string, name: string, change: (ballot: Ballot, item: Item) => Touched}}} Left what stays in sight at the thumb, drawn as dots or a bar where it has an end; with `counts_down`, the filled dots are those that are left; `act` is a button that helps with it */
/** @typedef {{id: string, number?: number, text: import('../shared/dom.js').Words, mark?: string}} Line one line of the slip; `number` is a rank */
/** @typedef {{ballot: Ballot|null, tally: Tally|null}} Former what I and the room said in the round before */
/**
 * @typedef {object} Hand what a paper does with a touch
 * @property {(change: (ballot: Ballot, item: Item) => Touched) => boolean} touch false if it changed nothing
 * @property {(text: string) => void} say
 * @property {(saying?: Saying) => void} answer shows a hint, or clears it, and draws the form again
 */
/** @typedef {{text: string, go: () => void}} Step */
/** @typedef {{next?: Step, back?: Step, early?: string, send?: string}} Steps of a form that has several; `early` says what submitting now would make of the rest; `send` replaces the Submit button's text */
/** @typedef {{root: HTMLElement, update: (item: Item, ballot: Ballot, seed: string, former: Former) => void, steps?: () => Steps, reset?: () => void, problem?: () => string|null}} Paper `problem`: the error that the form shows itself; `steps` as of the last update; `reset` is called once the ballot is submitted */
/**
 * @typedef {object} Kind
 * @property {(item: Item, ballot: Ballot|null|undefined) => Ballot} fitting a ballot kept from before, without what the item no longer offers
 * @property {(item: Item, ballot: Ballot, automatic?: boolean) => Saying|null} lack what still stands against sending it; `automatic`: time is up, and nothing can be corrected
 * @property {(item: Item, ballot: Ballot) => boolean} [isComplete] nothing is left to place, rank or rate, so it may be sent unasked
 * @property {boolean} [is_typed] nothing shows whether its voter has finished
 * @property {(i18n: I18n, item: Item) => string} rule in words
 * @property {(i18n: I18n, item: Item, ballot: Ballot) => Left|null} left
 * @property {(i18n: I18n, item: Item, ballot: Ballot) => Line[]} lines
 * @property {(i18n: I18n, item: Item, hand: Hand) => Paper} createPaper
 * @property {(i18n: I18n, item: Item, ballot: Ballot) => string} [reminder] what the voter could still give, if anything; Submit then asks first
 * @property {(i18n: I18n, item: Item, ballot: Ballot) => string} [unused] what the receipt says of points that were not given
 * @property {(ballot: Ballot) => Ballot} [finished] what is sent, where a draft holds more
 * @property {(i18n: I18n, ballot: Ballot) => string} [growing] a ballot that is sent while it grows: what of it is counted
 * @property {(i18n: I18n) => import('./results/figures.js').Figure} [createFigure] its result, if the results module has none for it
 * @property {Record<string, string>} [verbs] where "vote" and "abstain" are not what people do here: the page's keys, and those that are said instead
 */

/** The forms of ballots whose paper is in the page. @type {Record<string, Kind>} */
const HERE = { choice, approval: choice };

/** The module that an item's paper comes in, if any: it has the name of the ballot's form, and dots are points. @param {string|undefined} form */
export const partOf = (form = '') => (form in HERE ? '' : form === 'dots' ? 'points' : form);

/** @param {import('./late.js').Late} late @returns {(item: Item) => Kind|null} null until it is there */
export const kindsOf = (late) => (item) => {
  const form = item.params?.reasons ? 'reasons' : (item.form?.ballot ?? '');
  return HERE[form] ?? (late.get(partOf(form)) ?? late.get(form))?.kindOf(item) ?? null;
};
