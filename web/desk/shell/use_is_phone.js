import { useEffect, useMemo } from 'preact/hooks';
import { useRedraw } from '../components/hooks.js';

/** Whether the window is so narrow that the console shows one column at a time. @returns {boolean} */
export function useIsPhone() {
  const query = useMemo(() => matchMedia('(width < 40rem)'), []),
    redraw = useRedraw();
  useEffect(() => {
    query.addEventListener('change', redraw);
    return () => query.removeEventListener('change', redraw);
  }, [query, redraw]);
  return query.matches;
}
