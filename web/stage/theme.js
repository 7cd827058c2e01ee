// Sets the theme and the workshop's colours on the page.

import { applyAccent } from '../shared/accent.js';
import { seriesOf } from '../shared/palette.js';
import { leaderColours } from './charts/leader_colours.js';

let applied = '';

/** Cheap to call on every render. @param {HTMLElement} root @param {import('../shared/palette.js').Theme} theme @param {string} [accent] */
export function applyTheme(root, theme, accent) {
  if (applied === `${theme}/${accent}`) return;
  applied = `${theme}/${accent}`;
  root.dataset.theme = theme;
  applyAccent(root, accent, theme);
  const series = seriesOf(theme, accent);
  series.forEach((colour, at) => root.style.setProperty(`--series-${at}`, colour));
  const { leading, trailing } = leaderColours(theme, series[0]);
  root.style.setProperty('--bar-leading', leading);
  root.style.setProperty('--bar-trailing', trailing);
  // On a dark background the charts' accent is bright enough for text, and more vivid than the pages' usual one.
  if (accent && theme !== 'light') root.style.setProperty('--act', series[0]);
}
