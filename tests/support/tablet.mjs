// The shared tablet, which gives each person a new identity.

import { Voter } from './client.mjs';

/**
 * Holds a vote in which the last people use the tablet, one after another.
 * @param {import('../plan/strategy_day.mjs').StrategyDay} day @param {string} item @param {object[]} ballots
 * @param {(string | null)[]} groups of those who use the tablet
 */
export async function holdWithTablet(day, item, ballots, groups) {
  const [key] = new URLSearchParams(new URL(day.desk.welcome.pages.tablet.url).hash.slice(1)).values(),
    users = groups.map((group) => new Voter(day.running, group, key));
  for (const user of users) await user.start();
  day.hall.push(...users);
  await day.holds(item, ballots);
  for (const user of day.hall.splice(day.hall.length - users.length)) user.stop();
}
