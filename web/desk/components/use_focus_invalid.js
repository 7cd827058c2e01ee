import { useLayoutEffect, useRef } from 'preact/hooks';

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
