// Several who have the desk's key ask for new keys in the same moment.

import assert from 'node:assert/strict';

import { newKeys } from '../../web/desk/new_keys.js';
import { get } from '../kill/program.mjs';

/** One of them asks at each of these servers. Exactly one wins, and only that one's key opens anything, anywhere. */
export async function raceForKeys(servers, { code, keys }) {
  const at = `/api/workshops/${code}`,
    known = Buffer.from(JSON.parse((await get(servers[0], '/api/number')).text).public, 'base64'),
    wishes = servers.map(() => newKeys(known));
  /** A node that cannot tell just now is asked again. */
  async function statusOf({ listen }, what, key, body) {
    const headers = { authorization: `Bearer ${key}`, connection: 'close' },
      answer = await fetch(`http://${listen}${at}/${what}`, { method: body ? 'POST' : 'GET', headers, body });
    await answer.arrayBuffer();
    return answer.status === 503 ? statusOf({ listen }, what, key, body) : answer.status;
  }
  const told = await Promise.all(servers.map((one, i) => statusOf(one, 'keys', keys.facilitator, wishes[i].body)));
  assert.deepEqual([...told].sort(), [200, ...servers.slice(1).map(() => 401)]);
  const tried = [...wishes.map(({ key }) => key), keys.facilitator, keys.organiser];
  for (const one of new Set(servers))
    assert.deepEqual(await Promise.all(tried.map((key) => statusOf(one, 'results', key))), [...told, 401, 401]);
  return wishes[told.indexOf(200)].key;
}
