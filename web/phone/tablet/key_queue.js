// Keeps the keys that are typed while the tablet waits for the server, and replays them in order. If they can no longer mean what
// the typist meant, entry halts until the typist resumes it. Pure.

/**
 * @typedef {object} Status
 * @property {'ready'|'waiting'|'failed'} page `failed`: the slip was refused, or there is no vote to type into
 * @property {string} votes names the open votes; keys typed for one vote must not reach another
 * @property {boolean} typing a slip is being typed, so the typist may not be looking at the screen
 */

/** @template Key @param {(key: Key) => void} replay */
export function createKeyQueue(replay) {
  /** @type {Key[]} */
  let keys = [];
  let page = /** @type {Status['page']} */ ('waiting'),
    votes = '',
    halted = false,
    has_failed = false;

  return {
    get halted() {
      return halted;
    },
    /** @param {Key} key @returns {boolean} false if the page should act on it now */
    take(key) {
      if (halted) return true;
      if (page !== 'waiting' && keys.length === 0) return false;
      keys.push(key);
      return true;
    },
    /** @param {Key} key */
    putFirst: (key) => void keys.unshift(key),
    wait() {
      page = 'waiting';
    },
    resume() {
      halted = false;
    },
    /** @param {Status} status */
    update(status) {
      const is_other_vote = votes !== '' && status.votes !== votes,
        is_interrupted = is_other_vote || (status.page === 'failed' && !has_failed);
      if (keys.length > 0 ? is_interrupted || status.page === 'failed' : is_interrupted && status.typing)
        [keys, halted] = [[], true];
      ({ page, votes } = status);
      has_failed = page === 'failed';
    },
    /** A replayed key may make the page wait again. */
    drain() {
      while (page === 'ready' && keys.length > 0) replay(/** @type {Key} */ (keys.shift()));
    },
  };
}
