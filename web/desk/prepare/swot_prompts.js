// In the editor, a SWOT prompt is the placeholder of its line. Pure.

import { ownText, withText } from './texts.js';

/** @typedef {import('./item_draft.js').Draft} Draft */

/** A line as it was before this language was edited. @param {Draft} draft @param {string} id @returns {Definition | undefined} */
const firstLine = ({ origin }, id) =>
  Object.values(origin.lines ?? {})
    .flat()
    .find((line) => line.id === id);

/** A prompt that lacks the edited language is translated like any other text. @param {Draft} draft @param {Definition} line */
export const isPlaceholder = (draft, line) =>
  !!line.prompt && ownText((firstLine(draft, line.id) ?? line).text, draft.languages) !== '';

/** Whether a finding has taken the place of a prompt. @param {Draft} draft @param {Definition} line */
export const replacesPrompt = (draft, line) => !line.prompt && !!firstLine(draft, line.id)?.prompt;

/**
 * A finding replaces a prompt in every language, and emptying the finding brings the prompt back.
 * @param {Draft} draft @param {Definition} row a line or an option @param {string} typed @returns {Definition} the row's changes
 */
export function typedInto(draft, row, typed) {
  if (isPlaceholder(draft, row)) return { text: withText('', typed, draft.languages), prompt: undefined };
  const first = typed === '' && replacesPrompt(draft, row) ? firstLine(draft, row.id) : undefined;
  return first ?? { text: withText(row.text, typed, draft.languages) };
}
