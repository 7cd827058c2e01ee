// The ids in results by group that are not groups of the agenda.

/** Among the merged groups, the ballots that a reopened round does not count for their own group. */
export const UNGROUPED_BALLOTS = '.reopened';

/** The message that names each of them. @type {Map<string, string>} */
export const SPECIAL_GROUP_NAMES = new Map([
  ['', 'no_group'],
  ['none', 'no_group'],
  ['others', 'other_groups'],
  [UNGROUPED_BALLOTS, 'ungrouped_ballots'],
]);
