// Whether a workshop holds nothing but the facilitator's own test. Pure.

import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { ballotsIn } from '../state/ui.js';

/** The facilitator's own phone, and perhaps a colleague's. Each has one ballot. */
const TEST_PHONES_MAX = 2;

/** @param {State} state */
const allRounds = (state) =>
  itemsInOrder(state).flatMap((item) => (item.rounds ?? []).map((record) => ({ item, record })));

/** In every round, annulled ones too. @param {State} state */
export const ballotsInWorkshop = (state) =>
  allRounds(state).reduce((sum, { item, record }) => sum + ballotsIn(state, item, record.round), 0);

/** The room has not arrived. @param {State} state */
export const hasOnlyTestPhones = ({ room }) => room.voters > 0 && room.voters <= TEST_PHONES_MAX;

/** Papers, raised hands and the tablet stand for people who have not joined, so they rule a test out. @param {State} state */
export function isOwnTest(state) {
  if (!hasOnlyTestPhones(state) || state.workshop?.archived) return false;
  const ballots = ballotsInWorkshop(state),
    has_other_voters = allRounds(state).some(({ item, record }) => {
      const { paper, hands, tablet } = tallyOf(state, item.id, record.round)?.channels ?? record.channels ?? {};
      return paper || hands || tablet || record.piles?.length || record.flip_chart || record.excluded;
    });
  return ballots > 0 && ballots <= TEST_PHONES_MAX && !has_other_voters;
}
