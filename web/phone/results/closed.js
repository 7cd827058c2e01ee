// After the vote: closed, with what I voted and whether it counted.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { showsCheckCode } from '../../shared/purpose.js';
import { staysHidden, withheldText } from '../../shared/result_status.js';
import { tallyOf } from '../../shared/store.js';
import { createMeta } from '../meta.js';
import { createQuestion } from '../paper.js';
import { checkOf, createCode } from '../parts.js';
import { createAnnulledNotice } from './annulled_notice.js';
import { standingIn } from './ballot_status.js';
import { createOwn } from './own.js';

/** @typedef {import('../../shared/store.js').State} State */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('../voting.js').Voting} Voting */

/** @param {import('../phone.js').Context} context @param {Voting} voting */
export function createClosedView(context, voting) {
  const { i18n } = context,
    meta = createMeta(i18n),
    question = createQuestion(i18n);
  const lead = el('p', { class: 'lead', 'data-closed': '' }),
    annulled = createAnnulledNotice(i18n, voting),
    own = createOwn(context),
    wait = el('p', { class: 'soft' });
  const check = createCode('check');
  const root = el(
    'section',
    { class: 'view', 'data-view': 'closed' },
    meta.root,
    question.root,
    lead,
    annulled.root,
    own.root,
    wait,
    check.root,
  );
  return {
    root,
    /** @param {State} state @param {View} view @param {{now: number, local: number}} clock */
    update(state, { item, round }, { local }) {
      if (!item) return;
      const standing = standingIn(voting, state, item, round),
        { name, notice, unsent } = own.update(item, standing, local);
      setShown(lead, !annulled.update(item, round, standing));
      setAttr(root, 'data-state', name);
      meta.update(item, round, i18n.t('closed'));
      question.update(item);
      setText(lead, i18n.t(notice || (unsent ? 'closed_unsent' : name === 'draft' ? 'closed_none' : 'closed_mine')));
      const is_withheld = staysHidden(state, item, tallyOf(state, item.id, round));
      setText(wait, is_withheld ? withheldText(i18n, item, round) : i18n.t('closed_wait'));
      check.update(i18n, checkOf(item, round), showsCheckCode(item));
    },
  };
}
