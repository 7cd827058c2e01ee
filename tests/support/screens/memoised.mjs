// Lets a test that visits many workshops render each distinct state once.

/** Members of a state or a receipt that differ between two workshops with the same history. */
const INCIDENTAL = new Set('check code entries entry join last leaf now pages shown token voter'.split(' '));

/** Of a message, and of a vote that the console has made. */
const RANDOM_ID = /\b([\da-f]{24}|vote-\w{8})\b/g;

/** @param {Function} read takes states. Its result must have no code, address, time or random id, because these are not compared */
export function memoised(read) {
  const results = new Map();
  return (...given) => {
    const ids = new Map(),
      text = JSON.stringify(given, (name, value) => (INCIDENTAL.has(name) ? !!value : value)),
      key = text.replace(RANDOM_ID, (id) => ids.set(id, ids.get(id) ?? ids.size).get(id));
    if (!results.has(key)) results.set(key, read(...given));
    return results.get(key);
  };
}
