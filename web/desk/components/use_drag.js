import { useRef, useState } from 'preact/hooks';

/**
 * Dragging one thing onto another. The thing under the pointer has `data-drop`.
 * @template Value @param {(dragged: Value, target: string) => void} onDrop
 * @returns {{source: (value: Value) => object, target: (id: string) => object}} the props of what can be dragged, and dropped on
 */
export function useDrag(onDrop) {
  const dragged = useRef(/** @type {Value | null} */ (null));
  const [over, setOver] = useState(/** @type {string | null} */ (null));
  function end() {
    dragged.current = null;
    setOver(null);
  }
  return {
    source: (value) => ({
      draggable: true,
      onDragStart(/** @type {DragEvent} */ event) {
        dragged.current = value;
        event.dataTransfer?.setData('text/plain', ' '); // Firefox drags nothing without data
      },
      onDragEnd: end,
    }),
    target(id) {
      /** @param {DragEvent} event */
      function hover(event) {
        if (dragged.current === null || dragged.current === id) return;
        event.preventDefault();
        setOver(id);
      }
      return {
        'data-drop': over === id || undefined,
        onDragEnter: hover,
        onDragOver: hover,
        onDragLeave: () => setOver((now) => (now === id ? null : now)),
        onDrop(/** @type {DragEvent} */ event) {
          if (dragged.current === null) return;
          event.preventDefault();
          onDrop(dragged.current, id);
          end();
        },
      };
    },
  };
}
