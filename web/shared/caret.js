// A browser throws the caret to the end of a field whose text a script has set. Whoever corrects the middle wants it to stay.

/**
 * @param {HTMLInputElement|HTMLTextAreaElement} field @param {string} text
 * @param {number|null} [caret] its place in the new text, if that is another than in the old one
 */
export function rewrite(field, text, caret) {
  if (field.value === text) return;
  const at = caret ?? (field.selectionEnd === field.value.length ? text.length : field.selectionEnd);
  field.value = text;
  // Safari gives the focus to a field whose caret is set.
  if (document.activeElement === field) field.setSelectionRange(at, at);
}
