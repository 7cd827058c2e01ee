// A drop-down menu for actions that are rare or hard to undo.

import { useEffect, useRef } from 'preact/hooks';
import { Buttons, Icon } from './button.jsx';

/**
 * Renders nothing when it would be empty.
 * @param {{label: string, list: import('./button.jsx').ButtonList, act?: string, tone?: string, children?: Children}} props
 *   `children` follow the buttons, and a click on them leaves the menu open
 */
export function Menu({ label, list, act, tone = 'quiet', children }) {
  const menu = useRef(/** @type {HTMLDetailsElement | null} */ (null));
  const close = () => menu.current?.removeAttribute('open');
  useEffect(() => {
    const closeOutside = (/** @type {Event} */ { target }) =>
      menu.current?.contains(/** @type {Node} */ (target)) || close();
    document.addEventListener('pointerdown', closeOutside);
    return () => document.removeEventListener('pointerdown', closeOutside);
  }, []);
  /** @param {KeyboardEvent} event */
  function closeOnEscape(event) {
    if (event.key !== 'Escape' || !menu.current?.open) return;
    event.preventDefault();
    close();
    menu.current.querySelector('summary')?.focus();
  }
  if (!list.some(Boolean) && !children) return null;
  return (
    <details class="menu" ref={menu} onKeyDown={closeOnEscape}>
      <summary class={`button button-${tone}`} data-act={act}>
        <span>{label}</span>
        <Icon name="down" />
      </summary>
      <div class="menu-items" onClick={({ target }) => /** @type {Element} */ (target).closest('button') && close()}>
        <Buttons list={list.map((each) => each && { tone: 'quiet', ...each })} />
        {children}
      </div>
    </details>
  );
}
