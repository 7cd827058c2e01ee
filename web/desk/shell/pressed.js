// A button is the same thing in the same place from the moment a finger is on it until it is off: what comes from the room meanwhile is
// drawn after that. Else a ballot that arrives between press and release moves the button away, and the press is lost.

/** The click follows the release, with a finger by a few milliseconds. */
const CLICK_MS = 50;
/** Chosen: longer than any press that is meant, for a release outside the window may never be told. */
const PRESS_MS = 1500;

/** @returns {(draw: () => void) => void} draws in the next frame in which nothing is pressed */
export function whenNothingIsPressed() {
  let timer = 0,
    waiting = /** @type {(() => void) | null} */ (null);
  function free() {
    timer = 0;
    if (waiting) requestAnimationFrame(waiting);
    waiting = null;
  }
  /** @param {number} ms */
  function freeIn(ms) {
    clearTimeout(timer);
    timer = setTimeout(free, ms);
  }
  document.addEventListener('pointerdown', ({ target }) => {
    if (target instanceof Element && target.closest('button, summary, a')) freeIn(PRESS_MS);
  });
  for (const end of ['pointerup', 'pointercancel']) document.addEventListener(end, () => timer > 0 && freeIn(CLICK_MS));
  return (draw) =>
    requestAnimationFrame(() => {
      if (timer === 0) draw();
      else waiting = draw;
    });
}
