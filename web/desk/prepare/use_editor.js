import { useLayoutEffect } from 'preact/hooks';
import { useDesk } from '../components/context.js';
import { useRedraw } from '../components/hooks.js';

/** The editor. The component renders again at once after each edit, without waiting for the rest of the console. */
export function useEditor() {
  const { editor } = useDesk(),
    redraw = useRedraw();
  useLayoutEffect(() => editor.subscribe(redraw), [editor, redraw]);
  return editor;
}
