// Reminds the facilitator of an election that left seats unfilled.

import { describeRound } from '../../shared/current_round.js';
import { itemsInOrder } from '../../shared/store.js';
import { Banner } from '../components/banner.jsx';
import { useDesk } from '../components/context.js';
import { decisionOf, hasOutcome } from '../ideas/outcomes.js';
import { tiedIn } from '../ideas/runoff.js';
import { currentItem, isCarrying } from '../state/ui.js';

/** @param {State} state @param {Item} item */
function unfilledSeats(state, item) {
  const decision = item.role === 'election' && hasOutcome(item) && decisionOf(state, item);
  return decision ? (item.params?.seats ?? 1) - (decision.options?.length ?? 0) : 0;
}

/** @param {Item} election */
const keyOf = ({ id, check }) => `${id}/seats/${check}`;

export function UnfilledSeats() {
  const { t, i18n, state, ui, commands, change } = useDesk(),
    current = ui.mode === 'present' ? currentItem(state, ui) : null;
  /** @param {Item} item */
  const isInHand = (item) =>
    current === item
      ? !describeRound(item).is_public || isCarrying(state, ui)
      : current?.runoff_of?.item === item.id && current.status !== 'closed';
  const election = itemsInOrder(state).find(
    (item) => unfilledSeats(state, item) > 0 && !isInHand(item) && !ui.passed.includes(keyOf(item)),
  );
  if (!election || ui.mode === 'prepare' || state.workshop?.archived || state.workshop?.self_paced) return null;
  const is_tied = tiedIn(state, election).length > 0;
  const resume = () => {
    change({ mode: 'present', selected: election.id });
    if (is_tied) commands.carry(election);
  };
  return (
    <Banner
      data-part="unfilled-seats"
      text={t('seats_unfilled', { title: i18n.pick(election.title).text, count: unfilledSeats(state, election) })}
      list={[
        (is_tied || current !== election) && {
          act: 'fill-seats',
          label: t(is_tied ? 'act_settle_tie' : 'seats_return'),
          run: resume,
        },
        { act: 'leave-seats', label: t('seats_leave'), run: () => change({ passed: [...ui.passed, keyOf(election)] }) },
      ]}
    />
  );
}
