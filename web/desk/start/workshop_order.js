// The order of workshops on the start page. Pure.

/** Running, then planned with the next one first, then other drafts and held ones, each with the newest first. @param {Listed} one @returns {[number, number]} */
function placeOf({ state, planned, held, created }) {
  if (state === 'running') return [0, -created];
  if (state === 'held') return [3, -(held ?? created)];
  return planned ? [1, Date.parse(planned)] : [2, -created];
}

/** @param {Listed[]} workshops @returns {Listed[]} */
export const inListOrder = (workshops) =>
  workshops
    .map((one) => ({ one, place: placeOf(one) }))
    .sort((a, b) => a.place[0] - b.place[0] || a.place[1] - b.place[1])
    .map(({ one }) => one);
