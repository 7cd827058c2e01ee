// Values that mean the same in every SVG viewer: office programs and drawing libraries know much less than browsers. Pure.

/**
 * Viewers that ignore embedded fonts use wider ones, so texts are written this much smaller. The embedded fonts are enlarged to
 * make up for it.
 */
export const FONT_SCALE = 0.88;

const RIGHT_TO_LEFT_EMBEDDING = '\u202b';
const POP_DIRECTION = '\u202c';

/**
 * Removes or replaces the characters that XML 1.0 forbids.
 * @param {string} text @returns {string}
 */
export const fitForXml = (text) =>
  text
    .replace(/[\v\f]/g, ' ')
    .replace(/[^\t\n\r -\u{10ffff}]/gu, '')
    .replace(/[\p{Surrogate}\ufffe\uffff]/gu, '\ufffd');

/**
 * Splits an sRGB colour, as a computed style has it, into the two values of SVG 1.1.
 * @param {string} colour `rgb(…)`, `rgba(…)` or `color(srgb …)`
 * @returns {{rgb: string, opacity: number} | null} null for any other notation
 */
export function plainColour(colour) {
  const [, notation, list] = /^(rgba?\(|color\(srgb )([^()]+)\)$/.exec(colour) ?? [];
  if (!list) return null;
  const [red, green, blue, alpha = 1] = list.split(/[\s,/]+/).map((part) => (part === 'none' ? 0 : Number(part))),
    scale = notation.startsWith('rgb') ? 1 : 255,
    channels = [red, green, blue].map((part) => Math.max(0, Math.min(255, Math.round(part * scale))));
  return { rgb: `rgb(${channels})`, opacity: Number(alpha.toFixed(3)) };
}

/**
 * A line that needs no `direction` attribute, which some viewers ignore. Unicode's own marks carry the direction, and the anchor
 * `start` always means the left end.
 * @param {string} text @param {string} direction `ltr` or `rtl` @param {string} anchor the `text-anchor` under that direction
 * @returns {{text: string, anchor: string}}
 */
export function leftToRightLine(text, direction, anchor) {
  const line = text.replace(/[\t\n\v\f\r \u0085\u2028\u2029]+/g, ' ').replace(/^ | $/g, '');
  if (direction !== 'rtl') return { text: line, anchor };
  return {
    text: line && RIGHT_TO_LEFT_EMBEDDING + line + POP_DIRECTION,
    anchor: { start: 'end', end: 'start' }[anchor] ?? anchor,
  };
}

/**
 * The first dash of a circle's outline as a path, because some viewers ignore `stroke-dashoffset`.
 * @param {{cx: number, cy: number, r: number}} circle @param {number} start @param {number} length both along the outline
 * @returns {string} path data
 */
export function arcPath({ cx, cy, r }, start, length) {
  const pointAt = (/** @type {number} */ share) => {
    const angle = (start + share * length) / r;
    return `${Number((cx + r * Math.cos(angle)).toFixed(2))} ${Number((cy + r * Math.sin(angle)).toFixed(2))}`;
  };
  // In two halves: one arc cannot be a whole circle.
  return `M${pointAt(0)}${[0.5, 1].map((share) => `A${r} ${r} 0 0 1 ${pointAt(share)}`).join('')}`;
}
