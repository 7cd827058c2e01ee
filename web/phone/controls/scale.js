// What the three scale controls share. A scale is one row or one column and never wraps, and every label is inside the control that it
// names. Nothing is chosen until a person chooses.

/** @typedef {import('../../shared/dom.js').Words} Words */
/**
 * @typedef {object} Scale
 * @property {number} min
 * @property {number} max
 * @property {Words[]} [names] of all values, from `min` up; they replace the numbers
 * @property {Words} [low] the label of `min`
 * @property {Words} [high] the label of `max`
 * @property {boolean} [stars]
 */
/** @typedef {{label: string, picked?: number, former?: number}} Rating `label`: what is rated; `former`: my answer in the previous round */
/** @typedef {{root: HTMLElement, update: (scale: Scale, rating: Rating) => void}} ScaleControl */
/** @typedef {(i18n: import('../kinds.js').I18n, onPick: (value: number) => void, name: string) => ScaleControl} CreateScale `name`: of its radio buttons */

/** More than six buttons do not fit in one row on a small phone. server/hall/first_pages.cpp has the same rule. @param {{min: number, max: number}} scale */
export const needsSlider = ({ min, max }) => max - min >= 6;

/** @param {Scale} scale */
export const valuesOf = ({ min, max }) => Array.from({ length: max - min + 1 }, (_, at) => min + at);

/** The ballot without one option's ratings. @param {import('../kinds.js').Ballot} ballot @param {string} id */
export const unrated = (ballot, id) => ({
  scores: Object.fromEntries(Object.entries(ballot.scores ?? {}).filter(([other]) => other !== id)),
});
