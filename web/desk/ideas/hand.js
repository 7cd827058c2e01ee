// The hand of who sorts ideas: what it holds, what lies beside it, which of that is chosen. Joins and parts are there at once, before the
// server tells of them, and go again if it refuses. It knows no page.

import { stacksOf } from '../../shared/stacks.js';
import { tallyOf } from '../../shared/store.js';
import { categoriesOfTerm } from './categories.js';
import { likenessAmong } from './likeness.js';
import { matching } from '../merge/search.js';
import { strongMatchesIn } from '../merge/strong_match.js';
import { suggestGroups } from '../merge/suggestions.js';
import { undoOf } from '../merge/undo.js';
import { afterAct, inOrder, laidBeside, nextAlone, progressOf, rowsOf, stackWith } from './sorting.js';
import { roundOf } from '../state/ui.js';

/** @typedef {import('../../shared/stacks.js').Stack} Stack */
/** @typedef {import('./sorting.js').Joining} Joining */
/** @typedef {import('./sorting.js').Row} Row */
/** @typedef {{act: Joining, entry?: number}} Sent `entry`: where it stands in the log, once the server has said so */

/**
 * @param {Pick<Desk, 'state'|'perform'>} desk @param {string} item @param {number} round
 * @param {Set<string>} looked what was in this desk's hand
 * @param {() => void} onChange after an answer
 */
export function createHand(desk, item, round, looked, onChange) {
  /** @type {Sent[]} */
  let sent = [];
  let stacks = /** @type {Stack[]} */ ([]),
    rows = /** @type {Row[]} */ ([]),
    places = /** @type {import('./sorting.js').Place[]} */ ([]),
    order = /** @type {string[]|null} */ (null);
  let likeness = /** @type {(one: string, other: string) => number} */ (() => 0);
  /** The text that was taken, whatever its stack is called by now; none once all were looked at. @type {string|null} */
  let held = null,
    chosen = /** @type {string|null} */ (null);
  let with_it = /** @type {string[]} */ ([]);
  /** Rows that were joined to this hand, the newest last. @type {string[]} */
  let joined = [];
  /** The last one that was not cut: with each idea that is taken down a long one is short for a moment. */
  let whole = /** @type {import('../../shared/wire.js').Result|undefined} */ (undefined);
  const before = /** @type {string[]} */ ([]);
  let query = '',
    merged = /** @type {string[][]} */ ([]),
    suggestions = /** @type {string[][]} */ ([]);
  let ticked = /** @type {Set<string>} */ (new Set());
  /** @type {{acts: Joining[], held: string|null}[]} how to take back each step, the newest last */
  let history = [];

  const stack = () => stackWith(stacks, held);
  /** @param {string} term */
  const categoriesAt = (term) =>
    categoriesOfTerm(desk.state.items[item], whole ?? tallyOf(desk.state, item, round)?.result, term);
  const chosenRow = () => rows.find(({ term }) => term === chosen);

  /** @returns {boolean} whether there is anything to sort */
  function read() {
    const known = desk.state.items[item],
      record = known && roundOf(known, round),
      tally = tallyOf(desk.state, item, round);
    if (!tally?.short) {
      if (!whole && held !== null) looked.delete(held);
      if (!whole) order = null; // what was begun with a part is dealt anew
      whole = tally?.result;
    }
    const result = whole ?? tally?.result;
    if (!result || record?.status !== 'closed') return false;
    sent = sent.filter(({ entry }) => entry === undefined || entry > desk.state.entry);
    merged = sent.reduce((all, { act }) => afterAct(all, act), record.stacks ?? []);
    stacks = stacksOf(result, merged);
    if (order === null) begin();
    else if (held !== null && stack() === null) {
      // It was taken off the wall; those that said the same stay in the hand.
      held = with_it.find((term) => stackWith(stacks, term)) ?? null;
      if (held === null) next();
    }
    lay();
    return true;
  }

  function begin() {
    const texts = new Map(stacks.flatMap(({ ideas }) => ideas.map(({ term, text }) => [term, text])));
    const languages = desk.state.workshop?.languages,
      among = likenessAmong([...texts.values()], languages);
    // Similar words in different categories are different ideas, and are not suggested for merging.
    const placed = new Map([...texts.keys()].map((term) => [term, categoriesAt(term).map(({ id }) => id)]));
    /** @param {string} one @param {string} other */
    const isApart = (one, other) =>
      !!placed.get(one)?.length && !placed.get(one)?.some((id) => placed.get(other)?.includes(id));
    likeness = (one, other) => (isApart(one, other) ? 0 : among(texts.get(one) ?? '', texts.get(other) ?? ''));
    order = inOrder([...texts.keys()], likeness);
    suggestions = suggestGroups([...alone().keys()], likeness);
    ticked = new Set(
      suggestions.flatMap((terms) => strongMatchesIn(terms, (term) => texts.get(term) ?? '', languages)),
    );
    // Another desk has begun: this one begins at the other end, and they meet.
    if (looked.size === 0 && stacks.some(({ ideas }) => ideas.length > 1)) order.reverse();
    take(nextAlone(order, stacks, looked));
  }

  function lay() {
    const now = stack();
    with_it = now?.ideas.map(({ term }) => term) ?? [];
    rows = now ? rowsOf(places, stacks, now) : stacks.map((each) => ({ term: each.term, stack: each, is: 'free' }));
    rows = matching(rows, query);
    if (!chosenRow()) chosen = rows[0]?.term ?? null;
  }

  /** @param {string|null} term */
  function take(term) {
    held = term;
    joined = [];
    query = '';
    const now = stack();
    if (term !== null) looked.add(term);
    places = now ? laidBeside(stacks, now, likeness) : [];
    chosen = places[0]?.term ?? null;
    lay();
  }

  function next() {
    if (stack() !== null && held !== null) before.push(held);
    take(nextAlone(order ?? [], stacks, looked));
  }

  /** The ideas that are in no group, by term. */
  const alone = () => new Map(stacks.flatMap(({ term, ideas }) => (ideas.length === 1 ? [[term, ideas[0]]] : [])));

  /** The suggestions of which at least two ideas are still unmerged. */
  function suggested() {
    const free = alone();
    return suggestions
      .map((terms) => ({
        id: terms[0],
        ideas: terms
          .flatMap((term) => free.get(term) ?? [])
          .sort((a, b) => b.count - a.count) // the first names the topic; among equals it is the most typical
          .map((idea) => ({ ...idea, ticked: ticked.has(idea.term) })),
      }))
      .filter(({ ideas }) => ideas.length > 1);
  }

  /** One step, which can be undone. @param {Joining[]} acts */
  async function send(...acts) {
    const step = { acts: undoOf(merged, acts), held };
    history.push(step);
    if (!(await perform(acts))) history = history.filter((each) => each !== step);
    onChange();
  }

  /** @param {Joining[]} acts one after another @returns {Promise<boolean>} whether the server accepted any */
  async function perform(acts) {
    const mine = acts.map((act) => /** @type {Sent} */ ({ act }));
    sent = [...sent, ...mine];
    read();
    await Promise.all(
      mine.map(async (one) => {
        const answer = await desk.perform({ ...one.act, item, round });
        if (answer.done) one.entry = answer.entry;
        else sent = sent.filter((each) => each !== one);
      }),
    );
    return mine.some(({ entry }) => entry !== undefined);
  }

  /** What came with a row goes as it came. @param {string} term */
  function partRow(term) {
    const came = places.find((place) => place.term === term)?.terms ?? [term],
      inside = new Set(stack()?.ideas.map((idea) => idea.term));
    const options = came.filter((each) => inside.has(each) && each !== held);
    joined = joined.filter((each) => each !== term);
    if (options.length > 1) return send({ do: 'part', options }, { do: 'merge', options });
    return options.length > 0 ? send({ do: 'part', options }) : undefined;
  }

  /** What Backspace parts: the chosen one if it is in the hand, else the last that came. @returns {string|null} */
  function last() {
    if (chosenRow()?.is === 'held') return chosen;
    const inside = (stack()?.ideas ?? []).map(({ term }) => term).filter((term) => term !== held);
    return joined.filter((term) => inside.includes(term)).pop() ?? inside.pop() ?? null;
  }

  return {
    read,
    next,
    categoriesAt,
    back() {
      const term = before.pop();
      if (term === undefined) return;
      // What was only passed by comes again.
      if (held !== null && stack()?.ideas.length === 1) looked.delete(held);
      take(term);
    },
    /** Joins what lies there to the hand; an empty hand takes it. @param {string|null} [term] the chosen one unless named */
    join(term = chosen) {
      const now = stack(),
        row = rows.find((each) => each.term === term);
      if (!row || row.is === 'held') return;
      if (!now) return take(row.term);
      joined = [...joined, row.term];
      query = '';
      chosen = rows.slice(rows.indexOf(row) + 1).find(({ is }) => is === 'free')?.term ?? row.term;
      // What comes into the hand last is worded least like the others, so it must not rename the stack that it joins.
      const is_larger = (row.stack.ideas.length - now.ideas.length || row.stack.count - now.count) > 0;
      const both = is_larger ? [row.stack, now] : [now, row.stack];
      void send({ do: 'merge', options: both.map((each) => each.term) });
    },
    /** @param {string|null} [term] a row */
    part(term = last()) {
      if (term === null) return;
      chosen = rows.some((row) => row.term === term) ? term : chosen;
      void partRow(term);
    },
    /** @param {string} term one text of the stack in the hand */
    partText: (term) => void send({ do: 'part', options: [term] }),
    /** The stack is called by this text of it. @param {string} term */
    speak(term) {
      const now = stack();
      if (now && now.term !== term) void send({ do: 'merge', options: [term, now.term] });
    },
    /** Merges two groups, whatever is in the hand; the target keeps its title. @param {string} dragged @param {string} target */
    drop(dragged, target) {
      const [from, to] = [stackWith(stacks, dragged), stackWith(stacks, target)];
      if (from && to && from !== to) void send({ do: 'merge', options: [to.term, from.term] });
    },
    /** @param {string} text only rows that have it are listed */
    search(text) {
      query = text;
      chosen = null;
      lay();
    },
    /** Ticks or unticks an idea of a suggested group. @param {string} term */
    tick(term) {
      if (!ticked.delete(term)) ticked.add(term);
      onChange();
    },
    /** Ticks every idea of a suggested group. @param {string} id */
    tickAll(id) {
      for (const term of suggestions.find(([first]) => first === id) ?? []) ticked.add(term);
      onChange();
    },
    /** Merges the ticked ideas of a suggested group. @param {string} [id] every group unless named @returns {boolean} whether there were any */
    accept(id) {
      const groups = suggested()
        .filter((group) => id === undefined || group.id === id)
        .map(({ ideas }) => ideas.map(({ term }) => term).filter((term) => ticked.has(term)))
        .filter((terms) => terms.length > 1);
      if (groups.length === 0) return false;
      void send(...groups.map((options) => /** @type {Joining} */ ({ do: 'merge', options })));
      take(held); // the list is laid out again, with the new groups as single rows
      return true;
    },
    undo() {
      const step = history.pop();
      if (!step) return;
      // An idea that was hidden since then is left out.
      const acts = step.acts
        .map((act) => ({ ...act, options: act.options.filter((term) => stackWith(stacks, term)) }))
        .filter(({ options }) => options.length > 1);
      void perform(acts).then(onChange);
      if (step.held === held || !stackWith(stacks, step.held)) return take(held);
      if (held !== null && stack()?.ideas.length === 1) looked.delete(held);
      take(step.held);
    },
    /** @param {number} by how many rows further */
    choose(by) {
      const at = rows.findIndex(({ term }) => term === chosen);
      chosen = rows[Math.max(0, Math.min(rows.length - 1, at + by))]?.term ?? null;
    },
    /** What there is to see. */
    get now() {
      return {
        stack: stack(),
        held,
        rows,
        chosen: chosenRow() ?? null,
        last: last(),
        query,
        suggested: suggested(),
        undoable: history.length > 0,
        passed: before.length > 0,
        far: progressOf(stacks, looked),
      };
    },
  };
}
