// A weighted total is exact, so a weight that only a few people have can be found in it: 12 1/2 has the one ballot that weighs 1 1/2. The
// total is the decision and cannot be blurred. So the facilitator is told while weights can be changed, or the result kept from the wall.

import { toNumber } from '../../shared/numbers.js';

/**
 * @param {State} state @param {Item} item
 * @returns {import('../../shared/wire.js').Group[]} those whose weight fewer people have than the workshop's limit
 */
export function rareWeights({ workshop, room }, { id, params, status }) {
  const by_shares = params?.group_mode === 'share',
    who = status === 'closed' && room.item === id ? 'voted' : 'voters';
  const parts = (workshop?.groups ?? []).map((group) => ({
    group,
    weight: toNumber((params?.group_weights ? params.group_weights[group.id] : group.weight) ?? (by_shares ? 0 : 1)),
    people: room.groups?.find((one) => one.id === group.id)?.[who] ?? 0,
  }));
  const counted = parts.filter(({ weight, people }) => weight > 0 && people > 0);
  return counted
    .filter((one) => {
      const alike = by_shares ? [one] : counted.filter(({ weight }) => weight === one.weight);
      return (
        alike.length < counted.length &&
        alike.reduce((all, { people }) => all + people, 0) < (workshop?.group_limit ?? 1)
      );
    })
    .map(({ group }) => group);
}
