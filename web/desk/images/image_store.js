// A workshop's images on the server: uploads them, and finds out which of those that the agenda names are missing.

import { toBase64 } from '../../shared/bytes.js';
import { imageUrl } from '../../shared/images.js';
import { timeoutSignal } from '../components/old_browsers.js';
import { ApiError, callApi } from '../start/admin_api.js';

/** @typedef {import('../../shared/wire.js').Image} Image */
/** @typedef {{image?: Image, options?: {image?: Image}[]}} Illustrated an item */
/** @typedef {ReturnType<typeof createImageStore>} ImageStore */

const UPLOAD_WITHIN_MS = 60_000;

/** @param {Illustrated} item @returns {Image[]} */
const imagesOf = (item) => [item, ...(item.options ?? [])].flatMap(({ image }) => image ?? []);

/** Of every image in an agenda, whichever field holds it. @param {unknown} part @returns {string[]} */
function imageHashes(part) {
  if (typeof part !== 'object' || part === null) return [];
  const { full, small } = /** @type {Partial<Image>} */ (part);
  return typeof full === 'string' && typeof small === 'string' && 'w' in part
    ? [full, small]
    : Object.values(part).flatMap(imageHashes);
}

/**
 * @param {I18n} i18n
 * @param {{code: string, key: string}} workshop with its facilitator key
 * @param {() => void} [onChange] called when an image turns out to be missing, or is there again
 */
export function createImageStore(i18n, { code, key }, onChange = () => {}) {
  /** @type {Map<string, boolean>} whether it is missing, by hash */
  const missing = new Map();
  let checks = Promise.resolve();

  /** Rejects with an ApiError. @param {string} data an image in base64 @returns {Promise<string>} its hash */
  async function put(data) {
    const timeout = timeoutSignal(UPLOAD_WITHIN_MS);
    const answer = await callApi(i18n, key, `/workshops/${code}/images`, JSON.stringify({ data }), timeout);
    const { hash } = await answer.json();
    if (missing.get(hash)) onChange();
    missing.set(hash, false);
    return hash;
  }

  /** @param {string} hash */
  async function check(hash) {
    const answer = await fetch(imageUrl(code, hash)).catch(() => null);
    await answer?.blob().catch(() => null); // fills the browser's cache for the thumbnails
    if (answer?.status !== 404) return;
    missing.set(hash, true);
    onChange();
  }

  return {
    code,
    /** @param {import('./encode.js').Encoded} encoded @returns {Promise<Image>} */
    upload: async ({ full, small, ...rest }) => ({ full: await put(full), small: await put(small), ...rest }),
    /**
     * The first call for an image queues a check, and answers false.
     * @param {Illustrated} item
     */
    isMissing(item) {
      const hashes = imagesOf(item).map(({ small }) => small);
      for (const hash of hashes) {
        if (missing.has(hash)) continue;
        missing.set(hash, false);
        checks = checks.then(() => check(hash));
      }
      return hashes.some((hash) => missing.get(hash));
    },
    missingCount: () => [...missing.values()].filter(Boolean).length,
    /**
     * Copies the images of an agenda from another workshop on this server. Those that it lacks stay missing.
     * @param {string} source its code @param {object} agenda
     */
    async copyFrom(source, agenda) {
      for (const hash of new Set(imageHashes(agenda))) {
        const answer = await fetch(imageUrl(source, hash)).catch(() => null);
        if (answer?.ok) await put(toBase64(new Uint8Array(await answer.arrayBuffer())));
        else if (answer?.status !== 404) throw new ApiError(i18n.t('no_answer'));
      }
    },
  };
}
