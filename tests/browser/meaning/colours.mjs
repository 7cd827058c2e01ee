// Names a colour by its hue and saturation, because the outputs use slightly different shades.

import { need } from '../../support/packages.mjs';

const { hsv } = need('culori');

/** @param {string} colour in any CSS notation @returns {string} teal, grey, or warm for amber and orange; otherwise the colour itself */
export function colourName(colour) {
  const { h = 0, s } = hsv(colour);
  if (h > 150 && h < 200 && s > 0.06) return 'teal';
  if (s < 0.2) return 'grey';
  return h > 10 && h < 50 ? 'warm' : colour;
}
