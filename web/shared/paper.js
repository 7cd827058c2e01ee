// What every page needs to know about paper ballots. Pure.

/** Whether the vote's current round refuses phones. @param {import('./wire.js').Item | null | undefined} item */
export const isPaperOnly = (item) => item?.rounds?.[item.round - 1]?.paper === 'only';

/** Spoiled papers count as abstentions do, but a notice reports them. @param {{empty: number, spoiled?: number}} turnout */
export const abstentionsIn = ({ empty, spoiled = 0 }) => empty - spoiled;
