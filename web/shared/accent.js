// Turns a workshop's accent colour into the pages' colour tokens. The colour is used as given where its contrast allows. Otherwise it
// is darkened (light theme) or lightened (dark theme) until text reaches 4.5:1 and graphics 3:1, as WCAG AA requires.

/** @typedef {'light'|'dark'|'contrast'} Theme */
/** @typedef {Record<typeof TOKENS[number], string>} Palette */

const TEXT_CONTRAST = 4.5;
const GRAPHIC_CONTRAST = 3;
const TOKENS = /** @type {const} */ (['--act', '--act-press', '--act-ink', '--act-soft', '--bar', '--accent-tint']);

/** From tokens.css. `sunk` and `track` are the backgrounds with the least contrast; `limit` is what the accent is mixed with. */
const THEMES = {
  light: { surface: '#ffffff', sunk: '#f1ede5', track: '#eae5da', ink: '#ffffff', limit: '#000000' },
  dark: { surface: '#162026', sunk: '#1e2a31', track: '#22303a', ink: '#07191a', limit: '#ffffff' },
  contrast: { surface: '#000000', sunk: '#333333', track: '#555555', ink: '#000000', limit: '#ffffff' },
};

/** @param {string} colour #rrggbb */
const channelsOf = (colour) => [1, 3, 5].map((at) => parseInt(colour.slice(at, at + 2), 16));

/** @param {string} from @param {string} to @param {number} share of `to`, from 0 to 1 */
function mix(from, to, share) {
  const target = channelsOf(to);
  const mixed = channelsOf(from).map((value, at) => Math.round(value + (target[at] - value) * share));
  return `#${mixed.map((value) => value.toString(16).padStart(2, '0')).join('')}`;
}

/** @param {string} colour */
function luminance(colour) {
  const [red, green, blue] = channelsOf(colour)
    .map((value) => value / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/**
 * @param {string} one #rrggbb
 * @param {string} other #rrggbb
 * @returns {number} the WCAG contrast ratio, from 1 to 21
 */
export function contrast(one, other) {
  const [a, b] = [luminance(one) + 0.05, luminance(other) + 0.05];
  return Math.max(a, b) / Math.min(a, b);
}

/** @param {string} colour @param {string} limit @param {string[]} backgrounds @param {number} ratio */
function adjusted(colour, limit, backgrounds, ratio) {
  for (let percent = 0; percent < 100; percent++) {
    const candidate = mix(colour, limit, percent / 100);
    if (backgrounds.every((background) => contrast(candidate, background) >= ratio)) return candidate;
  }
  return limit;
}

/**
 * @param {string} accent #rrggbb
 * @param {Theme} theme
 * @returns {Palette} `--act` is the colour of text and buttons; `--accent-tint` fills a bar that has its label inside
 */
export function accentPalette(accent, theme) {
  const { surface, sunk, track, ink, limit } = THEMES[theme];
  const soft = mix(surface, accent, 0.12);
  const act = adjusted(accent, limit, [sunk, soft], TEXT_CONTRAST);
  return {
    '--act': act,
    '--act-press': mix(act, limit, 0.2),
    '--act-ink': ink,
    '--act-soft': soft,
    '--bar': adjusted(accent, limit, [track], GRAPHIC_CONTRAST),
    '--accent-tint': mix(surface, act, theme === 'light' ? 0.28 : 0.2),
  };
}

/**
 * Votes against and low ratings are orange, but violet beside a warm accent. As in server/export/accent.cpp.
 * @param {string} accent #rrggbb @param {Theme} theme @returns {string | null} null for the theme's own colour
 */
export function opposingColour(accent, theme) {
  const [red, green, blue] = channelsOf(accent),
    is_warm = red >= green && red > 1.5 * blue;
  if (theme === 'contrast') return is_warm ? null : '#ff7a3d';
  return is_warm ? { light: '#5b5fc7', dark: '#8c8cf5' }[theme] : null;
}

/** @type {WeakMap<HTMLElement, string>} */
const applied = new WeakMap();

/**
 * Overrides the tokens on an element. Cheap to call on every render.
 * @param {HTMLElement} node usually the root element
 * @param {string|undefined} accent #rrggbb; anything else restores the default colours
 * @param {Theme} theme
 */
export function applyAccent(node, accent, theme) {
  const key = `${accent}/${theme}`;
  if (applied.get(node) === key) return;
  applied.set(node, key);
  const palette = accent && /^#[0-9a-f]{6}$/i.test(accent) ? accentPalette(accent, theme) : null;
  for (const token of TOKENS) node.style.setProperty(token, palette?.[token] ?? null);
  node.style.setProperty('--against', accent && palette ? opposingColour(accent, theme) : null);
}
