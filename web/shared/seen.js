// What the desk's small picture of the wall tells the desk of itself: it knows how many pages there are, for only a drawn page does.

/**
 * @typedef {object} Seen
 * @property {number} page from 1
 * @property {number} pages
 * @property {boolean} story the pages are steps of a count
 * @property {boolean} results a result is on the wall
 * @property {boolean} working it has a working behind it
 * @property {boolean} explained the server says how it was counted
 * @property {boolean} cards it is of ideas, and those are told in one way
 * @property {boolean} sorted best first
 * @property {string[]} posters projects that tables wrote and that can be shown one by one
 */

/** @type {Seen} */
export const NOTHING_SEEN = {
  page: 1,
  pages: 1,
  story: false,
  results: false,
  working: false,
  explained: false,
  cards: false,
  sorted: false,
  posters: [],
};

/** For the picture: tells when something is new. */
export function createTeller() {
  let told = '';
  return (/** @type {Seen} */ seen) => {
    const text = JSON.stringify(seen);
    if (text === told) return;
    told = text;
    window.parent.postMessage({ seen }, location.origin);
  };
}
