// The connection of a page that has a key: the desk, the wall, the records.

import { answerTo, fetchWith, unveiled } from './shown_key.js';
import { connect, socketUrl } from './socket.js';
import { withWholeResults } from './whole_results.js';
import { HELLO } from './wire.js';

/** @typedef {import('./wire.js').Message} Message */

const FETCH_MS = 60000; // a request that a router has forgotten never fails by itself

/**
 * @param {object} place
 * @param {string} place.code
 * @param {string} place.key
 * @param {'facilitator'|'stage'|'organiser'} place.role
 * @param {() => object} place.hello what else is said of this page
 * @param {(message: Message) => void} place.onMessage
 * @param {(state: import('./socket.js').State) => void} place.onState
 */
export function connectWith({ code, key, role, hello, onMessage, onState }) {
  const results = withWholeResults(onMessage, async ({ item, round }) => {
    const patience = new AbortController(),
      path = `/api/workshops/${code}/round?role=${role}&item=${item}&round=${round}`;
    setTimeout(() => patience.abort(), FETCH_MS);
    return (await fetchWith(key, path, { signal: patience.signal })).json();
  });
  return connect({
    url: `${socketUrl(code)}?number`,
    hello: (asked) => asked && { type: HELLO, role, proof: answerTo(key, asked.number, role, code), ...hello() },
    onMessage: (message) => results.hear(message.pages ? { ...message, pages: unveiled(key, message.pages) } : message),
    onState(state) {
      if (state.phase === 'ended') results.stop();
      onState(state);
    },
  });
}
