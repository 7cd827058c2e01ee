// Which picture a form of result has on the phone. A picture takes the item and what is told of the round.

import { categoriesOf } from '../../shared/categories.js';
import { isCards } from '../../shared/stacks.js';
import { createBarFigure } from './bar_figure.js';
import { createCloud } from './cloud.js';
import { createIdeas, createIdeasByCategory } from './ideas.js';
import { createPlane } from './plane.js';
import { createProjects } from './projects.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('../../shared/wire.js').Item} Item */
/**
 * @typedef {object} Told
 * @property {import('../../shared/wire.js').Tally} tally with a result
 * @property {boolean} final the round is closed
 * @property {boolean} ranked
 * @property {string} [projected] the project that is alone on the projector
 * @property {Map<string, string>} marks what stands beside my own choices
 */
/** @typedef {{root: Element, update: (item: Item, told: Told) => void}} Figure */

/** @type {Record<string, (i18n: I18n) => Figure>} */
const FIGURES = { matrix: createPlane, words: createCloud, sheets: createProjects };

/** Whatever has no picture of its own has bars. @param {Item} item */
export const figureFor = (item) =>
  categoriesOf(item).length > 0
    ? createIdeasByCategory
    : isCards(item)
      ? createIdeas
      : (FIGURES[item.form?.result ?? ''] ?? createBarFigure);
