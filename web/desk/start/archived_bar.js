// The bar under the console's header in an archived workshop, which refuses every other command.

import { el, setShown } from '../../shared/dom.js';
import { trackButtons } from '../projects/progress_view.jsx';
import { setButtons } from '../widgets/button.js';

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createArchivedBar(desk) {
  const { i18n } = desk;
  const tools = el('div', { class: 'row' });
  const root = el(
    'section',
    { class: 'rehearsal-bar', 'aria-label': i18n.t('archived_about') },
    el('p', null, i18n.t('archived_about')),
    tools,
  );

  function update() {
    setShown(root, desk.state.workshop?.archived === true);
    setButtons(tools, [
      ...(root.hidden ? [] : trackButtons(desk)),
      { act: 'unarchive', label: i18n.t('unarchive'), tone: 'quiet', run: () => desk.perform({ do: 'unarchive' }) },
    ]);
  }

  return { root, update };
}
