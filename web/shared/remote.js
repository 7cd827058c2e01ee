// Space and a clicker do the same wherever they are pressed: what comes next, the desk decides. The wall's window, which has the focus
// once it fills the projector, hands these keys to a desk that is open in the same browser.

/** @typedef {'step'|'previous'} Press */
/** @typedef {import('./seen.js').Seen} Seen */

/** A desk that is there answers within a few milliseconds. */
const ANSWER_MS = 250;

/** @param {string} code of the workshop @returns {BroadcastChannel|null} null in a browser of before 2022 */
const lineOf = (code) => (typeof BroadcastChannel === 'undefined' ? null : new BroadcastChannel(`sawt.${code}`));

const WALLS = 'walls'; // in place of a code: the line that the walls of all workshops hear

/** Tells the walls that are open in this browser of a new workshop. @param {string} address of its wall */
export const callWalls = (address) => lineOf(WALLS)?.postMessage(address);

/** For the wall's window. @param {() => boolean} isFree whether no room needs it where it is */
export function followCalls(isFree) {
  lineOf(WALLS)?.addEventListener('message', ({ data }) => {
    if (isFree()) location.assign(data);
  });
}

/** For the desk. @param {string} code @param {(press: Press, seen: Seen) => string} obey gives what the person should hear, or "" */
export function answerPresses(code, obey) {
  const line = lineOf(code);
  line?.addEventListener('message', ({ data }) => {
    if (data.press) line.postMessage({ answer: data.id, says: obey(data.press, data.seen) });
  });
}

/**
 * For the wall's window. It says what is on it, for a desk that lies behind it may have an old picture of the wall.
 * @param {string} code @returns {(press: Press, seen: Seen) => Promise<string|null>} what the desk says; null where there is none
 */
export function createRemote(code) {
  const line = lineOf(code);
  if (line === null) return async () => null;
  let last = 0;
  return (press, seen) =>
    new Promise((resolve) => {
      const id = `${Date.now()}/${(last += 1)}`;
      const settle = (/** @type {string|null} */ says) => {
        clearTimeout(timer);
        line.removeEventListener('message', hear);
        resolve(says);
      };
      const timer = setTimeout(settle, ANSWER_MS, null);
      /** @param {MessageEvent} event */
      const hear = ({ data }) => {
        if (data.answer === id) settle(data.says);
      };
      line.addEventListener('message', hear);
      line.postMessage({ press, seen, id });
    });
}
