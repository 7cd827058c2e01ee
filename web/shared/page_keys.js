// The keys of the desk, the wall and the records. A key comes in the fragment of an address, is kept by the browser and leaves the
// address at once: what is mirrored to a projector has its address bar on the wall. So a reload and the printed address both work.

import { openStorage } from './storage.js';
import { cleanPasted } from './text_input.js';

const kept = openStorage('sawt.key.');
/** The keys that this page has stored for its links. Another tab may have reset them since. */
const offered = new Set();

/** @param {string} path */
const placeOf = (path) => path.replace(/\/$/, '');

/** The key of this page, "" where there is none. @param {string} [view] tells pages with the same path apart */
export function keyOfPage(view = '') {
  const { pathname, search, hash } = location,
    pasted = new URLSearchParams(hash.slice(1)).get('key'),
    given = pasted && cleanPasted(pasted),
    place = placeOf(pathname) + view;
  if (given && given !== kept.get(place)) kept.set(place, given);
  // Where the browser keeps nothing, a reload needs the key in the address.
  if (given && kept.durable) history.replaceState(history.state, '', pathname + search);
  // Another key was typed into the address, or came to this browser from the desk.
  addEventListener('hashchange', () => location.reload());
  addEventListener('storage', ({ key, newValue }) => {
    if (key === `sawt.key.${place}` && newValue) location.reload();
  });
  return given ?? kept.get(place) ?? '';
}

/**
 * A page of this server as this browser reaches it. Its key goes ahead, so that it stands in no link: a browser shows where a link
 * leads. The wall's window and the desk must be of one origin to hear each other.
 * @param {string|undefined} address with its key
 */
export function nearby(address) {
  if (!address) return null;
  const { pathname, search, hash } = new URL(address, location.href),
    key = new URLSearchParams(hash.slice(1)).get('key'),
    place = placeOf(pathname);
  if (key && key !== kept.get(place) && !(offered.has(key) && kept.get(place))) kept.set(place, key);
  offered.add(key);
  return pathname + search + (kept.durable ? '' : hash);
}

const EXPECTED = 'expected'; // a new key of this page, of which the server has not said yet that it holds

/** @param {string} key */
export const expectKey = (key) => kept.set(EXPECTED, { place: placeOf(location.pathname), key });

/** The page began anew with a new key, and nobody was told yet. */
export function hasNewKeys() {
  const has = history.state?.new_keys === true;
  if (has) history.replaceState(null, '');
  return has;
}

/** The old key is wrong: the new one takes its place, and the page begins anew. @returns {boolean} whether there is one */
export function takeExpectedKey() {
  const expected = kept.get(EXPECTED);
  if (expected?.place !== placeOf(location.pathname)) return false;
  kept.remove(EXPECTED);
  kept.set(expected.place, expected.key);
  history.replaceState({ new_keys: true }, '');
  if (kept.durable) location.reload();
  else location.hash = `key=${expected.key}`; // which loads the page again
  return true;
}
