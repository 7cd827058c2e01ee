// The frame of every chart with a row for each option: ranks, labels in a column of their own, a common axis, and lines that part
// the adopted options from the others.

import { imageUrl } from '../../shared/images.js';
import { usePage, useProjector } from '../context.js';
import { memo } from '../memo.js';
import { pagesOf } from '../scale.js';
import { Glide, Text, useLayout } from './chart.jsx';
import { leadersOf, pagesWithLeaders, rankedRows } from './leaders.js';
import { outcomeOf, revealDelay, valueOf } from './options.js';
import { DIVIDER_HEIGHT, LABEL_SIZE_MIN, fitRows, linesOf, placeRows } from './row_layout.js';
import { WEIGHT } from './text_layout.js';

/** @typedef {import('./chart.jsx').Box} Box */
/** @typedef {import('./chart.jsx').Children} Children */
/** @typedef {import('../pictures/told.js').Told} Told */
/**
 * @typedef {object} Row
 * @property {string} id
 * @property {import('../../shared/dom.js').Words} label
 * @property {import('./options.js').Outcome} outcome
 * @property {import('../../shared/wire.js').Wire} [count] for `data-count`
 * @property {number} [rank]
 * @property {{text: string, colour?: string}} [badge] a ballot number, or the option's colour in a key
 * @property {string} [picture] a URL
 * @property {{lines_max: number}} [repeated] it is a leader that is shown outside its place in the list
 */
/** @typedef {{x: number, width: number, size: number, top: number, bottom: number}} Track the area beside the labels */
/** @typedef {{id: string, y: number, thickness: number, delay_ms: number}} Slot a row's place; `thickness`: of its bar */

const AXIS_GAP = 0.6; // in ems
const MARK_WIDTH = 1.6;
const PICTURE_WIDTH = 2;
const LABEL_SHARES = [0.4, 0.56]; // of the width
const TRACK_SHARE_MIN = 0.22;

/** @param {Row[]} rows @returns {number} the width before the labels, in ems */
const indentOf = (rows) =>
  (rows.some(({ rank, badge }) => rank ?? badge) ? MARK_WIDTH : 0) +
  (rows.some(({ picture }) => picture) ? PICTURE_WIDTH : 0);

/** The options in the order shown. @param {Told} told @param {boolean} numbered @param {string} code @returns {Row[]} */
export function rowsOf(told, numbered, code) {
  return told.order.map((id) => {
    const { image } = told.options[told.number(id) - 1];
    return {
      id,
      label: told.label(id),
      outcome: outcomeOf(told, id),
      count: valueOf(told, id),
      rank: told.row(id).rank,
      badge: numbered && !told.final ? { text: told.i18n.number(told.number(id)) } : undefined,
      picture: image && imageUrl(code, image.small),
    };
  });
}

/**
 * @param {Row[]} rows @param {Box} box
 * @param {{reserve?: (size: number) => number, is_list?: boolean, full_pages?: boolean, paged_indent?: number}} needs
 *   `reserve`: the width of the values; `is_list`: no bars; `paged_indent`: several pages get this indent, and the smallest type to
 *   leave room for the leaders
 */
export function useRowFit(rows, box, { reserve = () => 0, is_list = false, full_pages, paged_indent }) {
  const { measure } = useProjector();
  const own_indent = indentOf(rows),
    labels = rows.map(({ label }) => label.text),
    dividers = new Set(rows.map(({ outcome }) => outcome)).size - 1,
    height = box.height - dividers * DIVIDER_HEIGHT;
  // Rounded up, so that most new votes leave the layout as it is.
  const reserved = (/** @type {number} */ size) => Math.ceil(reserve(size) / 40) * 40;
  /** @param {number} indent @param {number} [size_max] */
  function fitWith(indent, size_max) {
    const widths = (/** @type {number} */ size) => {
      const free = box.width - (indent + AXIS_GAP) * size - reserved(size);
      return is_list
        ? [free]
        : LABEL_SHARES.map((share) => Math.min(share * box.width, free - TRACK_SHARE_MIN * box.width));
    };
    return { ...fitRows(labels, { height, widths, size_max, full_pages }, measure), indent };
  }
  const fit = useLayout([labels, box, own_indent, paged_indent, dividers, is_list, reserved(32), reserved(44)], () => {
    const largest = fitWith(own_indent, is_list ? 44 : undefined);
    return paged_indent !== undefined && largest.per_page < labels.length
      ? fitWith(paged_indent, LABEL_SIZE_MIN)
      : largest;
  });
  return { ...fit, height };
}

const RowLabel = memo(
  /** @param {{row: Row, lines: string[], fit: ReturnType<typeof useRowFit>, height: number}} props */
  function RowLabel({ row: { label, outcome, rank, badge, picture }, lines, fit: { size, indent }, height }) {
    const { i18n } = useProjector();
    const side = Math.min(height - 6, (PICTURE_WIDTH - 0.35) * size),
      weight = outcome === 'adopted' ? WEIGHT.bold : outcome === 'undecided' ? WEIGHT.medium : WEIGHT.regular,
      mark = { x: size * 0.6, size: Math.max(27, size * 0.72), align: /** @type {const} */ ('middle') };
    return (
      <>
        {badge ? (
          <g class="badge" style={{ '--colour': badge.colour }}>
            <circle cx={mark.x} r={badge.text ? Math.max(22, size * 0.6) : size * 0.4} />
            <Text lines={[badge.text]} weight={WEIGHT.bold} {...mark} />
          </g>
        ) : (
          rank !== undefined && <Text class="rank soft" lines={[i18n.number(rank)]} {...mark} />
        )}
        {picture && (
          <Picture url={picture} x={(indent - PICTURE_WIDTH) * size + side / 2} y={0} width={side} height={side} />
        )}
        <Text class="row-label" words={label} lines={lines} x={indent * size} size={size} weight={weight} />
      </>
    );
  },
);

const ChartRow = memo(
  /**
   * A tally renders only the rows whose figures or place it changes.
   * @param {{
   *   row: Row, lines: string[], fit: ReturnType<typeof useRowFit>, position: number, place: {y: number, height: number},
   *   axis: number, delay_ms: number, children: Children,
   * }} props `position`: from 1; `children` are drawn from the `axis`
   */
  function ChartRow({ row: { count, ...row }, lines, fit, position, place, axis, delay_ms, children }) {
    return (
      <Glide y={place.y}>
        <g
          class="row appear"
          style={{ '--delay': `${delay_ms}ms` }}
          data-option={row.repeated ? undefined : row.id}
          data-repeated={row.repeated && row.id}
          data-count={count}
          data-position={position}
          data-outcome={row.outcome}
          data-lead={row.outcome === 'adopted' ? '' : undefined}
        >
          <RowLabel row={row} lines={lines} fit={fit} height={place.height} />
          <g transform={`translate(${axis} 0)`}>{children}</g>
        </g>
      </Glide>
    );
  },
);

/** An option's image around a point. @param {{url: string, x: number, y: number, width: number, height: number}} props */
export function Picture({ url, x, y, width, height }) {
  const { i18n } = useProjector();
  const transform = `matrix(${i18n.dir === 'rtl' ? -1 : 1} 0 0 1 ${x} ${y})`;
  return (
    <image
      class="row-picture"
      href={url}
      transform={transform}
      x={-width / 2}
      y={-height / 2}
      width={width}
      height={height}
    />
  );
}

/**
 * @typedef {object} RowsProps
 * @property {Row[]} rows in the order shown
 * @property {Box} box
 * @property {boolean} final
 * @property {(track: Track, slots: Slot[]) => Children} [behind] drawn across all rows
 * @property {(track: Track, slot: Slot) => Children} children drawn from the axis, around the middle of the row
 */

/** One page of rows. @param {RowsProps & {fit: ReturnType<typeof useRowFit>}} props */
export function Rows({ rows, box, final, fit, behind, children }) {
  const { measure } = useProjector();
  const { size } = fit,
    changes = rows.map(({ outcome }, at) => at > 0 && outcome !== rows[at - 1].outcome),
    is_grouped = changes.filter(Boolean).length < new Set(rows.map(({ outcome }) => outcome)).size,
    lines = rows.map(({ label, repeated }) => linesOf(label.text, { ...fit, ...repeated }, measure)),
    shapes = lines.map(({ length }, at) => ({ lines: length, divided: final && is_grouped && changes[at] })),
    places = placeRows(shapes, size, box.height);
  const x = (fit.indent + AXIS_GAP) * size + fit.label_width,
    top = places[0].y - places[0].height / 2,
    track = { x, width: box.width - x, size, top, bottom: box.height - top },
    thickness = Math.min(size * 1.45, ...places.map(({ height }) => height * 0.72)),
    slots = rows.map(({ id }, at) => ({
      id,
      y: places[at].y,
      thickness,
      delay_ms: revealDelay(final, at, rows.length),
    }));
  // A node that moves in the document loses its transition, so the document's order never changes.
  const stable = rows.map((row, at) => ({ row, at })).sort((a, b) => (a.row.id < b.row.id ? -1 : 1));
  return (
    <g class="rows">
      <g transform={`translate(${x} 0)`}>{behind?.(track, slots)}</g>
      <g>
        {places.map(({ y, height }, at) => {
          const line = y - (height + DIVIDER_HEIGHT) / 2;
          return shapes[at].divided && <line key={at} class="divider appear" x2={box.width} y1={line} y2={line} />;
        })}
      </g>
      {stable.map(({ row, at }) => (
        <ChartRow
          key={row.id}
          row={row}
          position={at + 1}
          place={places[at]}
          delay_ms={slots[at].delay_ms}
          axis={x}
          lines={lines[at]}
          fit={fit}
        >
          {children(track, slots[at])}
        </ChartRow>
      ))}
    </g>
  );
}

/**
 * Rows on as many pages as they need. With `told`, every page has its leaders, and an open vote with several pages is ranked like a closed one.
 * @param {RowsProps & Parameters<typeof useRowFit>[2] & {told?: Told}} props
 */
export function PagedRows({ rows: listed, told, reserve, is_list, ...rest }) {
  const { measure, stacks_pages } = useProjector();
  const leaders = told && !stacks_pages && (rest.final || !told.keeps_order) ? leadersOf(told) : undefined,
    ranked = told && leaders && !rest.final ? rankedRows(listed, told) : listed,
    fit = useRowFit(listed, rest.box, { reserve, is_list, paged_indent: leaders && indentOf(ranked) }),
    rows = fit.per_page < listed.length ? ranked : listed,
    space = { ...fit, lineCount: (/** @type {Row} */ { label }) => linesOf(label.text, fit, measure).length },
    with_leaders = leaders && fit.per_page < rows.length && pagesWithLeaders(rows, leaders, space),
    pages = with_leaders || pagesOf(rows, fit.per_page),
    page = usePage(pages.length);
  return rows.length > 0 ? <Rows rows={pages[page]} fit={fit} {...rest} /> : null;
}
