// Sets the theme and the workshop's colours on the page.

import { applyAccent } from '../shared/accent.js';
import { seriesOf } from './palette.js';

let applied = '';

/** Cheap to call on every render. @param {HTMLElement} root @param {import('./palette.js').Theme} theme @param {string} [accent] */
export function applyTheme(root, theme, accent) {
  if (applied === `${theme}/${accent}`) return;
  applied = `${theme}/${accent}`;
  root.dataset.theme = theme;
  applyAccent(root, accent, theme);
  seriesOf(theme, accent).forEach((colour, at) => root.style.setProperty(`--series-${at}`, colour));
}
