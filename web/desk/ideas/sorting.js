// Joining what means the same, as one person does it: an idea is in the hand, all others lie beside it, the likest first, and stay where
// they lie until the next one is taken, whatever the other desk does meanwhile. Pure.

/** @typedef {import('../../shared/stacks.js').Stack} Stack */
/** @typedef {{do: 'merge'|'part', options: string[]}} Joining */
/** @typedef {{term: string, terms: string[]}} Place a stack as it lay when the hand took its idea */
/** @typedef {{term: string, stack: Stack, is: 'free'|'held'|'elsewhere'}} Row `held`: in the hand's stack; `elsewhere`: under another text meanwhile */

/** What the server will make of an act, so that nobody waits for it. @param {readonly string[][]} joined @param {Joining} act @returns {string[][]} */
export function afterAct(joined, { do: does, options }) {
  const whole =
    does === 'part' ? [] : options.flatMap((term) => [term, ...(joined.find((stack) => stack.includes(term)) ?? [])]);
  const moved = new Set([...options, ...whole]);
  return [...joined.map((stack) => stack.filter((term) => !moved.has(term))), [...new Set(whole)]].filter(
    (stack) => stack.length > 1,
  );
}

/** @param {readonly Stack[]} stacks @param {string|null} term */
export const stackWith = (stacks, term) => stacks.find(({ ideas }) => ideas.some((idea) => idea.term === term)) ?? null;

/**
 * All other stacks, the likest to the hand's first. A stack is as like as its likest text.
 * @param {readonly Stack[]} stacks @param {Stack} hand @param {(one: string, other: string) => number} likeness of terms @returns {Place[]}
 */
export function laidBeside(stacks, hand, likeness) {
  return stacks
    .filter((stack) => stack !== hand)
    .map(({ term, ideas }) => ({
      term,
      terms: ideas.map((idea) => idea.term),
      like: Math.max(...ideas.flatMap((one) => hand.ideas.map((other) => likeness(other.term, one.term)))),
    }))
    .sort((a, b) => b.like - a.like)
    .map(({ term, terms }) => ({ term, terms }));
}

/** What lies there now, in the same order; what was parted meanwhile lies at the end. @param {readonly Place[]} places @param {readonly Stack[]} stacks @param {Stack} hand @returns {Row[]} */
export function rowsOf(places, stacks, hand) {
  const known = new Set(places.map(({ term }) => term));
  return [...places, ...stacks.filter((stack) => stack !== hand && !known.has(stack.term))].flatMap(({ term }) => {
    const stack = stackWith(stacks, term);
    if (!stack) return []; // it was taken off the wall
    return { term, stack, is: stack === hand ? 'held' : stack.term === term ? 'free' : 'elsewhere' };
  });
}

/** Those that have a twin come first, so that who runs out of time has joined the most. @param {readonly string[]} terms @param {(one: string, other: string) => number} likeness */
export function inOrder(terms, likeness) {
  const likest = new Map(
    terms.map((one) => [one, Math.max(0, ...terms.filter((term) => term !== one).map((term) => likeness(one, term)))]),
  );
  return [...terms].sort((a, b) => (likest.get(b) ?? 0) - (likest.get(a) ?? 0));
}

/** The next idea that stands alone and was not in the hand yet. @param {readonly string[]} order @param {readonly Stack[]} stacks @param {ReadonlySet<string>} looked */
export const nextAlone = (order, stacks, looked) =>
  order.find((term) => !looked.has(term) && stackWith(stacks, term)?.ideas.length === 1) ?? null;

/** How far one is: texts that were in the hand or in a stack, of all. @param {readonly Stack[]} stacks @param {ReadonlySet<string>} looked */
export function progressOf(stacks, looked) {
  const ideas = stacks.flatMap((stack) => stack.ideas.map(({ term }) => stack.ideas.length > 1 || looked.has(term)));
  return {
    done: ideas.filter(Boolean).length,
    all: ideas.length,
    stacks: stacks.filter((stack) => stack.ideas.length > 1).length,
  };
}
