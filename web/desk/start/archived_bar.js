// The bar under the console's header in an archived workshop, which refuses every other command.

import { el, setShown } from '../../shared/dom.js';

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createArchivedBar(desk) {
  const { i18n } = desk;
  const onclick = () => void desk.perform({ do: 'unarchive' });
  const root = el(
    'section',
    { class: 'rehearsal-bar', 'aria-label': i18n.t('archived_about') },
    el('p', null, i18n.t('archived_about')),
    el(
      'button',
      { type: 'button', class: 'button button-quiet', 'data-act': 'unarchive', onclick },
      i18n.t('unarchive'),
    ),
  );
  return { root, update: () => setShown(root, desk.state.workshop?.archived === true) };
}
