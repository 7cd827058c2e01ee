/**
 * Runs in a page before a click. WebKit's driver sends no `pointermove`, and Firefox's sends none if the mouse is already there, so
 * the console would take two quick clicks for a double tap.
 */
export const hover = () => void dispatchEvent(new PointerEvent('pointermove', { pointerType: 'mouse' }));
