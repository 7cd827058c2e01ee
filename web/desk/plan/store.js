// Saves the plan's fields. What is typed stays in the browser until the server has it, so that neither a reload, a lost
// connection, a second tab nor somebody else's edit loses it.

import { randomId } from '../../shared/random_id.js';
import { isCommitment, isRevision } from './commitments.js';
import { isSamePlace } from './register.js';
import { lostChanges, savedValues, valueOf } from './saved_fields.js';

/** @import {Change, Command, Register} from '../../shared/register_types.d.ts' */
/** @import {Place} from './register.js' */
/**
 * @typedef {object} Edit
 * @property {Change} change
 * @property {string | null} seen the saved value that the user chose to replace
 * @property {string | null} [sent] a value that the server may have without our knowing
 */
/**
 * Why a draft waits for the user. A `revision` needs a reason, or an answer about the readings. The figures of a `period` and
 * the `correction` of earlier ones are saved together. A `lost` value was on the server before a backup was restored.
 * @typedef {'revision' | 'period' | 'correction' | 'lost'} Hold
 */
/**
 * @typedef {object} Input what one control holds. It can change several fields, as "under 35%" does
 * @property {Place} at
 * @property {string} typed
 * @property {string} [label]
 * @property {[before: string, after: string]} [summary]
 * @property {string} [problem] why it cannot be saved
 * @property {Hold} [hold] the store itself holds a change to the approved version
 */
/** @typedef {Input & {id: string, edits: Edit[]}} Draft */
/**
 * @typedef {object} Server
 * @property {(query?: string) => Promise<Register>} load
 * @property {(base: number, set: Command) => Promise<unknown>} save
 */
/** @typedef {Pick<import('../../shared/storage.js').Storage, 'get' | 'set'>} DraftStorage */
/** @typedef {ReturnType<typeof createPlanStore>} PlanStore */

/** Every save is an entry of the log. */
const PAUSE_MS = 3000;
const RETRY_MS = 5000;
const COMMAND_LENGTH_MAX = 10_000;
const KEY = 'changes';

/** @param {Draft[]} drafts */
export const changesOf = (drafts) => drafts.flatMap(({ edits }) => edits.map(({ change }) => change));

/** Whether the server will never accept the command as it is. @param {unknown} error */
const isRefusal = (error) =>
  ['bad-act', 'bad-message', 'overtaken'].includes(/** @type {{reason: string}} */ (error).reason);

/** As many as fit in one command. @param {Draft[]} drafts */
function firstBatch(drafts) {
  let length = 0;
  return drafts.filter(
    (one, at) => (length += JSON.stringify(changesOf([one])).length) <= COMMAND_LENGTH_MAX || at === 0,
  );
}

/** @param {Server} server @param {DraftStorage} storage */
export function createPlanStore(server, storage) {
  /** @type {Set<() => void>} */
  const listeners = new Set();
  /** @returns {Draft[]} */
  const stored = () => storage.get(KEY) ?? [];
  let drafts = stored(),
    register = /** @type {Register | null} */ (null),
    savedAt = savedValues([]),
    failure = '',
    working = Promise.resolve(),
    /** @type {ReturnType<typeof setTimeout> | undefined} */ timer;
  const changed = () => listeners.forEach((listener) => listener());

  /** Leaves the drafts of other tabs alone, also those of the same field. @param {Draft | undefined} old @param {Draft} [next] */
  function replace(old, next) {
    const edited = (/** @type {Draft[]} */ all) => [...(next ? [next] : []), ...all.filter(({ id }) => id !== old?.id)];
    drafts = edited(drafts);
    storage.set(KEY, edited(stored()));
  }

  /** If two tabs have left one each, the older shows once the newer is settled. @param {Place} at */
  const draftAt = (at) => drafts.find((one) => isSamePlace(one.at, at));
  const current = () => drafts.filter((one) => one === draftAt(one.at)).reverse();
  const isSaved = (/** @type {Edit} */ { change }) => savedAt(change) === change.value;

  /** @param {Draft} draft @returns {Change[]} what somebody else has saved in its fields meanwhile */
  const conflictsOf = ({ edits, problem }) =>
    edits
      .filter((edit) => register && !problem && !isSaved(edit) && savedAt(edit.change) !== edit.seen)
      .map(({ change }) => ({ ...change, value: savedAt(change) }));
  const isBlocked = (/** @type {Draft} */ draft) => !!draft.problem || conflictsOf(draft).length > 0;
  const unsaved = () => current().filter((one) => !one.hold && !isBlocked(one));

  /** @param {Input} input @param {Edit[]} edits @returns {Hold | undefined} */
  function holdOf({ at, hold, problem }, edits) {
    const plan = register;
    if (hold || !plan) return hold;
    const revises = problem ? isCommitment(plan, at) : edits.some(({ change, seen }) => isRevision(plan, change, seen));
    return revises ? 'revision' : undefined;
  }

  /** @param {Input} input @param {Change[]} changes none if it has a problem */
  function enter(input, changes) {
    const old = draftAt(input.at),
      earlier = current().flatMap(({ edits }) => edits);
    /** @param {Change} change @returns {Edit} */
    const editFor = (change) => ({
      seen: savedAt(change),
      ...earlier.find((one) => isSamePlace(one.change, change)),
      change: { ...change, value: valueOf(change) },
    });
    const edits = input.problem
      ? (old?.edits ?? [editFor({ ...input.at, value: null })])
      : changes.map(editFor).filter(({ change, seen, sent }) => change.value !== seen || sent !== undefined);
    for (const other of current()) {
      const rest = other.edits.filter(({ change }) => !changes.some((one) => isSamePlace(one, change)));
      if (other !== old && !other.problem && rest.length < other.edits.length)
        replace(other, rest.length > 0 ? { ...other, edits: rest } : undefined);
    }
    replace(old, edits.length > 0 ? { ...input, hold: holdOf(input, edits), id: randomId(), edits } : undefined);
  }

  async function load() {
    const loaded = await server.load(),
      lost = register ? lostChanges(register, loaded) : [];
    register = loaded;
    savedAt = savedValues(loaded.fields);
    const hasArrived = (/** @type {Edit} */ { change, sent }) => savedAt(change) === sent;
    for (const draft of drafts)
      if (!draft.problem && draft.edits.every(isSaved)) replace(draft);
      else if (draft.edits.some(hasArrived))
        replace(draft, {
          ...draft,
          edits: draft.edits.map((one) => (hasArrived(one) ? { change: one.change, seen: savedAt(one.change) } : one)),
        });
    for (const { value, ...at } of lost)
      if (!draftAt(at)) enter({ at, typed: value ?? '', hold: 'lost' }, [{ ...at, value }]);
  }

  /** @param {Draft[]} batch @param {Command} [more] */
  async function send(batch, { changes = [], ...more } = {}) {
    for (const one of batch)
      replace(one, { ...one, edits: one.edits.map((edit) => ({ ...edit, sent: edit.change.value })) });
    await server.save(register?.entry ?? 0, { ...more, changes: [...changesOf(batch), ...changes] });
    await load();
    // The server may have tidied a value, which must not be sent again and again.
    for (const one of batch) replace(one);
  }

  async function sendUnsaved() {
    // After a refusal they go one by one, so that only the field at fault is marked.
    for (let most = Infinity; unsaved().length > 0;) {
      const batch = firstBatch(unsaved().slice(0, most)),
        base = register?.entry;
      try {
        await send(batch);
      } catch (error) {
        if (!isRefusal(error)) throw error;
        await load();
        const { reason, message } = /** @type {import('../start/admin_api.js').ApiError} */ (error),
          refused = batch.length === 1 && drafts.find(({ id }) => id === batch[0].id);
        if (refused && (reason !== 'overtaken' || register?.entry === base))
          replace(refused, { ...refused, problem: message });
        most = 1;
      }
    }
  }

  /** One request at a time. @template Result @param {() => Promise<Result>} task */
  function inTurn(task) {
    const result = working.then(task);
    working = result.then(changed, changed);
    return result;
  }

  /** Loads what others have saved, and with `saves`, saves what can be. @param {boolean} saves */
  function sync(saves) {
    if (saves) clearTimeout(timer);
    return inTurn(async () => {
      try {
        await load();
        if (saves) await sendUnsaved();
        failure = '';
      } catch (error) {
        failure = /** @type {Error} */ (error).message;
        if (isSaving()) saveAfter(RETRY_MS);
      }
    });
  }

  const isSaving = () => unsaved().length > 0;

  /** @param {number} ms */
  function saveAfter(ms) {
    clearTimeout(timer);
    timer = setTimeout(() => sync(true), ms);
  }

  return {
    storage,
    register: () => register,
    /** Another state of the plan, such as `date=2028-06-30`. */
    read: server.load,
    /** Why the last request failed; '' if it did not. */
    failure: () => failure,
    drafts: current,
    draftAt,
    conflictsOf,
    isBlocked,
    isSaving,
    /** The drafts that wait for the user. */
    stuck: () => current().filter((one) => one.hold || isBlocked(one)),
    savedAt: (/** @type {Place} */ at) => savedAt(at),
    /** With what is not saved yet. @param {Place} at */
    valueAt(at) {
      const change = changesOf(drafts.filter(({ problem }) => !problem)).find((one) => isSamePlace(one, at));
      return change ? change.value : savedAt(at);
    },
    refresh: () => sync(false),
    flush: () => sync(true),
    /** @param {Input} input @param {Change[]} changes */
    type(input, changes) {
      enter(input, changes);
      if (!input.hold) saveAfter(PAUSE_MS);
      changed();
    },
    /** Saves without a pause. @param {Change} change @param {Partial<Input>} [input] */
    set({ value, ...at }, input) {
      enter({ at, typed: value ?? '', ...input }, [{ ...at, value }]);
      changed();
      return input?.hold ? Promise.resolve() : sync(true);
    },
    /** Replaces or discards a draft. @param {Draft | undefined} old @param {Draft} [next] */
    replace(old, next) {
      replace(old, next && { ...next, id: randomId() });
      if (isSaving()) saveAfter(0);
      changed();
    },
    /**
     * Saves drafts that were held. Rejects if the server does.
     * @param {(draft: Draft) => boolean} isWanted @param {Command} [more] their date and reason, and further changes
     * @returns {Promise<Draft[] | null>} what was saved; null if one of them needs the user first
     */
    confirm: (isWanted, more) =>
      inTurn(async () => {
        await load();
        const wanted = current().filter(isWanted),
          left = () => current().filter(({ id }) => wanted.some((one) => one.id === id));
        while (left().length > 0) {
          if (left().some(isBlocked)) return null;
          await send(firstBatch(left()), more);
        }
        return wanted;
      }),
    /** Sends a command about the plan that the user sees. Rejects if the server does. @param {Command} command */
    perform: (command) => inTurn(() => server.save(register?.entry ?? 0, command).finally(load)),
    /** @param {() => void} listener */
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}
