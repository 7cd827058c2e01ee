// On a phone only one of the three columns fits; the buttons at the foot choose it.

import { el } from '../shared/dom.js';
import { labelWithPending } from './questions/questions_pane.js';
import { QUESTIONS_PANE } from './state/ui.js';
import { setButtons } from './widgets/button.js';

/** @param {import('./state/context.js').Desk} desk @returns {import('./state/context.js').Part} */
export function createPanes(desk) {
  const { i18n } = desk;
  const root = el('nav', { class: 'panes', 'aria-label': i18n.t('panes') });
  /** @type {[string, string, import('../shared/icons.js').Icon, Partial<import('./state/ui.js').Ui>][]} */
  const panes = [
    ['agenda', 'agenda_title', 'list', { pane: 'agenda', side: 'agenda' }],
    ['now', 'pane_now', 'vote', { pane: 'now' }],
    ['questions', 'qa_short', 'hand', QUESTIONS_PANE],
    ['room', 'room', 'people', { pane: 'room' }],
  ];
  return {
    root,
    update() {
      const shown = desk.ui.pane === 'agenda' ? desk.ui.side : desk.ui.pane;
      setButtons(
        root,
        panes.map(([name, label, icon, change]) => ({
          act: `pane-${name}`,
          label: name === 'questions' ? labelWithPending(desk, label) : i18n.t(label),
          icon,
          tone: 'quiet',
          on: shown === name,
          run: () => desk.change(change),
        })),
      );
    },
  };
}
