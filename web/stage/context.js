// What every component of the projector shares. The state itself is passed down as props.

import { createContext } from 'preact';
import { useContext, useLayoutEffect } from 'preact/hooks';

/**
 * @typedef {object} Projector
 * @property {import('../shared/i18n.js').I18n} i18n
 * @property {string} code the workshop's six digits
 * @property {boolean} [is_watcher] it was opened by a watch link
 * @property {boolean} [stacks_pages] all pages go into one image, so none repeats the rows of another
 * @property {import('./pager.js').Pager} pager
 * @property {() => void} pagesChanged renders again if the pager differs from what is displayed
 * @property {import('./charts/text_layout.js').Measure} measure a new function whenever a font has loaded
 * @property {ReturnType<typeof import('./slide_images.js').createSlideImages>} images
 * @property {() => number} now the server's time in milliseconds
 * @property {boolean} still nothing is animated
 */
/**
 * @typedef {object} ViewProps
 * @property {import('./scene.js').Scene} scene
 * @property {import('../shared/store.js').State} state
 * @property {number} since votes that arrived since the display was frozen
 * @property {import('../shared/wire.js').Plan | null} plan
 */

export const ProjectorContext = createContext(/** @type {Projector} */ (/** @type {unknown} */ (null)));

export const useProjector = () => useContext(ProjectorContext);

/**
 * Declares how many pages the content has. Only one mounted component may do so at a time.
 * @param {number} pages @param {import('./pager.js').Way} [turning]
 * @returns {number} the page to show, from 0
 */
export function usePage(pages, turning) {
  const { pager, pagesChanged } = useProjector();
  pager.set(pages, turning);
  useLayoutEffect(pagesChanged);
  return pager.page;
}
