// Who came too late to be counted, as the log tells it: behind a locked door, or after the moment that the facilitator chose.

import { excludeSealed } from './sealed.js';

/** Behind a locked door nobody joins; with `since` those who joined at that entry or later are gone, except on the tablet. @param {import('./recount.js').Context} context @param {any} entry */
export function turnLock(context, entry) {
  context.locked = entry.type === 'lock';
  if (!context.locked || entry.since === undefined || context.has_cards) return null;
  for (const [participant, { came, on_tablet }] of context.participants)
    if (came >= entry.since && !on_tablet) {
      context.participants.delete(participant);
      context.named.delete(participant);
    }
  return null;
}

/** A closed round (of a secret vote the open one) is counted without these voters, or with all of them again. @param {import('./recount.js').Item} item @param {any} entry */
export function exclude(item, entry) {
  const round = item.rounds[(entry.round ?? item.rounds.length) - 1],
    without = new Set(entry.since === undefined ? [] : (entry.without ?? []));
  if (round?.sealed) return excludeSealed(round, entry, without);
  if (round?.status !== 'closed' || (entry.since === undefined ? round.excluded.size : without.size) === 0)
    return 'bad-act';
  if ([...without].some((voter) => !round.ballots.has(voter))) return 'bad-act';
  round.voters = (round.voters ?? 0) + round.excluded.size - without.size;
  round.excluded = without;
  return null;
}
