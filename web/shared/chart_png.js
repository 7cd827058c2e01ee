// Turns a chart's SVG into a PNG.

/** @typedef {import('./chart_images.js').ChartImage} ChartImage */

/** The fonts that a chart's SVG embeds, each with a letter that it has. */
export const EMBEDDED_FONTS = [
  { family: 'Cairo0', url: '/fonts/cairo-latin.woff2', sample: 'S' },
  { family: 'Cairo1', url: '/fonts/cairo-arabic.woff2', sample: 'ص' },
  { family: 'Cairo2', url: '/fonts/cairo-latin-ext.woff2', sample: 'ğ' },
];

const CELL = { width: 80, height: 64 };
const POLL_MS = 20;
const POLLS_MAX = 250;

/** @param {{svg: string}} image */
export const imageUrlOf = ({ svg }) => `data:image/svg+xml,${encodeURIComponent(svg)}`;

/**
 * Adds a row under the image for each font: its sample in that font, and beside it in the fallback font.
 * @param {ChartImage} image @returns {ChartImage}
 */
function withSamples({ svg, width, height }) {
  const samples = EMBEDDED_FONTS.flatMap(({ family, sample }, row) =>
    [`${family}, monospace`, 'monospace'].map((families, column) => {
      const x = column * CELL.width + 8,
        y = height + row * CELL.height + 44;
      return `<text x="${x}" y="${y}" font-size="40" font-weight="900" font-family="${families}">${sample}</text>`;
    }),
  );
  const total = height + EMBEDDED_FONTS.length * CELL.height;
  return {
    svg: `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${total}">${svg}${samples.join('')}</svg>`,
    width,
    height: total,
  };
}

/**
 * While a font loads, its sample is either invisible or the same as in the fallback font.
 * @param {CanvasRenderingContext2D} context @param {number} top of the samples
 */
const hasFonts = (context, top) =>
  EMBEDDED_FONTS.every((_, row) => {
    const [own, fallback] = [0, CELL.width].map((x) =>
      context
        .getImageData(x, top + row * CELL.height, CELL.width, CELL.height)
        .data.filter((_value, at) => at % 4 === 3),
    );
    return own.some((alpha, at) => alpha - fallback[at] > 128);
  });

/** @param {{width: number, height: number}} size */
function contextOf({ width, height }) {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  return /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { willReadFrequently: true }));
}

/**
 * An SVG image counts as decoded before its fonts have loaded, and no event follows, so it is drawn until the samples show them.
 * @param {ChartImage} image @returns {Promise<Blob>} rejects if the browser never shows the fonts or cannot encode the image
 */
export async function pngOf(image) {
  const sampled = withSamples(image),
    picture = Object.assign(new Image(), { src: imageUrlOf(sampled) }),
    draft = contextOf(sampled);
  await picture.decode();
  for (let polls = 0; ; polls++) {
    draft.clearRect(0, 0, sampled.width, sampled.height);
    draft.drawImage(picture, 0, 0);
    if (hasFonts(draft, image.height)) break;
    if (polls === POLLS_MAX) throw new Error('the fonts of the image did not load');
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  const cropped = contextOf(image);
  cropped.drawImage(draft.canvas, 0, 0);
  return new Promise((resolve, reject) =>
    cropped.canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('no PNG')))),
  );
}
