// What a phone says by ordinary requests, where no socket gets through. Each one proves the voter by itself.

import { long_code } from './identity.js';

/** @typedef {import('../shared/wire.js').Message} Message */
/** @typedef {import('../shared/channel.js').Offer} Offer */

const LIMIT_MS = 8000;
const HELD_MS = 20000; // so long the server holds a hello that would be told nothing new

/**
 * @param {string} code @param {() => string} credentials @param {() => string} lang
 * @param {() => typeof import('../shared/channel.js')|null} encryption null until it has loaded
 */
export function createRequests(code, credentials, lang, encryption) {
  let next = /** @type {Offer|null} */ (null); // came with the last answer

  /**
   * @param {Message} message a cast, hello, ask or upvote @param {{stop?: AbortController, spare_bytes?: number}} [options]
   * @returns {Promise<Message|null>} null where no answer of the server came
   */
  return async function post(message, { stop = new AbortController(), spare_bytes } = {}) {
    const library = encryption();
    if (!library) return null;
    const limit = setTimeout(() => stop.abort(), LIMIT_MS + (message.tag ? HELD_MS : 0)),
      path = `/api/workshops/${code}/${/ask|upvote/.test(message.type) ? 'questions' : message.type}`,
      offer = message.tag ? next : null;
    next = null;
    try {
      const answer = await library.fetchEncrypted(
        credentials(),
        path + long_code.replace('&', '?'),
        { method: 'POST', headers: { 'Accept-Language': lang() }, body: JSON.stringify(message), signal: stop.signal },
        { spare_bytes, offer, onOffer: (one) => void (next = one) },
      );
      const said = await answer.json();
      if (/workshop|long-code|archived/.test(said.error?.reason)) return { type: 'bye', ...said.error };
      return answer.ok && said.type ? said : null;
    } catch {
      return null;
    } finally {
      clearTimeout(limit);
    }
  };
}
