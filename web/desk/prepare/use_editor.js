import { useLayoutEffect, useReducer } from 'preact/hooks';
import { useDesk } from '../components/context.js';

/** The editor. The component renders again at once after each edit, without waiting for the rest of the console. */
export function useEditor() {
  const { editor } = useDesk(),
    [, render] = useReducer((/** @type {number} */ count) => count + 1, 0);
  useLayoutEffect(() => editor.subscribe(() => render(undefined)), [editor]);
  return editor;
}
