// Re-encodes images as the two files that the server stores: PNG for a transparent logo, and otherwise JPEG.
// Drawing on a canvas applies the EXIF orientation and drops all metadata.

import { backdropFor } from './backdrop.js';

/** @typedef {{px: number, bytes: number, quality: number}} Limit `px` is the longer side */
/** @typedef {{full: string, small: string, w: number, h: number}} Files both in base64, and the size of `full` */
/** @typedef {Files & Pick<import('../../shared/wire.js').Image, 'backdrop'>} Encoded */
/** @typedef {keyof typeof LIMITS} Use */

/** The server's limit for one file. */
const BYTES_MAX = 700 * 1024;
const THUMBNAIL = { px: 320, bytes: 20_000, quality: 0.8 };
const LIMITS = {
  slide: { full: { px: 1920, bytes: BYTES_MAX, quality: 0.85 }, small: { px: 960, bytes: BYTES_MAX, quality: 0.7 } },
  option: { full: { px: 1280, bytes: BYTES_MAX, quality: 0.85 }, small: THUMBNAIL },
  logo: { full: { px: 800, bytes: 100_000, quality: 0.92 }, small: { ...THUMBNAIL, quality: 0.92 } },
};
/** PNG has no quality to lower, so it gets more room before it is made smaller. */
const PNG_BYTES_FACTOR = 1.5;
const WHITE = '#fff';
const DARK = '#1f2933';
/** Below this quality, making the image smaller looks better than compressing it further. */
const QUALITY_MIN = 0.5;
/** The longer side at which an image is examined for its backdrop. */
const SAMPLE_PX = 256;

export const SLIDE_PX = LIMITS.slide.full.px;
export const FILE_MB_MAX = 25;

/** @param {HTMLImageElement | HTMLCanvasElement} source @param {number} scale @param {string} [backdrop] */
function draw(source, scale, backdrop = 'transparent') {
  const [width, height] = [source.width, source.height].map((side) => Math.max(1, Math.round(side * scale)));
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  context.fillStyle = backdrop;
  context.fillRect(0, 0, width, height);
  context.imageSmoothingQuality = 'high';
  context.drawImage(source, 0, 0, width, height);
  return canvas;
}

/**
 * Never enlarges. Shrinks in steps, because some browsers skip pixels when they scale by more than half.
 * @param {HTMLImageElement | HTMLCanvasElement} source @param {number} px @param {string} [backdrop] @returns {HTMLCanvasElement}
 */
function shrink(source, px, backdrop) {
  const longest = Math.max(source.width, source.height);
  if (longest <= 2 * px) return draw(source, Math.min(1, px / longest), backdrop);
  return draw(shrink(source, 2 * px, backdrop), 0.5);
}

/** @param {HTMLImageElement} image */
function backdropOf(image) {
  const sample = draw(image, Math.min(1, SAMPLE_PX / Math.max(image.width, image.height)));
  const context = /** @type {CanvasRenderingContext2D} */ (sample.getContext('2d'));
  return backdropFor(context.getImageData(0, 0, sample.width, sample.height));
}

/** @param {HTMLCanvasElement} canvas @param {Limit} limit @returns {{data: string, w: number, h: number}} */
function compress(canvas, limit) {
  for (let { quality } = limit; quality >= QUALITY_MIN; quality -= 0.15) {
    const [, data] = canvas.toDataURL('image/jpeg', quality).split(',');
    if (data.length * 0.75 <= limit.bytes) return { data, w: canvas.width, h: canvas.height };
  }
  return compress(draw(canvas, 0.8), limit);
}

/** @param {HTMLCanvasElement} canvas @param {Limit} limit @returns {{data: string, w: number, h: number}} */
function compressAsPng(canvas, limit) {
  const [, data] = canvas.toDataURL('image/png').split(',');
  if (data.length * 0.75 <= limit.bytes * PNG_BYTES_FACTOR) return { data, w: canvas.width, h: canvas.height };
  return compressAsPng(draw(canvas, 0.8), limit);
}

/**
 * @param {HTMLImageElement | HTMLCanvasElement} source
 * @param {Use} use
 * @returns {Encoded}
 */
export function encodeImage(source, use) {
  const { full, small } = LIMITS[use];
  const backdrop = source instanceof HTMLImageElement ? backdropOf(source) : undefined;
  if (use === 'logo' && backdrop) {
    const clear = shrink(source, full.px);
    const { data, w, h } = compressAsPng(clear, full);
    return { full: data, small: compressAsPng(shrink(clear, small.px), small).data, w, h, backdrop };
  }
  const canvas = shrink(source, full.px, backdrop === 'dark' ? DARK : WHITE);
  const { data, w, h } = compress(canvas, full);
  return { full: data, small: compress(shrink(canvas, small.px), small).data, w, h };
}

/**
 * Rejects if the browser cannot read the file as an image.
 * @param {Blob} file
 * @returns {Promise<HTMLImageElement>}
 */
export async function decodeFile(file) {
  const image = new Image();
  // The content security policy allows data: URLs for images, but not blob: URLs.
  image.src = await new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener('load', () => resolve(String(reader.result)));
    reader.addEventListener('error', reject);
    reader.readAsDataURL(file);
  });
  await image.decode();
  if (image.width === 0 || image.height === 0) throw new Error('the image has no size');
  // A vector image is sharp at any size, whichever it states.
  if (file.type === 'image/svg+xml') {
    const scale = SLIDE_PX / Math.max(image.width, image.height);
    [image.width, image.height] = [image.width, image.height].map((side) => Math.max(1, Math.round(side * scale)));
  }
  return image;
}
