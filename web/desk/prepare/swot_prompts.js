// Whether each line of a SWOT board is a prompt or a finding. Pure.

/** @typedef {Record<string, Definition[]>} Lines by quadrant */

/** @param {T} text @returns {string[]} */
const wordingsOf = (text) => (typeof text === 'string' ? [text] : Object.values(text).map(String));

/**
 * Typing over a prompt makes it a finding; adding a translation does not.
 * @param {Lines | undefined} before @param {Lines} after @returns {Definition} members of the board
 */
export function withoutReplacedPrompts(before, after) {
  const old = Object.values(before ?? {}).flat();
  /** @param {Definition} line */
  function checked({ prompt, ...line }) {
    const earlier = old.find(({ id }) => id === line.id),
      is_kept = wordingsOf(earlier?.text ?? line.text).every((one) => wordingsOf(line.text).includes(one));
    return prompt && is_kept ? { ...line, prompt } : line;
  }
  return {
    role: 'swot',
    lines: Object.fromEntries(Object.entries(after).map(([quadrant, lines]) => [quadrant, lines.map(checked)])),
  };
}
