// What every page needs to know about paper ballots. Pure.

/** Whether the vote's current round refuses phones. @param {import('./wire.js').Item | null | undefined} item */
export const isPaperOnly = (item) => item?.rounds?.[item.round - 1]?.paper === 'only';

/** Spoiled papers count as abstentions do, but a notice reports them. @param {{empty: number, spoiled?: number}} turnout */
export const abstentionsIn = ({ empty, spoiled = 0 }) => empty - spoiled;

/** Other votes are entered in the shared tablet's form. @param {import('./wire.js').Item} item */
export const hasPaperBallot = ({ form, secrecy }) =>
  ['choice', 'approval', 'dots'].includes(form?.ballot ?? '') && secrecy !== 'named';

/**
 * Whether people write their group on paper. The tablet's form needs a required group even in a secret vote.
 * @param {import('./store.js').State} state @param {import('./wire.js').Item} item
 */
export function writesGroup({ workshop }, item) {
  if (!workshop?.groups?.length || item.method === 'sheets') return false;
  return item.secrecy !== 'secret' || (!hasPaperBallot(item) && workshop.group_required !== false);
}
