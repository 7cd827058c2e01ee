// Copies SVG from the page so that it needs no style sheet: styles become the attributes of SVG 1.1.

import { FONT_SCALE, arcPath, fitForXml, leftToRightLine, plainColour } from './portable_svg.js';

const SVG = 'http://www.w3.org/2000/svg';
const INHERITED = [
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'font-weight',
  'paint-order',
];
const NOT_COPIED = /^(class|style|role|aria-.*|direction|text-anchor|font-size|(fill|stroke)(-opacity)?)$/;

/** @typedef {Record<string, string | number>} Attributes */

/** Every node of an image is made here, so that none holds what XML forbids. @param {string} tag @param {Attributes} attributes @param {...(Node | string)} children */
export function element(tag, attributes, ...children) {
  const node = document.createElementNS(SVG, tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, fitForXml(String(value)));
  node.append(...children.map((child) => (typeof child === 'string' ? fitForXml(child) : child)));
  return node;
}

/**
 * @param {string} line
 * @param {{size: number, direction: string, anchor: string}} setting as on the page
 * @param {Attributes} attributes
 */
export function textElement(line, { size, direction, anchor }, attributes) {
  const plain = leftToRightLine(line, direction, anchor),
    scaled = Number((size * FONT_SCALE).toFixed(2));
  return element('text', { ...attributes, 'font-size': scaled, 'text-anchor': plain.anchor }, plain.text);
}

/** Has the browser convert a colour of any notation: a mix is computed in the space that it names. @param {string} colour */
function inSrgb(colour) {
  const probe = document.body.appendChild(document.createElement('span'));
  probe.style.fill = `color-mix(in srgb, ${colour}, ${colour})`;
  const { fill } = getComputedStyle(probe);
  probe.remove();
  return fill;
}

/** @param {'fill' | 'stroke'} name @param {string} paint a computed value @param {number} [opacity] @returns {Attributes} */
export function paintAttributes(name, paint, opacity = 1) {
  const pattern = /^url\(.*#([\w-]+)"?\)/.exec(paint)?.[1],
    colour = pattern || paint === 'none' ? null : (plainColour(paint) ?? plainColour(inSrgb(paint)));
  return {
    [name]: pattern ? `url(#${pattern})` : (colour?.rgb ?? paint),
    [`${name}-opacity`]: opacity * (colour?.opacity ?? 1),
  };
}

/** @param {Element} node @param {Attributes} [inherited] from the parent @returns {Element} */
export function styledCopy(node, inherited = {}) {
  const style = getComputedStyle(node);
  /** @type {Attributes} */
  const look = {
    ...paintAttributes('fill', style.fill, Number(style.fillOpacity)),
    ...paintAttributes('stroke', style.stroke, Number(style.strokeOpacity)),
    ...Object.fromEntries(INHERITED.map((name) => [name, style.getPropertyValue(name)])),
  };
  /** @type {Attributes} */
  const attributes = {};
  for (const { name, value } of node.attributes) if (!NOT_COPIED.test(name)) attributes[name] = value;
  for (const [name, value] of Object.entries(look)) if (value !== inherited[name]) attributes[name] = value;
  if (style.opacity !== '1') attributes.opacity = style.opacity;
  if (style.textDecorationLine !== 'none') attributes['text-decoration'] = style.textDecorationLine;
  if (/** @type {SVGElement} */ (node).style.transform) attributes.transform = style.transform;
  if (node instanceof SVGTextElement) {
    const setting = { size: parseFloat(style.fontSize), direction: style.direction, anchor: style.textAnchor };
    return textElement(node.textContent ?? '', setting, attributes);
  }
  if (node instanceof SVGCircleElement && node.matches('.slice')) {
    const { cx = 0, cy = 0, r, ...rest } = attributes,
      circle = { cx: Number(cx), cy: Number(cy), r: Number(r) },
      d = arcPath(circle, -parseFloat(style.strokeDashoffset), parseFloat(style.strokeDasharray));
    return element('path', { ...rest, d, 'stroke-dasharray': 'none' });
  }
  return element(node.tagName, attributes, ...[...node.children].map((child) => styledCopy(child, look)));
}
