// Safari lays the on-screen keyboard over the page instead of making the page shorter. --keyboard lifts the bottom bar above it.

import { setVar } from '../shared/dom.js';

export function followKeyboard() {
  const visible = window.visualViewport,
    root = document.documentElement;
  if (!visible) return;
  const update = () => {
    const covered = visible.scale > 1.01 ? 0 : root.clientHeight - visible.height - visible.offsetTop;
    setVar(root, '--keyboard', `${covered > 1 ? Math.round(covered) : 0}px`);
  };
  for (const event of ['resize', 'scroll']) visible.addEventListener(event, update);
}
