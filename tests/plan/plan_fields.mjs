// Short ways to write the plan's register in tests.

import { readJson } from '../support/http.mjs';

const PLACE = /^(?<subject>[^:]+):(?:(?<row>indicator|funding)\/(?<id>[^/]+)\/)?(?<field>\w+)(?:\/(?<key>.+))?$/u;

/**
 * The `set` of a `register` command. A target without a key is the first one.
 * @param {Record<string, string>} values by "SUBJECT:[ROW/ID/]FIELD[/KEY]", as in "strategy:indicator/1/reading/2026-06"
 */
export const planChanges = (values) => ({
  changes: Object.entries(values).map(([place, value]) => {
    const { subject, row, id, field, key = field.startsWith('target') ? '0' : undefined } = PLACE.exec(place).groups;
    return { subject, ...(row && { [row]: id }), field, ...(key && { key }), value };
  }),
});

/** @param {import('../support/client.mjs').Facilitator} desk @param {Record<string, string>} values as in `planChanges` */
export const setPlan = (desk, values, base = 0) => desk.act('register', { base, set: planChanges(values) });

/** Each has only its planned projects. @param {import('../support/http.mjs').Workshop} workshop */
export const objectivesOf = async (workshop) =>
  (await readJson(workshop, 'register')).objectives.map((objective) => ({
    ...objective,
    projects: objective.projects.filter(({ planned }) => planned),
  }));

/**
 * Records a project's progress for the server's day.
 * @param {{running: import('../support/http.mjs').Workshop, desk: import('../support/client.mjs').Facilitator}} day
 * @param {string} subject @param {Record<string, string>} values by field, such as `status`
 */
export async function recordProgress({ running, desk }, subject, values) {
  const { today, entry } = await readJson(running, 'register'),
    changes = Object.entries(values).map(([field, value]) => ({ subject, field, key: today, value }));
  return desk.act('register', { base: entry, set: { changes } });
}
