// The two shades of the accent that tell the leaders of an open vote from the other options. Pure.

import { formatHex, interpolate, modeRgb, useMode as registerMode } from 'culori/fn';

import { contrast } from '../../shared/accent.js';

registerMode(modeRgb);

/** `ground` is that of the style sheets, `limit` is furthest from it, and `least` is the contrast that every bar needs. */
const THEMES = {
  light: { ground: '#faf8f4', limit: '#000000', least: 3 },
  dark: { ground: '#0e1519', limit: '#ffffff', least: 3 },
  contrast: { ground: '#000000', limit: '#ffffff', least: 7 },
};
/** The contrast between the two shades. They differ in lightness, which colour-blind viewers see too. */
const SHADE_CONTRAST = 2.2;
const STEPS = 100;

/** The first mix that passes, on the way from one colour to another. @param {string} from @param {string} to @param {(colour: string) => boolean} passes */
function firstMix(from, to, passes) {
  const mix = interpolate([from, to]);
  return Array.from({ length: STEPS }, (_, step) => formatHex(mix(step / STEPS))).find(passes) ?? to;
}

/**
 * @param {import('../../shared/palette.js').Theme} theme @param {string} accent the first colour of the theme's series
 * @returns {{leading: string, trailing: string}}
 */
export function leaderColours(theme, accent) {
  const { ground, limit, least } = THEMES[theme],
    trailing = firstMix(ground, accent, (colour) => contrast(colour, ground) >= least),
    leading = firstMix(accent, limit, (colour) => contrast(colour, trailing) >= SHADE_CONTRAST);
  return { leading, trailing };
}
