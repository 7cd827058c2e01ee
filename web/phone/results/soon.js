// A question that will open soon, for reading ahead.

import { el, keyed, setShown, setText } from '../../shared/dom.js';
import { isNumberQuestion } from '../../shared/histogram.js';
import { historyLine } from '../../shared/notices.js';
import { annulledBallotOf } from '../annulled_ballot.js';
import { createMeta } from '../meta.js';
import { seedOf, shownOptions } from '../order.js';
import { createQuestion, showText, textElements } from '../paper.js';

/** @param {import('../phone.js').Context} context */
export function createSoonView({ i18n, session }) {
  const meta = createMeta(i18n),
    question = createQuestion(i18n),
    annulled = el('p', { class: 'notice', 'data-part': 'annulled-ballot' }),
    list = el('ol', { class: 'preview' });
  const root = el('section', { class: 'view', 'data-view': 'waiting' }, meta.root, question.root, annulled, list);
  return {
    root,
    /** @param {import('../../shared/store.js').State} state @param {import('../view.js').View} view */
    update(state, { item, round }) {
      if (!item) return;
      const others_vote = item.status === 'open';
      meta.update(item, round, i18n.t(others_vote ? 'open' : 'soon'), others_vote);
      question.update(item);
      setText(annulled, historyLine(i18n, item, round));
      setShown(annulled, !others_vote && !!annulledBallotOf(session.voting.receipts(), item, round));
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
