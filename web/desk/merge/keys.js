// The keys of the merge dialog. Pure.

/** @typedef {'join' | 'part' | 'next' | 'back' | 'down' | 'up' | 'first' | 'last' | 'undo' | 'acceptAll' | 'clearSearch'} MergeCommand */

/** @type {Record<string, MergeCommand>} */
const ARROWS = { ArrowDown: 'down', ArrowUp: 'up' };
/** @type {Record<string, MergeCommand>} */
const LIST_KEYS = { ...ARROWS, Enter: 'next', Backspace: 'part', PageUp: 'back', Home: 'first', End: 'last' };
/** The other keys edit the search. @type {Record<string, MergeCommand>} */
const SEARCH_KEYS = { ...ARROWS, Enter: 'join', Escape: 'clearSearch' };

/**
 * @param {Pick<KeyboardEvent, 'key' | 'code'> & Partial<Pick<KeyboardEvent, 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey' | 'isComposing'>>} event
 * @param {{query: string, focus: 'search' | 'button' | 'list'}} context
 * @returns {MergeCommand | 'search' | undefined} `search`: a letter typed anywhere starts one
 */
export function mergeCommand({ key, code, shiftKey, ctrlKey, metaKey, altKey, isComposing }, { query, focus }) {
  if (altKey || isComposing) return undefined;
  if (ctrlKey || metaKey) {
    // By its position too, because an Arabic keyboard has no Z.
    const is_z = /^[a-z]$/i.test(key) ? key === 'z' : code === 'KeyZ';
    return key === 'Enter' ? 'acceptAll' : is_z && query === '' ? 'undo' : undefined;
  }
  if (key === 'Enter' && shiftKey) return 'join';
  if (key === 'Enter' && focus === 'button') return undefined;
  if (focus !== 'search' && /^[\p{L}\p{N}]{1,2}$/u.test(key) && !/^F\d/.test(key)) return 'search';
  return (query !== '' || (focus === 'search' && key !== 'Enter') ? SEARCH_KEYS : LIST_KEYS)[key];
}
