// When the order of the rows changes on purpose, each row slides from its old place to its new one, so that the eye can
// follow it. Where reduced motion is asked for they are simply there, and so they are in the desk's small picture of the wall, which
// would cost the facilitator's machine as much as a whole one.

/** Whether nothing moves on this page. */
export const isStill = () => window.parent !== window || matchMedia('(prefers-reduced-motion: reduce)').matches;

/** @type {WeakMap<Element, Animation>} */
const slides = new WeakMap();

/**
 * @param {HTMLElement} list before its order changes
 * @returns {() => void} to be called once the new order is drawn
 */
export function slide(list) {
  if (isStill()) return () => {};
  const placeOf = (/** @type {Element} */ row) => row.getBoundingClientRect();
  const before = new Map([...list.children].map((row) => [row, placeOf(row)]));
  return () => {
    // Two slides of one row would have to be mixed by the page's own thread, at every frame.
    for (const row of before.keys()) slides.get(row)?.cancel();
    // All are measured before the first one moves: else each costs a pass over the styles.
    for (const { row, was, is } of [...before].map(([row, was]) => ({ row, was, is: placeOf(row) }))) {
      const [x, y] = [was.left - is.left, was.top - is.top];
      // What was or is on another page has no way to go.
      if ((x !== 0 || y !== 0) && Math.min(was.width, is.width) > 1)
        slides.set(
          row,
          row.animate([{ transform: `translate(${x}px, ${y}px)` }, { transform: 'none' }], {
            duration: 420,
            easing: 'cubic-bezier(0.2, 0.7, 0.2, 1)',
          }),
        );
    }
  };
}
