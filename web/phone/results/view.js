// The result of a closed round as the phone's one view.

import { asItStands } from '../../shared/annulled.js';
import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { isCards } from '../../shared/stacks.js';
import { createMeta } from '../meta.js';
import { createQuestion } from '../paper.js';
import { createAnnulledNotice } from './annulled_notice.js';
import { createResults } from './outcome.js';
import { standingIn } from './ballot_status.js';
import { createOwn } from './own.js';

/** @typedef {import('../../shared/store.js').State} State */

/** @param {import('../phone.js').Context} context @param {import('../voting.js').Voting} voting */
export function createResultsView(context, voting) {
  const { i18n } = context,
    meta = createMeta(i18n),
    question = createQuestion(i18n),
    late_change = el('p', { class: 'notice', 'data-late-change': '' }),
    annulled = createAnnulledNotice(i18n, voting),
    own = createOwn(context),
    results = createResults(context);
  const root = el(
    'section',
    { class: 'view', 'data-view': 'results' },
    meta.root,
    question.root,
    late_change,
    annulled.root,
    own.root,
    results.root,
  );
  return {
    root,
    /** @param {State} state @param {import('../view.js').View} view @param {{now: number, local: number}} clock */
    update(state, { item, round }, { local }) {
      if (!item) return;
      const standing = standingIn(voting, state, item, round),
        has_slip = isCards(item) || item.secrecy === 'secret';
      meta.update(item, round, '');
      question.update(asItStands(item, round));
      // What was not counted is said here too; a counted vote is marked on the bars. Among a hundred ideas nobody looks for their own.
      const { name, notice } = own.update(item, standing, local, (shown) => shown !== 'counted' || has_slip);
      setAttr(root, 'data-state', name);
      setShown(own.root, !annulled.update(item, round, standing));
      setShown(late_change, !!notice);
      setText(late_change, notice && i18n.t(notice));
      // A secret choice has no mark on the bars, so its slip is shown too, but after them.
      if (item.secrecy === 'secret' && name === 'counted' && root.lastElementChild === results.root)
        root.append(own.root);
      results.update(state, item, round, standing.mine, has_slip && name === 'counted');
    },
  };
}
