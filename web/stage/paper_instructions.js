// What the projector tells people to write in a paper-only round. Pure.

import { isPaperOnly, writesGroup } from '../shared/paper.js';
import { isByTables, questionsOf } from '../shared/projects.js';
import { asksForReasons } from '../shared/reasons.js';

/** @param {import('./scene.js').Scene} scene @param {import('../shared/store.js').State} state @returns {string[]} message keys */
export function paperInstructions({ item, status }, state) {
  if (!item || status !== 'open' || !isPaperOnly(item)) return [];
  if (isByTables(item)) return questionsOf(item).map((name) => `write_${name}`);
  return [
    item.round > 1 ? 'on_paper_again' : '',
    item.form?.ballot === 'dots'
      ? 'on_paper_dots'
      : ['choice', 'approval'].includes(item.form?.ballot ?? '')
        ? 'on_paper_numbers'
        : '',
    asksForReasons(item) ? 'on_paper_reasons' : '',
    item.secrecy === 'named' ? 'on_paper_name' : '',
    writesGroup(state, item) ? 'on_paper_group' : '',
  ].filter(Boolean);
}
