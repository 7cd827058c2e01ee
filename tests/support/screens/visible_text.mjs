// The text of an element as a sighted reader gets it, as far as the markup tells.

const UNSEEN = new Set(['script', 'style', 'title', 'desc']);
const INLINE = new Set(['a', 'b', 'bdi', 'em', 'i', 'strong', 'tspan']);

/** Selectors would say this more briefly, but linkedom compiles one for each call of `matches`. */
function isHidden(element) {
  const { localName: name, parentElement: parent } = element;
  return (
    UNSEEN.has(name) ||
    element.hasAttribute('hidden') ||
    /\bvisually-hidden\b/.test(element.getAttribute('class')) ||
    element.getAttribute('id') === 'floor' || // the phone's link for browsers without scripts
    (name === 'option' && !element.hasAttribute('selected')) ||
    (name === 'dialog' && !element.hasAttribute('open')) ||
    (name !== 'summary' && parent?.localName === 'details' && !parent.hasAttribute('open'))
  );
}

const isInHidden = (element) => !!element && (isHidden(element) || isInHidden(element.parentElement));

function textOf(node) {
  if (node.nodeType === node.TEXT_NODE) return node.data;
  if (node.nodeType !== node.ELEMENT_NODE || isHidden(node)) return '';
  const text = node.childNodes.map(textOf).join('');
  return INLINE.has(node.localName) ? text : ` ${text} `;
}

/** One line without direction marks. It is empty for an element that is missing, hidden or inside a hidden one. */
export function visibleText(element) {
  if (!element || isInHidden(element)) return '';
  return textOf(element)
    .replace(/[\u061c\u200e\u200f\u2066-\u2069]/gu, '')
    .replace(/\s+/gu, ' ')
    .trim();
}
