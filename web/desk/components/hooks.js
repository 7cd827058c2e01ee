import { useEffect, useLayoutEffect, useReducer, useRef } from 'preact/hooks';

/** Renders the component again, for state that is kept outside it. @returns {() => void} */
export const useRedraw = () => /** @type {() => void} */ (useReducer((/** @type {number} */ count) => count + 1, 0)[1]);

/** For work that may end after its dialog has closed. */
export function useIsMounted() {
  const is_mounted = useRef(true);
  useLayoutEffect(() => () => void (is_mounted.current = false), []);
  return is_mounted;
}

/**
 * After each failed attempt to submit a form, unfolds and focuses its first invalid field.
 * @param {number} attempts @returns {import('preact').RefObject<any>} for the element around the fields
 */
export function useFocusInvalid(attempts) {
  const form = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    const field = /** @type {HTMLElement | null | undefined} */ (form.current?.querySelector('[aria-invalid="true"]'));
    field?.closest('details')?.setAttribute('open', '');
    field?.focus();
  }, [attempts]);
  return form;
}

const REFRESH_MS = 30_000;

/** For a page without a socket: when it becomes visible again, and now and then while it is. @param {() => unknown} refresh */
export function useRefresh(refresh) {
  useEffect(() => {
    const run = () => void (document.hidden || refresh()),
      timer = setInterval(run, REFRESH_MS);
    document.addEventListener('visibilitychange', run);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', run);
    };
  }, [refresh]);
}
