// "Kept" means kept. A browser writes localStorage to the disk seconds or a minute later, so a phone that dies meanwhile would come back
// as another voter, without the ballot that it was holding. All that belongs to a workshop is therefore copied into IndexedDB at each
// change, which says when it is on the disk; at the next start the newer of the two holds.

import { openStorage } from '../shared/storage.js';

const SHELF = 'workshops';
const TURN = 'turn'; // counts the changes
const LIMIT_MS = 8000; // some browsers never answer

/** @typedef {Awaited<ReturnType<typeof open>>} Kept */

/** @param {(done: (result: any) => void) => void} work @returns {Promise<any>} null where it fails or hangs */
const tried = (work) =>
  new Promise((done) => {
    setTimeout(() => done(null), LIMIT_MS);
    work(done);
  }).catch(() => null);

/** @returns {Promise<IDBDatabase|null>} */
const openDatabase = () =>
  tried((done) => {
    const asked = indexedDB.open('sawt');
    asked.onupgradeneeded = () => asked.result.createObjectStore(SHELF);
    asked.onsuccess = () => done(asked.result);
    asked.onerror = () => done(null);
  });

/** @param {IDBDatabase|null} database @param {IDBTransactionMode} mode @param {(shelf: IDBObjectStore) => IDBRequest} work */
const inShelf = (database, mode, work) =>
  database &&
  tried((done) => {
    const whole = database.transaction(SHELF, mode, { durability: 'strict' }),
      asked = work(whole.objectStore(SHELF));
    whole.oncomplete = () => done(asked.result);
    whole.onabort = () => done(null);
  });

/** @param {string} namespace */
async function open(namespace) {
  const quick = openStorage(namespace),
    own = /** @type {Set<string>} */ (new Set());
  let database = await openDatabase(),
    writing = /** @type {Promise<void>|null} */ (null),
    moved = false,
    copied = !!database;

  /** Also those of another tab. */
  function keys() {
    for (const name of quick.durable ? Object.keys(localStorage) : [])
      if (name.startsWith(namespace) && !name.includes('.', namespace.length)) own.add(name.slice(namespace.length));
    return [...own];
  }

  /** @param {string} key @param {unknown} value null for none */
  function put(key, value) {
    own.add(key);
    if (value === null) quick.remove(key);
    else quick.set(key, value);
  }

  async function write() {
    const all = () => Object.fromEntries(keys().map((key) => [key, quick.get(key)])),
      copy = () => inShelf(database, 'readwrite', (shelf) => shelf.put(all(), namespace));
    while (moved) {
      moved = false;
      copied = !!(await copy());
      if (copied || !database) continue;
      database = await openDatabase(); // Safari closes it under a page that sleeps
      copied = !!(await copy());
    }
    writing = null;
  }

  /** @param {string} key @param {unknown} value */
  function set(key, value) {
    if (JSON.stringify(value) === JSON.stringify(quick.get(key))) return;
    put(key, value);
    put(TURN, quick.get(TURN) + 1);
    moved = true;
    writing ??= Promise.resolve().then(write);
  }

  const copy = await inShelf(database, 'readonly', (shelf) => shelf.get(namespace));
  if (copy?.[TURN] > quick.get(TURN)) for (const key of [...keys(), ...Object.keys(copy)]) put(key, copy[key] ?? null);

  return {
    get: quick.get,
    set,
    remove: (/** @type {string} */ key) => set(key, null),
    clear: () => keys().forEach((key) => key !== TURN && set(key, null)),
    /** Until all that was set is on the disk; null then. */
    get writing() {
      return writing;
    },
    get durable() {
      return quick.durable || copied;
    },
  };
}

/** @type {Record<string, Promise<Kept>>} */
const opened = {};

/** @param {string} namespace as of `openStorage` */
export const openKept = (namespace) => (opened[namespace] ??= open(namespace));
