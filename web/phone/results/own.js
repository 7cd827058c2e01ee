// What I said in a vote that is over: as it was counted, as it waits or was refused, or as I left it without sending. Where a text was
// changed and the change did not arrive, both stand there: what somebody wrote can still be read and copied.

import { el, setShown } from '../../shared/dom.js';
import { keyOf } from '../drafts.js';
import { createSlip } from '../slip.js';

/** @typedef {import('../voting.js').Standing} Standing */

/**
 * The server sends only a voter's newest ballot in a vote, so that of an earlier round comes from this phone's receipts.
 * @param {import('../voting.js').Voting} voting @param {import('../../shared/store.js').State} state
 * @param {import('../../shared/wire.js').Item} item @param {number} round
 */
export function standingIn(voting, state, item, round) {
  const newest = state.mine[item.id],
    key = keyOf(item, round),
    receipt = newest?.round > round && voting.receipts()[key];
  if (!receipt) return voting.standing(item, round, newest);
  const { id = '', entry, code } = receipt;
  return voting.standing(item, round, { round, id, entry, code, ballot: voting.sent()[key] ?? {} });
}

/** @param {Pick<import('../phone.js').Context, 'i18n'|'kindOf'>} context */
export function createOwn({ i18n, kindOf }) {
  const slip = createSlip(i18n, kindOf),
    lost = createSlip(i18n, kindOf);
  return {
    root: el('div', { class: 'later' }, slip.root, lost.root),
    /**
     * @param {import('../../shared/wire.js').Item} item @param {Standing} standing @param {number} local the phone's time
     * @param {(name: Standing['name']) => boolean} [wanted] whether the view needs the slip of a ballot that is not lost
     * @returns {{name: Standing['name'], unsent: boolean, stale: boolean}} `stale`: an earlier vote counts, a change of it was not sent
     */
    update(item, standing, local, wanted = () => true) {
      const counts = standing.name === 'draft' && !!standing.mine,
        name = counts ? 'counted' : standing.name;
      const stale = counts && standing.touched,
        unsent = name === 'draft' && standing.touched;
      setShown(slip.root, unsent || (name !== 'draft' && wanted(name)));
      slip.update(item, { ...standing, name }, standing.pending ? local - standing.pending.at : 0);
      const written = stale && ['texts', 'sheets'].includes(item.form?.ballot ?? '');
      setShown(lost.root, written);
      if (written) lost.update(item, standing, 0);
      return { name, unsent, stale };
    },
  };
}
