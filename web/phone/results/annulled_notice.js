// Tells a voter whose ballot was annulled, and who missed the new vote, that the result lacks their ballot.

import { el, setShown, setText } from '../../shared/dom.js';
import { annulledBallotOf } from '../annulled_ballot.js';

/** @param {import('../../shared/i18n.js').I18n} i18n @param {import('../voting.js').Voting} voting */
export function createAnnulledNotice(i18n, voting) {
  const root = el('p', { class: 'notice', 'data-part': 'annulled-ballot' });
  return {
    root,
    /**
     * @param {import('../../shared/wire.js').Item} item @param {number} round @param {import('../voting.js').Standing} standing
     * @returns {boolean} whether it is shown. A ballot that is on its way or was refused has its own notice
     */
    update(item, round, standing) {
      const is_shown = standing.name === 'draft' && !!annulledBallotOf(voting.receipts(), item, round);
      setShown(root, is_shown);
      setText(root, is_shown ? i18n.t('earlier_not_counted') : '');
      return is_shown;
    },
  };
}
