// The stacks of undo and redo. Each edit of a draft stays a step of its own, however the edits were grouped into saves.

import { isEqual } from '../editor/merge_edit.js';

/** @typedef {import('./item_draft.js').Draft} Draft */
/**
 * @typedef {object} DraftStep
 * @property {string} id
 * @property {Draft | undefined} draft to return to; undefined before a new item was begun
 * @property {Definition} [saved] the item as this console last saved it; absent while the edit is only in the draft
 */
/** @typedef {import('./undo.js').Step | DraftStep} Step */

const STEPS_MAX = 500;

export function createHistory() {
  /** @type {Record<'undo' | 'redo', Step[]>} */
  const stacks = { undo: [], redo: [] };
  /** The item and field whose typing still joins the last step. */
  let typing = '';

  /** @param {string} id */
  const stepsOf = (id) =>
    [...stacks.undo, ...stacks.redo].flatMap((step) => ('id' in step && step.id === id ? step : []));

  /** @param {Step} step */
  function record(step) {
    stacks.undo = [...stacks.undo.slice(1 - STEPS_MAX), step];
    stacks.redo = [];
    typing = '';
  }

  return {
    record,
    /** @param {DraftStep} step @param {string} [field] that is being typed in */
    recordEdit(step, field) {
      const place = field ? `${step.id}/${field}` : '';
      if (place === '' || place !== typing) record(step);
      typing = place;
    },
    endStep: () => void (typing = ''),
    /** @param {'undo' | 'redo'} name @returns {Step | undefined} */
    last: (name) => stacks[name][stacks[name].length - 1],
    /** @param {'undo' | 'redo'} name */
    pop: (name) => stacks[name].pop(),
    /** @param {'undo' | 'redo'} name @param {Step} step */
    push: (name, step) => void stacks[name].push(step),

    /**
     * After a save, the drafts with the same base build on the saved item. Others apply again once the item is back as they left it.
     * @param {Draft} draft that was saved @param {Definition | undefined} saved @param {(old: Draft) => Draft} rebase
     */
    rebase({ id, opened, untouched }, saved, rebase) {
      for (const step of stepsOf(id)) {
        const has_same_base = step.draft
          ? isEqual(step.draft.opened, opened) && isEqual(step.draft.untouched, untouched)
          : isEqual(step.saved, opened);
        if (has_same_base) Object.assign(step, { saved, draft: step.draft && rebase(step.draft) });
      }
    },
    /** Undo has removed a new item, so its drafts are new again. @param {string} id @param {string | null} after */
    unsave(id, after) {
      for (const step of stepsOf(id)) {
        step.saved = undefined;
        step.draft &&= { ...step.draft, opened: undefined, untouched: undefined, is_behind: false, after };
      }
    },
    /** Edits of a saved item that came to nothing. @param {string} id */
    forgetUnsaved(id) {
      const lost = stepsOf(id).filter(({ draft, saved }) => !saved && draft?.opened);
      for (const name of /** @type {const} */ (['undo', 'redo']))
        stacks[name] = stacks[name].filter((step) => !lost.some((one) => one === step));
    },
  };
}
