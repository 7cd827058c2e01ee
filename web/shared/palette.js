// The colours of a chart's options. The first is the workshop's accent. The others are picked one by one, each as far as possible
// from those before it, both for typical colour vision and for the three kinds of colour blindness. Pure.

import {
  filterDeficiencyDeuter,
  filterDeficiencyProt,
  filterDeficiencyTrit,
  formatHex,
  modeLrgb,
  modeOklab,
  modeRgb,
  useMode as registerMode,
} from 'culori/fn';

import { accentPalette } from './accent.js';
import { SERIES_COUNT } from './term_series.js';

/** @typedef {NonNullable<import('./wire.js').Stage['theme']>} Theme */

export { SERIES_COUNT };

/** The first of each is the default accent. All have a contrast of 3:1 on their theme's background, or 7:1 for high contrast. */
const CANDIDATES = {
  light: ['#0b6e75', '#cf7a14', '#7b5ce0', '#a3195b', '#2b3a67', '#3d97cf', '#7a3410', '#4a9a5c', '#9b72cf', '#6b1f5c'],
  dark: ['#62c6c4', '#f2a93b', '#8c8cf5', '#e8618c', '#f5ecc8', '#3d8fc4', '#d9622b', '#7fd68f', '#d9c2ff', '#a86a9e'],
  contrast: [
    '#ffe600',
    '#4dd8ff',
    '#ff7a3d',
    '#ffffff',
    '#b085ff',
    '#2eb88a',
    '#ff9ecb',
    '#b8ffb0',
    '#4d9fff',
    '#d9b24d',
  ],
};

const toRgb = registerMode(modeRgb),
  toLinear = registerMode(modeLrgb),
  toOklab = registerMode(modeOklab);
const VISIONS = [filterDeficiencyProt(0), filterDeficiencyProt(1), filterDeficiencyDeuter(1), filterDeficiencyTrit(1)];

/** @param {string} colour @returns {import('culori').Oklab[]} as each kind of vision sees it */
function appearances(colour) {
  // The simulation is defined on linear light, while the filters pass on whatever channels they are given.
  const linear = /** @type {import('culori').Lrgb} */ (toLinear(colour));
  return VISIONS.map((see) => toOklab({ ...see({ ...linear, mode: 'rgb' }), mode: 'lrgb' }));
}

/** The smallest distance in Oklab at which anybody sees two colours. @param {string} one #rrggbb @param {string} other */
export function distance(one, other) {
  const others = appearances(other);
  return Math.min(
    ...appearances(one).map(({ l, a, b }, at) => Math.hypot(l - others[at].l, a - others[at].a, b - others[at].b)),
  );
}

/** A candidate that is this far from all earlier colours is taken in its turn, which keeps the familiar order. */
const FAR_ENOUGH = 0.08;

/** On a dark background the accent is made lighter without losing its colour. @param {string} accent @param {Theme} theme */
function accentFor(accent, theme) {
  if (theme === 'light') return accentPalette(accent, theme)['--bar'];
  const colour = /** @type {import('culori').Oklab} */ (toOklab(accent));
  return formatHex(toRgb({ ...colour, l: Math.max(colour.l, theme === 'dark' ? 0.72 : 0.8) }));
}

/** @param {Theme} theme @param {string} [accent] #rrggbb @returns {string[]} */
export function seriesOf(theme, accent) {
  const candidates = CANDIDATES[theme],
    series = [accent ? accentFor(accent, theme) : candidates[0]];
  while (series.length < SERIES_COUNT) {
    const gaps = candidates.map((colour) => Math.min(FAR_ENOUGH, ...series.map((taken) => distance(colour, taken))));
    series.push(candidates[gaps.indexOf(Math.max(...gaps))]);
  }
  return series;
}
