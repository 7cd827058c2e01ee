// Hands content to the browser as a download.

import { el } from './dom.js';

/** @param {Blob} content @param {string} name */
export function saveFile(content, name) {
  const address = URL.createObjectURL(content);
  const link = el('a', { href: address, download: name });
  // Everything outside a modal dialog is inert, and Firefox ignores a click there.
  (document.querySelector('dialog[open]') ?? document.body).append(link);
  link.click();
  link.remove();
  // Long enough for a slow disk; the browser has its own copy by then.
  setTimeout(() => URL.revokeObjectURL(address), 60000);
}
