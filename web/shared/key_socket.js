// The connection of a page that has a key: the desk, the wall, the records.

import { openSocketChannel } from './channel.js';
import { fetchWith } from './key_request.js';
import { connect, socketUrl } from './socket.js';
import { withWholeResults } from './whole_results.js';
import { HELLO } from './wire.js';

/** @typedef {import('./wire.js').Message} Message */

const FETCH_MS = 60000; // a request that a router has forgotten never fails by itself

/**
 * The complete tally of one round.
 * @param {{code: string, key: string, role: string}} page
 * @param {{item: string, round: number}} wanted
 * @returns {Promise<import('./wire.js').Tally>}
 */
export async function fetchTally({ code, key, role }, { item, round }) {
  const patience = new AbortController(),
    path = `/api/workshops/${code}/round?role=${role}&item=${item}&round=${round}`;
  setTimeout(() => patience.abort(), FETCH_MS);
  return (await fetchWith(key, path, { signal: patience.signal })).json();
}

/**
 * @param {object} place
 * @param {string} place.code
 * @param {string} place.key
 * @param {'facilitator'|'stage'|'organiser'|'assistant'} place.role
 * @param {() => object} place.hello what else is said of this page
 * @param {(message: Message) => void} place.onMessage
 * @param {(state: import('./socket.js').State) => void} place.onState
 */
export function connectWith({ code, key, role, hello, onMessage, onState }) {
  const results = withWholeResults(onMessage, (tally) => fetchTally({ code, key, role }, tally));
  return connect({
    url: `${socketUrl(code)}?box`,
    openChannel: openSocketChannel,
    hello: () => ({ type: HELLO, role, key, ...hello() }),
    onMessage: (message) => results.hear(message),
    onState(state) {
      if (state.phase === 'ended') results.stop();
      onState(state);
    },
  });
}
