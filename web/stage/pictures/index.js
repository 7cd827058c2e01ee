// Which picture tells a form of result, and which have a working that shows how it came about.

import { categoriesOf } from '../../shared/categories.js';
import { isCards } from '../../shared/stacks.js';
import { createCards } from './cards.js';
import { createCategoryBoard } from './category_board.js';
import { createPlane } from './matrix.js';
import { createOutcome } from './outcome.js';
import { createRoundsPicture } from './rounds.js';
import { createWordsPicture } from './word_cloud.js';

/** @typedef {import('../../shared/wire.js').ResultForm} ResultForm */
/** @typedef {import('./told.js').Told} Told */
/** @typedef {{root: HTMLElement, update: (told: Told, refit: boolean, before: Told|null) => void}} Picture */
/** @typedef {(wall: import('../stage.js').Wall, view: HTMLElement) => Picture} Make */

/** @param {import('../../shared/wire.js').Item} item @returns {Make} */
export function pictureOf(item) {
  const form = item.form?.result ?? 'sums';
  if (form !== 'words' && form !== 'sheets') return (wall, view) => createOutcome(wall, view, form);
  if (categoriesOf(item).length > 0) return createCategoryBoard;
  return isCards(item) ? createCards : createWordsPicture;
}

/** @type {Partial<Record<ResultForm, Make>>} */
export const WORKINGS = { rounds: createRoundsPicture, matrix: createPlane };
