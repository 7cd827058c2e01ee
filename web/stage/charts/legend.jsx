// The key above a chart: sentences, and colours with their names.

import { Text } from './chart.jsx';
import { WEIGHT, wrap } from './text_layout.js';

/** @typedef {{text: string, colour?: string, strong?: boolean}} Entry */

const SIZE = 28;
const LINE = 40;
const SWATCH = 26;
const GAP = 30;
const MARGIN = 10;

/** @param {Entry[]} entries @param {number} width @param {import('./text_layout.js').Measure} measure */
export function layoutLegend(entries, width, measure) {
  let x = 0,
    line = 0;
  const pieces = entries.flatMap(({ text, colour, strong }) => {
    const indent = colour ? SWATCH + 10 : 0,
      weight = strong ? WEIGHT.bold : WEIGHT.regular,
      widthOf = (/** @type {string} */ part) => measure(part, SIZE, weight);
    return wrap(text, width - indent, widthOf).map((part, at) => {
      const own = indent + widthOf(part);
      if (x > 0 && (at > 0 || x + own > width)) [x, line] = [0, line + 1];
      x += own + GAP;
      return {
        text: part,
        colour: at === 0 ? colour : undefined,
        weight,
        indent,
        x: x - own - GAP,
        y: (line + 0.5) * LINE,
      };
    });
  });
  return { pieces, height: pieces.length > 0 ? (line + 1) * LINE + MARGIN : 0 };
}

/** @param {{layout: ReturnType<typeof layoutLegend>}} props */
export function Legend({ layout }) {
  return (
    <g class="legend">
      {layout.pieces.map(({ text, colour, weight, indent, x, y }, at) => (
        <g key={at} class={weight === WEIGHT.bold ? undefined : 'soft'}>
          {colour && <rect x={x} y={y - SWATCH / 2} width={SWATCH} height={SWATCH} rx="5" style={{ fill: colour }} />}
          <Text lines={[text]} x={x + indent} y={y} size={SIZE} weight={weight} />
        </g>
      ))}
    </g>
  );
}
