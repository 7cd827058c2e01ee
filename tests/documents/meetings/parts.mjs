// What the sample meetings share. All of their content is invented.

import { StrategyDay } from '../../plan/strategy_day.mjs';

export const text = (ar, en) => ({ ar, en });

/** @param {Record<string, [string, string]>} texts Arabic and English, by id */
export const optionsOf = (texts) => Object.entries(texts).map(([id, pair]) => ({ id, text: text(...pair) }));

export const groupsOf = (texts) => optionsOf(texts).map(({ id, text: name }) => ({ id, name }));

export const vote = (id, title, method, more) => ({ id, kind: 'vote', title: text(...title), method, ...more });

export const motion = (id, title, more) =>
  vote(id, title, 'plurality', { options: optionsOf({ y: ['نعم', 'Yes'], n: ['لا', 'No'] }), in_favour: 'y', ...more });

/** One ballot for each letter, which is an option's id. */
export const choices = (ids) => [...ids].map((choice) => ({ choice }));

/** One ballot for each string of option ids. */
export const approvals = (...ballots) => ballots.map((ids) => ({ approve: [...ids] }));

export const from = (item, ...options) => [{ item, round: 1, options }];

/** @param {(string | null)[]} members the group of each participant */
export const start = (t, title, agenda, members) =>
  StrategyDay.open(t, { title: text(...title), languages: ['ar', 'en'], ...agenda }, members);
