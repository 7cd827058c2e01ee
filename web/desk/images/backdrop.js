// Finds the background that an image with transparent areas needs to be seen. Pure.

const OPAQUE_MIN = 64;
const LIGHT_MIN = 225;
const DARK_MAX = 85;
/** A disc covers 79% of its square. */
const PLATE_SHARE_MIN = 0.7;

/**
 * Dark if the image was made for a dark page: much of its outline would vanish on white, and less on a dark colour. Light if a part of
 * its outline would vanish on a dark colour.
 * @param {Pick<ImageData, 'data' | 'width' | 'height'>} pixels
 * @returns {import('../../shared/wire.js').Image['backdrop']} undefined if it is opaque
 */
export function backdropFor({ data, width, height }) {
  /** @param {number} x @param {number} y */
  const isClear = (x, y) => x >= 0 && x < width && y >= 0 && y < height && data[4 * (y * width + x) + 3] < OPAQUE_MIN;
  if (data.every((value, at) => at % 4 !== 3 || value === 255)) return undefined;
  const outline = { all: 0, light: 0, dark: 0 };
  let opaque = 0;
  let coloured = 0;
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++) {
      if (isClear(x, y)) continue;
      const [red, green, blue] = data.subarray(4 * (y * width + x)),
        brightness = 0.3 * red + 0.59 * green + 0.11 * blue;
      opaque += 1;
      if (brightness < LIGHT_MIN) coloured += 1;
      if (!(isClear(x - 1, y) || isClear(x + 1, y) || isClear(x, y - 1) || isClear(x, y + 1))) continue;
      outline.all += 1;
      if (brightness >= LIGHT_MIN) outline.light += 1;
      if (brightness <= DARK_MAX) outline.dark += 1;
    }
  const is_on_own_plate = coloured > 0 && opaque >= PLATE_SHARE_MIN * width * height;
  if (!is_on_own_plate && outline.light > outline.dark && 4 * outline.light >= outline.all) return 'dark';
  return 10 * outline.dark >= outline.all ? 'light' : 'any';
}
