// Loads and decodes slide images before they are shown, so that turning a page never shows a blank frame.

import { imageUrl } from '../shared/images.js';
import { beginPending } from '../shared/pending.js';

const WAIT_MS = 2500; // the previous view stays this long at most; then the slide's title stands in
const RETRY_MS = 5000;
const KEPT = 5; // decoded, a page takes 8 MB

/** @typedef {{node: HTMLImageElement, status: 'loading'|'ready'|'missing', retryAt: number}} SlideImage */

/** @param {string} code of the workshop @param {() => void} changed called when an image's status changes */
export function createSlideImages(code, changed) {
  /** Least recently used first. @type {Map<string, SlideImage>} */
  const images = new Map();

  /** @param {string} hash @param {SlideImage['status']} status @returns {SlideImage} */
  function load(hash, status) {
    const node = Object.assign(new Image(), { decoding: 'sync', draggable: false, src: imageUrl(code, hash) });
    const image = { node, status, retryAt: Infinity },
      end = beginPending();
    const settle = (/** @type {SlideImage['status']} */ now) => {
      clearTimeout(timer);
      end();
      image.status = now;
      changed();
    };
    const timer = setTimeout(settle, WAIT_MS, 'missing');
    node.decode().then(
      () => settle('ready'),
      () => {
        image.retryAt = performance.now() + RETRY_MS;
        setTimeout(changed, RETRY_MS + 50);
        settle('missing');
      },
    );
    return image;
  }

  return {
    /** Starts loading the image unless it is there. One that failed is tried again later. @param {string} hash */
    get(hash) {
      const known = images.get(hash);
      const image = known && performance.now() < known.retryAt ? known : load(hash, known ? 'missing' : 'loading');
      images.delete(hash);
      images.set(hash, image);
      for (const old of [...images.keys()].slice(0, -KEPT)) images.delete(old);
      return image;
    },
  };
}
