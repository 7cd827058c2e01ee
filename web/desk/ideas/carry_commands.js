// What the buttons do that take an outcome to another ballot, hold a runoff, or update an item whose source has changed.

import { randomId } from '../../shared/random_id.js';
import { createBegun } from '../editor/begun.js';
import { afterRunoffs } from '../editor/item_place.js';
import { isEqual } from '../editor/merge_edit.js';
import { passedKey } from '../present/next_step.js';
import { closeWithoutCollecting } from '../state/closing.js';
import { outcomeKey } from '../state/ui.js';
import { isSurvey } from '../survey/survey.js';
import { TIE_BREAK_ONLY, addedPlaces, ballotOf, beginCarry, isCut, needsCosts, tieBreakOf } from './carry.js';
import { canRepeat, reopensForNewGroup, repeatCommands, updateMethod } from './item_update.js';
import { dueRunoff, runoffTitle, runoffsOf, tiedIn } from './runoff.js';
import { changesOf, keepCommand } from './source_changes.js';

/** @typedef {import('./carry.js').Carry} Carry */
/** @typedef {import('./item_update.js').Definition} Definition */

/** @type {Act['do'][]} */
const COMMANDS = ['replace', 'add', 'tiebreak', 'update', 'void'];

/** @param {Desk} desk */
export const isCarryPending = ({ pending }) => COMMANDS.some((command) => pending(command));

/**
 * @param {Desk} desk @param {import('../state/context.js').Dialogs} dialogs
 * @param {Record<'show' | 'open', (item: Item) => Promise<unknown>>} projector
 */
export function createCarrying(desk, dialogs, { show, open }) {
  /** What was ticked and written outlives the way back, unless the result has changed. @param {Item} item @param {Item} [target] */
  function begunCarry(item, target) {
    const { state } = desk,
      first = beginCarry(state, item, target),
      version = [item.check, runoffsOf(state, item).length, ...(first.updating ? [first.into] : [])],
      place = ['carry', state.workshop?.code, outcomeKey(item), ...version].join('.');
    return createBegun(place, first);
  }

  /** @param {Carry} carry */
  const draftOf = ({ item, into, updating }) =>
    begunCarry(desk.state.items[item], updating ? desk.state.items[into] : undefined);

  /** Asks what of an outcome goes on the next ballot. @param {Item} item @param {boolean} [meant] @param {Item} [target] */
  function carry(item, meant = true, target = undefined) {
    if (isSurvey(desk.state)) return dialogs.useSurvey();
    const { draft } = begunCarry(item, target),
      is_tied = tiedIn(desk.state, item).length > 0,
      // Otherwise the main button would lead past the tie that it has just offered to settle.
      must_answer = is_tied && !target && (item.role === 'priorities' || item.form?.ballot === 'budget');
    desk.change({
      selected: item.id,
      round: null,
      armed: null,
      carry: { ...draft, meant: meant || must_answer || draft.meant, tried: 0, runoff: undefined },
    });
    // A seat is filled by the room, so the next key leads to a runoff instead of past the tie.
    const is_first_tie = is_tied && runoffsOf(desk.state, item).length === 0;
    if (!meant && !target && item.role === 'election' && is_first_tie) beginRunoff();
  }

  /** Shows how an item differs from the result that it was made from. @param {Item} item */
  function review(item) {
    const changes = changesOf(desk.state, item);
    if (changes) carry(changes.source, false, item);
  }

  /** Whoever changes something there means it. @param {Partial<Carry>} part */
  function sayCarry(part) {
    const { carry: asked } = desk.ui;
    if (!asked || !desk.state.items[asked.item]) return;
    const said = { ...asked, meant: true, ...part };
    draftOf(asked).keep(said);
    desk.change({ carry: said });
  }

  /** Whoever does not want it is not asked again. */
  function passCarry() {
    const { carry: asked, passed } = desk.ui,
      keys = asked && desk.state.items[asked.item] ? [passedKey(desk.state, asked)] : [];
    desk.change({ selected: null, carry: null, passed: [...passed, ...keys] });
  }

  /** Turns the open form into that of a runoff, unless one is waiting already. */
  function beginRunoff() {
    const source = desk.state.items[desk.ui.carry?.item ?? ''],
      due = source && dueRunoff(desk.state, source);
    if (!due) return source && sayCarry({ runoff: runoffTitle(desk.state, source) });
    desk.change({ carry: null });
    return show(due);
  }

  /** @param {Item} item that differs from its source */
  async function keepAsItIs(item) {
    const changes = changesOf(desk.state, item);
    if (changes && !(await desk.perform(keepCommand(desk.state, item, changes))).done) return;
    if (desk.ui.carry?.into === item.id) desk.change({ selected: null, carry: null });
  }

  /** Stops at the first refusal. @param {Act[]} commands */
  async function performAll(commands) {
    for (const command of commands) if (!(await desk.perform(command)).done) return false;
    return true;
  }

  /** @param {Item} item @param {Definition} what */
  async function extend(item, { based_on, options }) {
    const reopens = reopensForNewGroup(desk.state, item, { options }),
      /** @type {(wanted: typeof options) => Act} */
      command = (wanted) => ({ do: 'update', item: item.id, what: { based_on, options: wanted } }),
      dropped = (item.options ?? []).filter(({ id }) => !options.some((one) => one.id === id));
    // A group that was to be removed may have begun to write this very moment.
    const is_done =
      (options.length > 0 && (await desk.ask(command(options))).done) ||
      (await desk.perform(command([...options, ...dropped]))).done;
    if (is_done && options.length === 0) await keepAsItIs(desk.state.items[item.id]);
    if (is_done && reopens) await open(desk.state.items[item.id]);
    return is_done;
  }

  /** @param {Carry} asked @param {Definition} what @param {string} new_id @returns {Promise<string | false>} the id of the vote that took it */
  async function apply(asked, what, new_id) {
    const { state, i18n } = desk,
      source = state.items[asked.item],
      into = asked.runoff === undefined ? state.items[asked.into] : undefined;
    if (!into) {
      const after = afterRunoffs(state, (runoffsOf(state, source).pop() ?? source).id);
      return (await performAll([{ do: 'add', what, after }])) && new_id;
    }
    const method = updateMethod(state, into);
    if (method === 'extend') return (await extend(into, what)) && into.id;
    if (method === 'repeat') {
      const copy = { id: new_id, reason: i18n.t('repeat_reason') };
      return canRepeat(into, what) && (await performAll(repeatCommands(state, into, what, copy))) && new_id;
    }
    /** @type {Act[]} */
    const closing = into.status === 'open' ? [closeWithoutCollecting(into.id)] : [];
    return (await performAll([...closing, { do: 'replace', item: into.id, what }])) && into.id;
  }

  /** Puts it on the ballot and the ballot on the projector, where it waits to be opened. */
  async function takeCarry() {
    const { carry: asked } = desk.ui,
      { pick } = desk.i18n;
    if (!asked || isCut(desk.state, asked) || isCarryPending(desk)) return;
    // The tie may have gone while the runoff's form was open.
    if (asked.runoff !== undefined && tiedIn(desk.state, desk.state.items[asked.item]).length === 0)
      return desk.change({ carry: null });
    const new_id = `vote-${randomId().slice(0, 8)}`,
      { what, wrong } = ballotOf(desk.state, asked, new_id, pick);
    if (wrong.length > 0) return desk.change({ carry: { ...asked, meant: true, tried: asked.tried + 1 } });
    const begun = draftOf(asked),
      options = tieBreakOf(desk.state, asked, pick);
    if (options) {
      const mode = addedPlaces(desk.state, asked, options) > 0 ? { mode: 'add-places' } : {},
        text = asked.tie_method?.trim(),
        more = { ...mode, ...(text && { text }) };
      if (!(await performAll([{ do: 'tiebreak', item: asked.item, round: asked.round, options, ...more }]))) return;
    }
    if (asked.into === TIE_BREAK_ONLY && asked.runoff === undefined) {
      begun.forget();
      return passCarry();
    }
    // The tie-break has changed the result that it is based on.
    if (options && what.based_on) what.based_on = ballotOf(desk.state, asked, new_id, pick).what.based_on;
    const into = desk.state.items[asked.into];
    if (
      needsCosts(desk.state, asked) &&
      what.options.length > 0 &&
      (!into || updateMethod(desk.state, into) === 'replace')
    ) {
      begun.forget(); // the vote's own form keeps it from here on
      return dialogs.costs(what, into ? null : asked.item);
    }
    const id = await apply(asked, what, new_id);
    if (!id) return;
    begun.forget();
    const taker = desk.state.items[id];
    desk.change({ carry: null, selected: null });
    if (taker.options?.length) await show(taker);
  }

  /** Skips the form, unless it has choices from an earlier visit that the facilitator must see. @param {Item} item */
  function carryAtOnce(item) {
    const is_untouched = isEqual(begunCarry(item).draft, beginCarry(desk.state, item));
    carry(item, false);
    if (is_untouched) void takeCarry();
  }

  return { carry, carryAtOnce, review, sayCarry, passCarry, beginRunoff, keepAsItIs, takeCarry };
}
