// The workshop's accent colour and logos. Logos stay off the screen, and off the network, while a ballot is shown.

import { applyAccent } from '../../shared/accent.js';
import { createLogos } from '../../shared/logos.js';

const dark = matchMedia('(prefers-color-scheme: dark)');

/** @type {ReturnType<typeof createLogos>|undefined} */
let logos;

/** @type {import('../extras.js').Extra['decorate']} */
export function decorate(main, { i18n, session }, { name }) {
  const { workshop } = session.state;
  applyAccent(document.documentElement, workshop?.branding?.accent, dark.matches ? 'dark' : 'light');
  logos ??= createLogos(i18n, 'small');
  if (name === 'vote' || name === 'questions') return logos.root.remove();
  logos.update(workshop);
  if (main.lastElementChild !== logos.root) main.append(logos.root);
}
