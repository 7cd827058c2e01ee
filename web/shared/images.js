// URLs and elements for a workshop's images. The hash in the URL is the only credential, so a plain <img> can load it.

import { el, setAttr } from './dom.js';

/** @typedef {import('./wire.js').Image} Image */

/**
 * @param {string} code the workshop's six digits, or the token of a watch link
 * @param {string} hash an image's `full` or `small`
 * @returns {string}
 */
export const imageUrl = (code, hash) => `/api/${code.length > 6 ? 'watch' : 'workshops'}/${code}/images/${hash}`;

/**
 * An <img> that has `data-missing` while its source has failed to load.
 * @param {string} className
 * @param {'lazy'|'eager'} [loading]
 * @returns {HTMLImageElement}
 */
export function createImage(className, loading = 'eager') {
  const node = el('img', {
    class: className,
    loading,
    alt: '',
    draggable: 'false',
    onerror: () => setAttr(node, 'data-missing', true),
    onload: () => setAttr(node, 'data-missing', false),
  });
  return node;
}

/**
 * Sets the source and alternative text. The width and height reserve the image's space before it loads.
 * @param {Element} node
 * @param {string} code the workshop's six digits
 * @param {Image} image
 * @param {'full'|'small'} size
 * @param {string} alt empty if the text beside the image says the same
 */
export function setImage(node, code, image, size, alt) {
  setAttr(node, 'width', image.w);
  setAttr(node, 'height', image.h);
  setAttr(node, 'alt', alt);
  setAttr(node, 'data-backdrop', image.backdrop ?? null);
  setAttr(node, 'src', imageUrl(code, image[size]));
}
