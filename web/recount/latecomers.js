// Who came too late to be counted, as the log tells it: behind a locked door, or after the moment that the facilitator chose.

import { orderWithoutNewcomers } from './groups.js';
import { excludeSealed, forgetCount } from './sealed.js';

/** Behind a locked door nobody joins; with `since` those who joined at that entry or later are gone, except on the tablet. @param {import('./replay.js').Context} context @param {any} entry */
export function turnLock(context, entry) {
  context.locked = entry.type === 'lock';
  if (!context.locked) return null;
  for (const [participant, { came, on_tablet }] of context.participants)
    if (!context.has_cards && came >= entry.since && !on_tablet) {
      context.participants.delete(participant);
      context.named.delete(participant);
    }
  orderWithoutNewcomers(context, entry.at);
  return null;
}

/** A closed round (of a secret vote the open one) is counted without these voters, or with all of them again. @param {import('./replay.js').Item} item @param {any} entry @param {number} limit the smallest group */
export function exclude(item, entry, limit) {
  const round = item.rounds[(entry.round ?? item.rounds.length) - 1],
    without = new Set(entry.since === undefined ? [] : (entry.without ?? []));
  // A later round of a Delphi vote is compared with this one.
  const now = item.rounds[item.rounds.length - 1];
  if (item.method === 'delphi' && round !== now && !now.sealed) return 'bad-act';
  if (round?.sealed) return excludeSealed(item, round, entry, without);
  if (round?.status !== 'closed' || (entry.since === undefined ? round.excluded.size : without.size) === 0)
    return 'bad-act';
  if ([...without].some((voter) => !round.ballots.has(voter))) return 'bad-act';
  if (item.secrecy === 'secret' && entry.since !== undefined) {
    if (entry.since !== (round.since ?? entry.since)) return 'bad-act';
    if (Math.min(without.size, round.ballots.size - without.size) < limit) return 'bad-act';
    round.since = entry.since;
  }
  round.excluded = without;
  round.excluded_since = entry.since;
  forgetCount(round);
  return null;
}
