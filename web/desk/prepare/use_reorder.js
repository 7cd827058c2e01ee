// Reorders a list by dragging, with a mouse, a pen or a finger. The rows only shift on screen until the drop.

import { useRef } from 'preact/hooks';

const THRESHOLD_PX = 5;
/** The list scrolls while the pointer is this close to its edge. */
const EDGE_PX = 40;

/** @param {HTMLElement} list @param {HTMLElement} row @param {PointerEvent} start @param {(to: number) => void} drop */
function drag(list, row, start, drop) {
  const rows = /** @type {HTMLElement[]} */ ([...list.children]),
    from = rows.indexOf(row),
    scroller = list.closest('.scroller') ?? list,
    scrolled = scroller.scrollTop;
  const middles = rows.map(({ offsetTop, offsetHeight }) => offsetTop + offsetHeight / 2),
    step = row.offsetHeight + (parseFloat(getComputedStyle(list).rowGap) || 0),
    listeners = new AbortController(),
    { signal } = listeners;
  let y = start.clientY,
    to = from,
    is_dragging = false;

  function place() {
    const shift = y - start.clientY + scroller.scrollTop - scrolled;
    to = middles.filter((middle, at) => at !== from && middle < middles[from] + shift).length;
    for (const [at, each] of rows.entries()) {
      const by = at === from ? shift : at > from && at <= to ? -step : at < from && at >= to ? step : 0;
      each.style.translate = by ? `0 ${by}px` : '';
    }
  }
  function scroll() {
    if (signal.aborted) return;
    const { top, bottom } = scroller.getBoundingClientRect(),
      by = (Math.max(0, y - bottom + EDGE_PX) - Math.max(0, top + EDGE_PX - y)) / 3;
    // The dragged row itself extends the scrollable area, so the list's own end is the limit.
    if (by < 0 || list.getBoundingClientRect().bottom > bottom) scroller.scrollTop += by;
    place();
    requestAnimationFrame(scroll);
  }
  /** @param {PointerEvent} event */
  function move({ clientY }) {
    y = clientY;
    if (is_dragging) return place();
    if (Math.abs(y - start.clientY) < THRESHOLD_PX) return undefined;
    is_dragging = row.toggleAttribute('data-dragged', true);
    return scroll();
  }
  /** @param {boolean} is_dropped */
  function end(is_dropped) {
    listeners.abort();
    row.removeAttribute('data-dragged');
    for (const each of rows) each.style.translate = '';
    if (is_dropped && to !== from) drop(to);
  }
  addEventListener('pointermove', move, { signal });
  addEventListener('pointerup', () => end(true), { signal });
  addEventListener('pointercancel', () => end(false), { signal });
  addEventListener('keydown', ({ key }) => key === 'Escape' && end(false), { signal });
}

/**
 * Attributes for a list whose rows are its children. A row is dragged by its `data-handle`. Alt with an arrow key moves the row that
 * has the focus, and on a handle the arrow key alone does.
 * @param {(from: number, to: number) => void} move
 */
export function useReorder(move) {
  const ref = useRef(/** @type {HTMLOListElement | null} */ (null));
  /** @param {Event} event */
  function rowOf({ target }) {
    const rows = /** @type {HTMLElement[]} */ ([...(ref.current?.children ?? [])]),
      from = rows.findIndex((row) => row.contains(/** @type {Node} */ (target)));
    return { rows, from, handle: /** @type {Element} */ (target).closest('[data-handle]') };
  }
  return {
    ref,
    /** @param {PointerEvent} event */
    onPointerDown(event) {
      const { rows, from, handle } = rowOf(event);
      // On a phone the thumbnails are side by side, and move with their buttons.
      const is_column = rows[0]?.offsetTop !== rows[1]?.offsetTop;
      if (handle && is_column && ref.current && event.button === 0)
        drag(ref.current, rows[from], event, (to) => move(from, to));
    },
    /** @param {KeyboardEvent} event */
    onKeyDown(event) {
      const { rows, from, handle } = rowOf(event),
        by = { ArrowUp: -1, ArrowDown: 1 }[event.key];
      if (!by || !(event.altKey || handle?.matches('.grip'))) return;
      event.preventDefault();
      if (rows[from + by]) move(from, from + by);
    },
  };
}
