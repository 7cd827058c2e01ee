// What every chart is drawn with. Lengths are pixels of a screen that is 1080 high. Charts are laid out from left to right, and
// `Chart` mirrors them for Arabic while `Text` keeps the letters readable.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useProjector } from '../context.js';
import { unit } from '../fit.js';
import { LINE_HEIGHT, WEIGHT, directionOf, wrap } from './text_layout.js';

/** @typedef {{width: number, height: number}} Box */
/** @typedef {import('preact').ComponentChildren} Children */
/**
 * @typedef {object} ChartProps
 * @property {import('../pictures/told.js').Told} told
 * @property {import('../pictures/told.js').Told | null} before the previous round, where it can be compared
 * @property {Box} box
 * @property {boolean} numbered hands are being counted, so options need their ballot numbers
 */

const UNITS = 10.8; // to a hundredth of the screen's height
const BASELINE = 0.32; // below the middle of a line, in ems

/** Fills its parent, and gives the size to the chart inside. @param {{children: (box: Box) => Children}} props */
export function ChartArea({ children }) {
  const area = useRef(/** @type {HTMLDivElement | null} */ (null));
  const [box, setBox] = useState(/** @type {Box | null} */ (null));
  useLayoutEffect(() => {
    const node = /** @type {HTMLDivElement} */ (area.current);
    function measure() {
      const style = getComputedStyle(node),
        [width, height] = [style.width, style.height].map((px) => Math.round((parseFloat(px) / unit()) * UNITS));
      if (width > 0 && height > 0)
        setBox((old) => (old?.width === width && old.height === height ? old : { width, height }));
    }
    measure(); // now, so that a view is never without its chart
    const observer = new ResizeObserver(measure);
    observer.observe(node);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={area} class="chart-area">
      {box && children(box)}
    </div>
  );
}

/**
 * A chart is hidden from screen readers, which get a table instead, unless it has a `tableLabel` and is that table itself.
 * @param {{kind: string, box: Box, tableLabel?: string, children: Children}} props
 */
export function Chart({ kind, box: { width, height }, tableLabel, children }) {
  const { i18n } = useProjector();
  return (
    <svg
      key={i18n.dir}
      class="chart"
      data-chart={kind}
      viewBox={`0 0 ${width} ${height}`}
      role={tableLabel ? 'table' : undefined}
      aria-label={tableLabel}
      aria-hidden={tableLabel ? undefined : 'true'}
    >
      <defs>
        <pattern id="tied" width="28" height="28" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <rect class="tied-ground" width="28" height="28" />
          <rect class="tied-stripe" width="12" height="28" />
        </pattern>
      </defs>
      <g transform={i18n.dir === 'rtl' ? `matrix(-1 0 0 1 ${width} 0)` : undefined}>{children}</g>
    </svg>
  );
}

/**
 * One or more lines around the height `y`. `align` follows the page's direction, while each text keeps its own.
 * @param {{
 *   lines: string[], x?: number, y?: number, size: number, weight?: number, class?: string,
 *   align?: 'start' | 'middle' | 'end', words?: import('../../shared/dom.js').Words,
 * }} props `words`: of a text that a person wrote
 */
export function Text({ lines, x = 0, y = 0, size, weight = WEIGHT.regular, class: name, align = 'start', words }) {
  const { i18n } = useProjector();
  const direction = (words?.dir === 'auto' ? directionOf(words.text) : words?.dir) ?? i18n.dir,
    anchor = align === 'middle' || direction === i18n.dir ? align : align === 'start' ? 'end' : 'start';
  return (
    <g
      class={name}
      transform={`matrix(${i18n.dir === 'rtl' ? -1 : 1} 0 0 1 ${x.toFixed(1)} ${y.toFixed(1)})`}
      font-size={size}
      font-weight={weight}
      direction={direction}
      text-anchor={anchor}
      lang={words?.lang || undefined}
      data-struck={words?.struck ? '' : undefined}
    >
      {lines.map((line, at) => (
        <text key={at} y={((at - (lines.length - 1) / 2) * LINE_HEIGHT + BASELINE) * size}>
          {line}
        </text>
      ))}
    </g>
  );
}

/** A group that slides to its new place. @param {{x?: number, y?: number, children: Children}} props */
export function Glide({ x = 0, y = 0, children }) {
  return (
    <g class="glide" style={{ transform: `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)` }}>
      {children}
    </g>
  );
}

/** A group that also travels there from the origin when the chart appears. @param {{x?: number, y?: number, children: Children}} props */
export function Grow({ x = 0, y = 0, children }) {
  // Every descendant inherits this property and would be restyled if it changed.
  const [from] = useState(`translate(${(-x).toFixed(0)}px, ${(-y).toFixed(0)}px)`);
  // Chromium leaves an element to the main thread if it has both an animation and a transition of one property.
  return (
    <g class="grow" style={{ '--from': from }}>
      <Glide x={x} y={y}>
        {children}
      </Glide>
    </g>
  );
}

/** Fills the space of an open vote that has no result yet. @param {{told: ChartProps['told'], x?: number, box: Box}} props */
export function Invitation({ told: { final, counted, first_shown }, x = 0, box }) {
  const { i18n, measure } = useProjector();
  if (final || counted > 0) return null;
  const size = 52,
    says = first_shown ? i18n.t('chart_starts', { n: first_shown }) : i18n.t('join_title'),
    lines = wrap(says, box.width * 0.9, (text) => measure(text, size, WEIGHT.medium));
  const middle = { x: x + box.width / 2, y: box.height / 2 };
  return <Text class="invitation soft" lines={lines} {...middle} size={size} weight={WEIGHT.medium} align="middle" />;
}

/**
 * Keeps a layout until its inputs change.
 * @template Layout @param {unknown[]} inputs compared as JSON @param {() => Layout} compute @returns {Layout}
 */
export function useLayout(inputs, compute) {
  const { measure } = useProjector();
  const kept = useRef(/** @type {{key: string, measure: unknown, layout: Layout} | null} */ (null)),
    key = JSON.stringify(inputs);
  if (kept.current?.key !== key || kept.current.measure !== measure) kept.current = { key, measure, layout: compute() };
  return kept.current.layout;
}
