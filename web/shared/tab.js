// The name of a page on its tab, for pages that say it at every drawing.

import { setText } from './dom.js';

/** @param {string} text */
export const nameTab = (text) => setText(/** @type {Node} */ (document.querySelector('title')), text);
