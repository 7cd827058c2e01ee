// Numbered points on a plane, none over another: a point keeps its true place if it can, and else takes the nearest free one
// on a spiral, with a line back to where it belongs. Pure, and the same for the same votes.

/** @typedef {{x: number, y: number}} Point */

const TURN = 2.399963; // the golden angle: successive tries lie evenly about the true place

/**
 * @param {readonly Point[]} points true places, those that matter most first
 * @param {{width: number, height: number}} box @param {number} radius of a point, with its gap
 * @param {(at: Point, point: Point) => Point} [confine] the nearest place to `at` that `point` may be moved to
 * @returns {Point[]} where each is drawn
 */
export function apart(points, box, radius, confine = (at) => at) {
  /** @type {Point[]} */
  const drawn = [];
  const inside = (/** @type {Point} */ { x, y }) => ({
    x: Math.min(Math.max(x, radius), box.width - radius),
    y: Math.min(Math.max(y, radius), box.height - radius),
  });
  const free = (/** @type {Point} */ at) =>
    drawn.every(({ x, y }) => Math.hypot(x - at.x, y - at.y) >= 2 * radius - 1e-6);
  for (const point of points) {
    let at = inside(point);
    // Each try is a little farther out; where the plane is full, the last try stands.
    for (let turn = 1; turn < 900 && !free(at); turn += 1) {
      const far = radius * 0.32 * Math.sqrt(turn) * 1.2;
      at = inside(
        confine({ x: point.x + far * Math.cos(turn * TURN), y: point.y + far * Math.sin(turn * TURN) }, point),
      );
    }
    drawn.push(at);
  }
  return drawn;
}

/** Means that equal a threshold may differ from it by a rounding error. */
const TOLERANCE = 1e-9;

/**
 * Keeps a moved point wholly in the quadrant of its true place. As in the count, a point on a line is on its high side: above it, or
 * after it in the direction of reading.
 * @param {Point & {rtl?: boolean}} lines where the thresholds cross @param {number} radius
 * @returns {(at: Point, point: Point) => Point}
 */
export const inOwnQuadrant = (lines, radius) => (at, point) => {
  const is_right = point.x > lines.x + (lines.rtl ? TOLERANCE : -TOLERANCE),
    is_below = point.y > lines.y + TOLERANCE;
  return {
    x: is_right ? Math.max(at.x, lines.x + radius) : Math.min(at.x, lines.x - radius),
    y: is_below ? Math.max(at.y, lines.y + radius) : Math.min(at.y, lines.y - radius),
  };
};

/**
 * The same as `apart` on a square from 0 to 100, whose edges a point may lie on, as SVG transforms. No point changes its quadrant.
 * @param {readonly Point[]} points @param {number} radius @param {Point & {rtl?: boolean}} [lines] where the thresholds cross
 */
export const apartOnSquare = (points, radius, lines = { x: 50, y: 50 }) =>
  apart(
    points.map(({ x, y }) => ({ x: x + radius, y: y + radius })),
    { width: 100 + 2 * radius, height: 100 + 2 * radius },
    radius,
    inOwnQuadrant({ ...lines, x: lines.x + radius, y: lines.y + radius }, radius),
  ).map(({ x, y }) => `translate(${(x - radius).toFixed(2)} ${(y - radius).toFixed(2)})`);
