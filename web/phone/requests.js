// What a phone says by ordinary requests, where no socket gets through. Each one proves the voter by itself.

import { long_code } from './identity.js';
import { sealed } from './sealed.js';

/** @typedef {import('../shared/wire.js').Message} Message */

const LIMIT_MS = 8000;
const HELD_MS = 20000; // so long the server holds a hello that would be told nothing new

export const in_the_open = location.protocol === 'http:';

/** @param {string} code @param {() => string} credentials @param {() => string} lang */
export function createRequests(code, credentials, lang) {
  let spare = /** @type {import('./sealed.js').Seal|null} */ (null); // came with the last answer

  /** @param {Message} message a cast, hello, ask or upvote @returns {Promise<Message|null>} null where no answer of the server came */
  return async function post(message, stop = new AbortController()) {
    const limit = setTimeout(() => stop.abort(), LIMIT_MS + (message.tag ? HELD_MS : 0)),
      { signal } = stop,
      path = `/api/workshops/${code}/${/ask|upvote/.test(message.type) ? 'questions' : message.type}`,
      voter = credentials(), // now: the tablet may be in other hands when the number has come
      body = JSON.stringify(message);
    let by = message.tag ? spare : null;
    spare = null;
    try {
      if (in_the_open) by ??= await (await fetch('/api/number', { signal, cache: 'no-store' })).json();
      const answer = await fetch(path + long_code.replace('&', '?'), {
        method: 'POST',
        headers: {
          Authorization: `Bearer ${by ? sealed(by, voter, `${path}\n${body}`) : voter}`,
          'Content-Type': 'application/json',
          'Accept-Language': lang(),
        },
        body,
        signal,
      });
      const said = await answer.json(),
        number = answer.headers.get('Sawt-Number');
      if (by && number) spare = { ...by, number };
      if (/workshop|long-code|archived/.test(said.error?.reason)) return { type: 'bye', ...said.error };
      return answer.ok && said.type ? said : null;
    } catch {
      return null;
    } finally {
      clearTimeout(limit);
    }
  };
}
