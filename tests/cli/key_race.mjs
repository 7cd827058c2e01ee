// Several who have the desk's key ask for new keys in the same moment.

import assert from 'node:assert/strict';

import { newKeys } from '../../web/desk/access/new_keys.js';

/** One of them asks at each of these servers. Exactly one wins, and only that one's key opens anything, anywhere. */
export async function raceForKeys(servers, { code, keys }) {
  const at = `/api/workshops/${code}`,
    wishes = servers.map(() => newKeys());
  /** A node that cannot tell just now is asked again. */
  async function statusOf({ listen }, what, key, body) {
    const headers = { authorization: `Bearer ${key}`, connection: 'close' },
      answer = await fetch(`http://${listen}${at}/${what}`, { method: body ? 'POST' : 'GET', headers, body });
    await answer.arrayBuffer();
    return answer.status === 503 ? statusOf({ listen }, what, key, body) : answer.status;
  }
  const told = await Promise.all(servers.map((one, i) => statusOf(one, 'keys', keys.facilitator, wishes[i].body)));
  const tried = [...wishes.map(({ key }) => key), keys.facilitator, keys.organiser],
    opensAt = (one) => Promise.all(tried.map((key) => statusOf(one, 'results', key))),
    winner = (await opensAt(servers[0])).indexOf(200);
  // The winner too hears 401, where its first answer was that nobody could tell.
  assert.deepEqual(
    told.filter((_, i) => i !== winner),
    Array(servers.length - 1).fill(401),
  );
  for (const one of new Set(servers))
    assert.deepEqual(
      await opensAt(one),
      tried.map((_, i) => (i === winner ? 200 : 401)),
    );
  return wishes[winner].key;
}
