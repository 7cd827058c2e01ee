// Shows a view that is not a component yet.

import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { useDesk } from './context.js';

/** @param {{create: (desk: import('../state/context.js').Desk) => {root: Element, update: (...args: any[]) => unknown}, args?: unknown[]}} props */
export function Legacy({ create, args = [] }) {
  const desk = useDesk(),
    place = useRef(/** @type {HTMLDivElement | null} */ (null));
  const part = useMemo(() => create(desk), [create, desk]);
  useLayoutEffect(() => place.current?.replaceChildren(part.root), [part]);
  useLayoutEffect(() => void part.update(...args));
  return <div ref={place} style={{ display: 'contents' }} />;
}
