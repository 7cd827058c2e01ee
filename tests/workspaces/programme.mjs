// A programme office: workspaces with their links, and cluster workshops that end with priorities and projects.

import assert from 'node:assert/strict';

import { agendaOf } from '../support/agenda.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { admin, create } from '../support/http.mjs';
import { serverNow } from '../support/server_clock.mjs';

/** A ready line in which a link's key replaces the admin key, for `admin` and `create`. */
export const using = (ready, { key }) => ({ listen: ready.listen, admin_key: key });

/** The JSON of a route under /api, which must succeed. */
export async function api(ready, route, body) {
  const response = await admin(ready, route, body),
    text = await response.text();
  assert.ok(response.ok, `${route}: ${response.status} ${text}`);
  return JSON.parse(text);
}

export const addLink = (ready, role, workspace, label = `Sample ${role}`) =>
  api(ready, 'links', { role, workspace, label });

/** A workspace with a manager link and a viewer link. */
export async function addWorkspace(ready, name) {
  const { id } = await api(ready, 'workspaces', { name });
  return { id, manager: await addLink(ready, 'manager', id), viewer: await addLink(ready, 'viewer', id) };
}

export const addWatchLink = (ready, { code }, more) =>
  api(ready, `workshops/${code}/watch-links`, { label: 'Second room', ...more });

/** The address of a watch link's socket, in the form that `Connection.open` takes. */
export const watched = ({ listen }, { token }) => ({ listen, code: `watch/${token}` });

export const inDays = (days) => new Date(serverNow() + days * 86_400_000).toISOString().slice(0, 10);

export const THEMES = {
  lab: { ar: 'مختبر فحص', en: 'Testing laboratory' },
  skills: { ar: 'تدريب الشباب', en: 'Training young people' },
  brand: { ar: 'علامة مشتركة', en: 'A shared brand' },
};

export const clusterAgenda = (title, more) =>
  agendaOf(
    [
      {
        id: 'priorities',
        kind: 'vote',
        title: { ar: 'ما أولوياتنا؟', en: 'What are our priorities?' },
        method: 'dots',
        params: { dots: 6, cap: 6, seats: 2 },
        options: Object.entries(THEMES).map(([id, text]) => ({ id, text })),
      },
    ],
    { title, sample: true, languages: ['ar', 'en'], ...more },
  );

/** Opens a vote, casts one ballot for each participant, and closes it. */
export async function holdVote(workshop, desk, item, ballots, { reveal = true } = {}) {
  await desk.act('open', { item });
  for (const ballot of ballots) {
    const voter = await connect(workshop, {});
    assert.equal((await voter.cast(item, ballot)).type, 'receipt');
    voter.close();
  }
  await desk.act('close', { item });
  if (reveal) await desk.act('reveal', { item });
}

/**
 * Votes on the priorities, then lets one working group for each of the first two write projects.
 * @param {{points?: Record<string, number>, projects?: object[][], money?: string, reveal?: boolean}} [day] `reveal` is for
 *   the group work
 */
export async function holdClusterDay(workshop, day = {}) {
  const {
    points = { lab: 3, skills: 2, brand: 1 },
    projects = [
      [{ what: 'Buy a tester', lead: 'Chamber (sample)', by: inDays(-30), cost: 'b' }],
      [{ what: 'Run a course', by: inDays(200), cost: 'a' }],
    ],
    money = 'EUR',
    reveal = true,
  } = day;
  const desk = await Facilitator.open(workshop);
  await holdVote(workshop, desk, 'priorities', [{ points }]);
  const chosen = Object.keys(points).toSorted((a, b) => points[b] - points[a]);
  const what = {
    id: 'groups',
    kind: 'vote',
    title: { ar: 'مشاريع مجموعات العمل', en: 'Working groups’ projects' },
    method: 'sheets',
    params: { each: 3, costs: [10000, 50000, 250000], money },
    options: projects.map((_, at) => ({
      id: String(at + 1),
      text: THEMES[chosen[at]],
      from: [{ item: 'priorities', round: 1, options: [chosen[at]] }],
    })),
  };
  // A copy has the item already, without working groups.
  const exists = desk.welcome.workshop.items.some(({ id }) => id === what.id);
  await desk.act(exists ? 'replace' : 'add', { what, ...(exists && { item: what.id }) });
  const sheets = projects.map((written, at) => ({ table: String(at + 1), after: 0, sheets: written }));
  await holdVote(workshop, desk, 'groups', sheets, { reveal });
  desk.close();
}

/** Creates a cluster's workshop with a link's key, and holds it. @param {Parameters<typeof holdClusterDay>[1]} [day] */
export async function heldWorkshop(ready, title, day) {
  const workshop = await create(ready, clusterAgenda(title));
  await holdClusterDay(workshop, day);
  return workshop;
}
