// The text of an element as a sighted reader gets it, as far as the markup tells.

/** The phone's `#floor` is seen only where scripts do not run. */
const HIDDEN =
  '[hidden], .visually-hidden, #floor, option:not([selected]), dialog:not([open]), details:not([open]) > :not(summary), script, style, title, desc';
const INLINE = new Set(['a', 'b', 'bdi', 'em', 'i', 'strong', 'tspan']);

function textOf(node) {
  if (node.nodeType === node.TEXT_NODE) return node.data;
  if (node.nodeType !== node.ELEMENT_NODE || node.matches(HIDDEN)) return '';
  const text = node.childNodes.map(textOf).join('');
  return INLINE.has(node.localName) ? text : ` ${text} `;
}

/** One line without direction marks. It is empty for an element that is missing, hidden or inside a hidden one. */
export function visibleText(element) {
  if (!element || element.closest(HIDDEN)) return '';
  return textOf(element)
    .replace(/[\u061c\u200e\u200f\u2066-\u2069]/gu, '')
    .replace(/\s+/gu, ' ')
    .trim();
}
