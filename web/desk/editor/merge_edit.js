// Applies the changes made in a form to the saved value, which another console may have changed meanwhile. Whatever the facilitator
// did not change stays as it is saved, including everything that the form does not show. Pure.

/**
 * @typedef {object} Versions
 * @property {any} opened the saved value when the form was opened
 * @property {any} untouched what the form would save without any change
 * @property {any} edited what it would save now
 * @property {any} current the saved value now
 */
/** @typedef {{path: string[], theirs: any}} Conflict both consoles changed this part, differently */
/** @typedef {'mine'|'theirs'} Side */

/** Members that hold something for each text, and are left out while they are empty. */
const MARKS = ['outdated', 'originals'];

/** @param {any} value */
const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);
/** @param {any} value */
const isIdList = (value) => Array.isArray(value) && value.every((entry) => typeof entry?.id === 'string');

/** An image's hashes and size belong together. @param {any} value */
const isImage = (value) => 'full' in value && 'small' in value;

/** Deep equality; the order of an object's members does not matter. @param {any} a @param {any} b @returns {boolean} */
export function isEqual(a, b) {
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((one, at) => isEqual(one, b[at]));
  if (isObject(a) && isObject(b)) return Object.keys({ ...a, ...b }).every((name) => isEqual(a[name], b[name]));
  return a === b;
}

/** @param {Versions} versions @param {(value: any) => any} part @returns {Versions} */
const partOf = ({ opened, untouched, edited, current }, part) => ({
  opened: part(opened),
  untouched: part(untouched),
  edited: part(edited),
  current: part(current),
});

/** @param {Versions} versions @param {Side} [winner] of each conflict @returns {{value: any, conflicts: Conflict[]}} */
export function mergeEdit(versions, winner = 'mine') {
  /** @type {Conflict[]} */
  const conflicts = [];

  /** @param {Versions} all @param {string[]} path @returns {any} */
  function merge(all, path) {
    if (isEqual(all.untouched, all.edited)) return all.current;
    const values = [all.untouched, all.edited, all.current];
    if (values.every(isObject)) return values.some(isImage) ? choose(all, path) : mergeObject(all, path);
    return values.every(isIdList) ? mergeList(all, path) : choose(all, path);
  }

  /** For a part that I changed and that cannot be divided. @param {Versions} all @param {string[]} path */
  function choose({ opened, edited, current }, path) {
    if (isEqual(opened, current) || isEqual(edited, current)) return edited;
    conflicts.push({ path, theirs: current });
    return winner === 'mine' ? edited : current;
  }

  /** @param {Versions} all @param {string[]} path */
  function mergeObject(all, path) {
    // Parameters belong to their method, so after a change of method the two are chosen together.
    const rules = partOf(all, (vote) => ({ method: vote?.method, params: vote?.params })),
      is_whole = path.length === 0 && new Set(Object.values(rules).map(({ method }) => method)).size > 1;
    const rule = !is_whole ? {} : isEqual(rules.untouched, rules.edited) ? rules.current : choose(rules, ['method']);
    const members = Object.keys({ ...all.current, ...all.edited }).map((name) => {
      if (path.length === 0 && MARKS.includes(name)) {
        const marks = merge(
          partOf(all, (value) => value?.[name] ?? {}),
          [name],
        );
        return [name, Object.keys(marks).length > 0 ? marks : undefined];
      }
      const member = partOf(all, (value) => value?.[name]);
      return [name, Object.keys(rule).includes(name) ? rule[name] : merge(member, [...path, name])];
    });
    return Object.fromEntries(members.filter(([, value]) => value !== undefined));
  }

  /** @param {Versions} all @param {string[]} path */
  function mergeList(all, path) {
    const ids = partOf(all, (list = []) => list.map((/** @type {{id: string}} */ { id }) => id));
    /** @param {string} id */
    const entryOf = (id) => partOf(all, (list) => list?.find((/** @type {{id: string}} */ entry) => entry.id === id));
    const theirs_added = all.current.filter((/** @type {{id: string}} */ { id }) => !ids.opened.includes(id));
    /** @param {string} id */
    const isAddedTwice = (id) =>
      !ids.current.includes(id) &&
      theirs_added.some((/** @type {object} */ entry) => isEqual({ ...entry, id }, entryOf(id).edited));
    const common = partOf(ids, (list) =>
      list.filter((/** @type {string} */ id) => Object.values(ids).every((other) => other.includes(id))),
    );
    const is_my_order = !isEqual(common.untouched, common.edited) && choose(common, path) === common.edited;
    return (is_my_order ? interleave(ids.edited, ids.current) : interleave(ids.current, ids.edited))
      .filter((id) => !isAddedTwice(id))
      .map((id) => merge(entryOf(id), [...path, id]))
      .filter((entry) => entry !== undefined);
  }

  return { value: merge(versions, []), conflicts };
}

/** `first` in its order, with each other id of `second` after the one that it follows there. @param {string[]} first @param {string[]} second */
function interleave(first, second) {
  const all = [...first];
  for (const [at, id] of second.entries()) if (!all.includes(id)) all.splice(all.indexOf(second[at - 1]) + 1, 0, id);
  return all;
}
