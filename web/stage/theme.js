// Sets the theme and the workshop's colours on the page.

import { applyAccent } from '../shared/accent.js';
import { seriesOf } from '../shared/palette.js';

let applied = '';

/** Cheap to call on every render. @param {HTMLElement} root @param {import('../shared/palette.js').Theme} theme @param {string} [accent] */
export function applyTheme(root, theme, accent) {
  if (applied === `${theme}/${accent}`) return;
  applied = `${theme}/${accent}`;
  root.dataset.theme = theme;
  applyAccent(root, accent, theme);
  const series = seriesOf(theme, accent);
  series.forEach((colour, at) => root.style.setProperty(`--series-${at}`, colour));
  // On a dark background the charts' accent is bright enough for text, and more vivid than the pages' usual one.
  if (accent && theme !== 'light') root.style.setProperty('--act', series[0]);
}
