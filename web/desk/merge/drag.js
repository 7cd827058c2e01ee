// Dragging one idea onto another. Anything with `data-drag="TERM"` can be dragged and dropped on.

import { setAttr } from '../../shared/dom.js';

/** @param {HTMLElement} root @param {(dragged: string, target: string) => void} onDrop */
export function watchDrags(root, onDrop) {
  let dragged = /** @type {string|null} */ (null),
    over = /** @type {Element|null} */ (null);
  const nodeOf = (/** @type {Event} */ { target }) =>
    target instanceof Element ? target.closest('[data-drag]') : null;
  const termOf = (/** @type {Element|null} */ node) => node?.getAttribute('data-drag') ?? null;

  /** @param {Element|null} node */
  function mark(node) {
    if (over) setAttr(over, 'data-drop', false);
    over = node;
    if (over) setAttr(over, 'data-drop', true);
  }

  /** @param {DragEvent} event */
  function hover(event) {
    const node = nodeOf(event);
    mark(dragged !== null && termOf(node) !== dragged ? node : null);
    if (over) event.preventDefault();
  }

  root.addEventListener('dragstart', (event) => {
    dragged = termOf(nodeOf(event));
    if (dragged !== null) event.dataTransfer?.setData('text/plain', dragged); // Firefox drags nothing without data
  });
  root.addEventListener('dragenter', hover);
  root.addEventListener('dragover', hover);
  root.addEventListener('drop', (event) => {
    const target = termOf(nodeOf(event));
    if (dragged === null || target === null) return;
    event.preventDefault();
    mark(null);
    onDrop(dragged, target);
  });
  root.addEventListener('dragend', () => {
    dragged = null;
    mark(null);
  });
}
