// How a page shows that it has a key. The key itself never travels: the server gives a number, and the page answers it with what only
// the key can make. What the server tells of other keys comes veiled in the same way. Browsers offer these functions only over
// https, and a hall's laptop is reached by plain http; so they are brought along.

import { hmac } from '@noble/hashes/hmac';
import { sha256 } from '@noble/hashes/sha2';
import { fromBase64, toBase64 } from './bytes.js';
import { whilePending } from './pending.js';

const encoder = new TextEncoder();

/** @param {string} key @param {string[]} lines */
const stream = (key, ...lines) => hmac(sha256, encoder.encode(key), encoder.encode(lines.join('\n')));

/** @param {Uint8Array} bytes */
export const toBase64url = (bytes) => toBase64(bytes).replace(/[+/=]/g, (sign) => ({ '+': '-', '/': '_' })[sign] ?? '');

/** @param {string} key @param {string[]} lines that are asked */
export const answerTo = (key, ...lines) => toBase64url(stream(key, ...lines));

/** Veils bytes, or takes the veil away. @param {string} key @param {string} number @param {Uint8Array} bytes */
function change(key, number, bytes) {
  for (let at = 0; at < bytes.length; at += 32) {
    const part = stream(key, number, String(at / 32));
    for (let i = at; i < Math.min(bytes.length, at + 32); i += 1) bytes[i] ^= part[i - at];
  }
  return bytes;
}

/** @param {string} key @param {string} number @param {string} text */
export const veiled = (key, number, text) => toBase64(change(key, number, encoder.encode(text)));

/** @typedef {{number: string, veiled: string}} Veiled */

/** @param {string} key @param {any} value as it came: veiled, or as a server tells it to whoever sent a key @returns {any} */
export function unveiled(key, value) {
  const bytes = fromBase64(value?.veiled);
  return bytes ? JSON.parse(new TextDecoder().decode(change(key, value.number, bytes))) : value;
}

/** A body is signed as the bytes that are sent, since a file need not be UTF-8. @param {string} key @param {string[]} lines @param {RequestInit['body']} body */
function answerToRequest(key, lines, body) {
  const bytes = body instanceof Uint8Array ? body : encoder.encode(String(body ?? ''));
  if (bytes.length === 0) return answerTo(key, ...lines);
  const head = encoder.encode(`${lines.join('\n')}\n`);
  return toBase64url(hmac.create(sha256, encoder.encode(key)).update(head).update(bytes).digest());
}

/** The start of an access link's key, which names the link and is no secret; "" for any other key. @param {string} key */
export const linkPrefix = (key) => /^(manager|viewer)-[\da-f]{8}-/.exec(key)?.[0] ?? '';

/** A request that shows a key by a ticket, which is good for it alone. @param {string} key @param {string} path @param {RequestInit} [init] */
export const fetchWith = (key, path, init = {}) => whilePending(fetchWithTicket(key, path, init));

/** @param {string} key @param {string} path @param {RequestInit} init */
async function fetchWithTicket(key, path, init) {
  const { number } = await (await fetch('/api/number', { cache: 'no-store', signal: init.signal })).json(),
    ticket = `${number}.${linkPrefix(key)}${answerToRequest(key, [number, init.method ?? 'GET', path], init.body)}`;
  return fetch(path, { cache: 'no-store', ...init, headers: { ...init.headers, Authorization: `Bearer ${ticket}` } });
}
