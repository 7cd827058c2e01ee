// Groups of ideas that probably mean the same. They are only offered: the facilitator confirms them. Pure.

/** The least average likeness between two groups that are offered as one. */
const ALIKE = 0.25;
const LARGEST = 6;

/**
 * Average-linkage clustering that goes once through the pairs, the most alike first.
 * @param {readonly string[]} terms @param {(one: string, other: string) => number} likeness
 * @returns {string[][]} the surest first; each begins with its most typical idea
 */
export function suggestGroups(terms, likeness) {
  const pairs = terms
    .flatMap((one, at) => terms.slice(at + 1).map((other) => ({ one, other, like: likeness(one, other) })))
    .filter(({ like }) => like >= ALIKE)
    .sort((a, b) => b.like - a.like);
  /** @param {string[]} some @param {string[]} others */
  const between = (some, others) =>
    some.reduce((all, one) => others.reduce((sum, other) => sum + likeness(one, other), all), 0) /
    (some.length * others.length);
  /** @type {Map<string, string[]>} */
  const group_of = new Map();
  for (const { one, other } of pairs) {
    const [a, b] = [group_of.get(one) ?? [one], group_of.get(other) ?? [other]];
    if (a === b || a.length + b.length > LARGEST || between(a, b) < ALIKE) continue;
    const both = [...a, ...b];
    for (const term of both) group_of.set(term, both);
  }
  return [...new Set(group_of.values())].map((group) =>
    [...group].sort((a, b) => between([b], group) - between([a], group)),
  );
}
