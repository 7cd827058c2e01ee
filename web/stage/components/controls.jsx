// Controls for somebody at the projector's computer who has a mouse: tool buttons, and the list of keys, which is also a menu.

import { useLayoutEffect, useRef } from 'preact/hooks';

import { useProjector } from '../context.js';
import { memo } from '../memo.js';

/** @typedef {import('../keys.js').Action} Action */

/** Keys, their action and its catalogue key. @type {[string, Action, string][]} */
const SHORTCUTS = [
  ['Q', 'corner', 'key_corner'],
  ['L', 'language', 'key_language'],
  ['T', 'theme', 'key_next_theme'],
  ['S', 'sort', 'key_sort'],
  ['D', 'table', 'key_table'],
  ['W', 'working', 'key_working'],
  ['E', 'explain', 'key_explain'],
  ['F', 'full', 'key_full'],
  ['B  .', 'black', 'key_black'],
  ['Space ↓ ↑', 'step', 'key_page'],
  ['Home End', 'last', 'key_ends'],
  ['Esc', 'close', 'key_close'],
];

export const Tools = memo(
  /**
   * Shown while the pointer moves, and always reachable with Tab.
   * @param {{seen: import('../../shared/seen.js').Seen, face?: string, act: (action: Action) => void}} props
   */
  function Tools({ seen: { results, pages, story, cards, working, explained }, face, act }) {
    const { i18n } = useProjector();
    /** @param {Action} action @param {string} key @param {string} label @param {string} [own_face] */
    const tool = (action, key, label, own_face) => (
      <button
        type="button"
        class="tool button"
        data-action={action}
        aria-pressed={own_face ? face === own_face : undefined}
        onClick={() => act(action)}
      >
        <kbd aria-hidden="true">{key}</kbd>
        {i18n.t(label)}
      </button>
    );
    return (
      <div class="tools" role="group" aria-label={i18n.t('tools')}>
        {results && pages > 1 && tool('back', '↑', story ? 'tool_back' : 'tool_page_back')}
        {results && pages > 1 && tool('next', '↓', story ? 'tool_next' : 'tool_page_next')}
        {results && !cards && tool('table', 'D', 'tool_table', 'table')}
        {results && working && tool('working', 'W', 'tool_working', 'working')}
        {results && explained && !cards && tool('explain', 'E', 'why_how', 'explained')}
        {tool('keys', '?', 'keys_title')}
      </div>
    );
  },
);

/**
 * Letter keys can be switched off, because a word spoken to a dictation program would press them all.
 * @param {{prefs: ReturnType<typeof import('../prefs.js').openPrefs>, act: (action: Action) => void, onClose: () => void}} props
 */
export function Help({ prefs, act, onClose }) {
  const { i18n } = useProjector();
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => {
    const node = dialog.current;
    node?.showModal();
    return () => node?.close(); // gives the focus back
  }, []);
  return (
    <dialog
      class="keys"
      aria-labelledby="keys-title"
      ref={dialog}
      onCancel={onClose}
      onClick={({ target }) => target === dialog.current && onClose()}
    >
      <h2 id="keys-title">{i18n.t('keys')}</h2>
      <ul>
        {SHORTCUTS.map(([keys, action, label]) => (
          <li key={action}>
            <button type="button" class="keys-line" data-action={action} onClick={() => act(action)}>
              <kbd dir="ltr">{keys}</kbd>
              {i18n.t(label)}
            </button>
          </li>
        ))}
      </ul>
      <label class="keys-letters">
        <input
          type="checkbox"
          id="keys-letters"
          checked={prefs.now.letters}
          onChange={({ currentTarget }) => prefs.set({ letters: currentTarget.checked })}
        />
        {i18n.t('letters_on')}
      </label>
    </dialog>
  );
}
