// A question that will open soon, for reading ahead.

import { el, keyed } from '../../shared/dom.js';
import { isNumberQuestion } from '../../shared/histogram.js';
import { createMeta } from '../meta.js';
import { seedOf, shownOptions } from '../order.js';
import { createQuestion, showText, textElements } from '../paper.js';

/** @param {import('../phone.js').Context} context */
export function createSoonView({ i18n, session }) {
  const meta = createMeta(i18n),
    question = createQuestion(i18n),
    list = el('ol', { class: 'preview' });
  const root = el('section', { class: 'view', 'data-view': 'waiting' }, meta.root, question.root, list);
  return {
    root,
    /** @param {import('../../shared/store.js').State} state @param {import('../view.js').View} view */
    update(state, { item, round }) {
      if (!item) return;
      const others_vote = item.status === 'open';
      meta.update(item, round, i18n.t(others_vote ? 'open' : 'soon'), others_vote);
      question.update(item);
      keyed(
        list,
        isNumberQuestion(item) ? [] : shownOptions(item, seedOf(session.storage)),
        ({ option }) => option.id,
        ({ option }) => el('li', { 'data-option': option.id }, textElements()),
        (node, row) => showText(i18n, node, row),
      );
    },
  };
}
