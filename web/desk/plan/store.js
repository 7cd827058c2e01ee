// Saves the plan's fields. What is typed stays in the browser until the server has it, so that neither a reload, a lost
// connection nor somebody else's edit loses it.

import { valuesOf } from './outline.js';

/** @typedef {import('./outline.js').Outline} Outline */
/**
 * @typedef {object} Draft
 * @property {string} typed
 * @property {number} base the last entry that the user had seen
 * @property {string} [value] absent while it cannot be saved
 * @property {string} [problem]
 * @property {string} [sent] a value that the server may have without our knowing
 */
/** @typedef {{load: () => Promise<Outline>, save: (base: number, set: Record<string, string>) => Promise<{entry: number}>}} Server */
/** @typedef {ReturnType<typeof createPlanStore>} PlanStore */

/** Every save is an entry of the log. */
const PAUSE_MS = 3000;
const RETRY_MS = 5000;
const COMMAND_LENGTH_MAX = 10_000;

/** @param {Server} server @param {Pick<import('../../shared/storage.js').Storage, 'get' | 'set'>} storage */
export function createPlanStore(server, storage) {
  /** @type {Record<string, Draft>} */
  const drafts = storage.get('drafts') ?? {};
  /** @type {Set<() => void>} */
  const listeners = new Set();
  let outline = /** @type {Outline | null} */ (null),
    failure = '',
    working = Promise.resolve(),
    /** @type {ReturnType<typeof setTimeout> | undefined} */ timer;
  const changed = () => listeners.forEach((listener) => listener());

  /** Another tab may have drafts of other fields. @param {string} key @param {Draft} [draft] */
  function keep(key, draft) {
    const stored = storage.get('drafts') ?? {};
    for (const all of [drafts, stored])
      if (draft) all[key] = draft;
      else delete all[key];
    storage.set('drafts', stored);
  }

  /** @param {string} key @returns {string | undefined} what somebody else has saved there meanwhile */
  function conflictAt(key) {
    const [field, draft] = [outline?.fields[key], drafts[key]];
    return field && draft && field.entry > draft.base && field.value !== draft.value ? field.value : undefined;
  }

  async function load() {
    const loaded = await server.load();
    if (outline && loaded.entry < outline.entry) return;
    outline = loaded;
    for (const [key, draft] of Object.entries(drafts)) {
      const { value = '', entry = 0 } = loaded.fields[key] ?? {};
      if (value === draft.value) keep(key);
      else if (value === draft.sent && entry > draft.base) keep(key, { ...draft, base: entry });
    }
  }

  const unsaved = () => Object.keys(drafts).filter((key) => !drafts[key].problem && conflictAt(key) === undefined);

  /** Saves fields that have the same base. @param {string[]} keys */
  async function saveSome(keys) {
    const { base } = drafts[keys[0]];
    /** @type {Record<string, string>} */
    const set = {};
    // Cleared fields go last, so that a move is never left with its text in neither place.
    for (const key of keys.sort((a, b) => Number(!drafts[a].value) - Number(!drafts[b].value))) {
      if (drafts[key].base !== base) continue;
      const value = drafts[key].value ?? '';
      if (Object.keys(set).length > 0 && JSON.stringify(set).length + value.length > COMMAND_LENGTH_MAX) break;
      set[key] = value;
      keep(key, { ...drafts[key], sent: value });
    }
    try {
      await server.save(base, set);
    } catch (error) {
      const { reason, message } = /** @type {import('../start/admin_api.js').ApiError} */ (error);
      if (reason === 'bad-act' || reason === 'bad-message')
        for (const key of Object.keys(set)) keep(key, { ...drafts[key], problem: message });
      else if (reason !== 'overtaken') throw error;
    }
    await load();
  }

  /** Loads what others have saved, and with `saves`, saves what can be. @param {boolean} saves */
  function sync(saves) {
    if (saves) clearTimeout(timer);
    working = working.then(async () => {
      try {
        await load();
        while (saves && unsaved().length > 0) await saveSome(unsaved());
        failure = '';
      } catch (error) {
        failure = /** @type {Error} */ (error).message;
        if (unsaved().length > 0) saveAfter(RETRY_MS);
      }
      changed();
    });
    return working;
  }

  /** @param {number} ms */
  function saveAfter(ms) {
    clearTimeout(timer);
    timer = setTimeout(() => sync(true), ms);
  }

  /** @param {string} key @param {string} typed @param {import('./typed_value.js').Reading} reading */
  function type(key, typed, reading) {
    const { base = outline?.entry ?? 0, sent } = drafts[key] ?? {};
    keep(key, { typed, base, sent, ...reading });
    saveAfter(PAUSE_MS);
    changed();
  }

  return {
    outline: () => outline,
    /** Why the last request failed; '' if it did not. */
    failure: () => failure,
    draftAt: (/** @type {string} */ key) => /** @type {Draft | undefined} */ (drafts[key]),
    conflictAt,
    type,
    refresh: () => sync(false),
    flush: () => sync(true),
    is_saving: () => unsaved().length > 0,
    /** The fields that wait for the user. */
    stuck: () => Object.keys(drafts).filter((key) => drafts[key].problem || conflictAt(key) !== undefined),
    /** With what is not saved yet. @returns {import('./outline.js').Values} */
    values: () =>
      valuesOf({
        ...outline?.fields,
        ...Object.fromEntries(
          Object.entries(drafts).map(([key, { value, typed }]) => [key, { value: value ?? typed, entry: 0 }]),
        ),
      }),
    /** @param {import('./outline.js').Values} changes */
    set(changes) {
      for (const [key, value] of Object.entries(changes)) type(key, value, { value });
      return sync(true);
    },
    /** @param {string} key @param {boolean} keeps_own */
    resolve(key, keeps_own) {
      keep(key, keeps_own ? { ...drafts[key], base: outline?.entry ?? 0 } : undefined);
      return sync(true);
    },
    /** @param {() => void} listener */
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}
