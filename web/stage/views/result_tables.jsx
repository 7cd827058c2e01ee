// A result's numbers as real tables. Screen readers always have them, and a key shows them in place of the chart.

import { useEffect, useRef, useState } from 'preact/hooks';

import { MARK_BOX, MARK_RADIUS, MARK_TICK } from '../../shared/adopted_mark.js';
import { tablesOf } from '../../shared/sheet.js';
import { WEIGHT } from '../charts/text_layout.js';
import { UserText } from '../components/user_text.jsx';
import { usePage, useProjector } from '../context.js';
import { sizesFrom } from '../fit.js';
import { OFF_PAGE, pageClass, useFit } from '../use_fit.js';
import { columnGroups } from './table_columns.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {{item: import('../../shared/wire.js').Item, tally: import('../../shared/wire.js').Tally, is_final: boolean, ranked: boolean}} Props */

const UNSEEN_MS = 2000; // about as long as one row takes to be read out
const LIVE_ROWS_MAX = 40; // until the close; the visible table has all
const LAYOUTS = sizesFrom(4.5);
const ROWS_SEEN_WHOLE = 12;
const WRAPS_FROM = 24; // characters; shorter cells are numbers or ranges

/** @param {I18n} i18n @param {Props} props */
const tablesFor = (i18n, { item, tally, is_final, ranked }) => tablesOf(i18n, item, tally, { final: is_final, ranked });

/**
 * It takes `i18n` as a prop, because a reader of the context would render again with every vote.
 * @param {{i18n: I18n, table: import('../../shared/sheet.js').Table, columns?: number[], starts?: number[], page?: number}} props
 */
function Table({ i18n, table: { name, caption, head, lines, remarks }, columns, starts = [0], page = 0 }) {
  const shown = columns ?? [...head.keys()].slice(1);
  return (
    <table class="twin-table">
      <caption>
        <span class="visually-hidden">{caption.slice(0, caption.length - name.length)}</span>
        {name}
      </caption>
      <thead>
        <tr>
          {[0, ...shown].map((column) => (
            <th key={column} scope="col">
              {head[column]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody class="fit-items">
        {lines.map(({ id, cells, lead, words }, at) => (
          <tr
            key={id || at}
            class={pageClass(starts, page, at)}
            data-row={id}
            data-lead={lead ? '' : undefined}
            data-struck={words.struck ? '' : undefined}
          >
            <th scope="row" aria-label={lead ? `${words.text} (${i18n.t('is_adopted')})` : undefined}>
              <UserText words={words} />
              {lead && (
                <svg class="bar-sign" viewBox={MARK_BOX}>
                  <circle r={MARK_RADIUS} />
                  <path d={MARK_TICK} />
                </svg>
              )}
            </th>
            {shown.map((column) => (
              <td key={column} class={cells[column]?.length >= WRAPS_FROM ? undefined : 'num'}>
                <bdi>{cells[column]}</bdi>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
      {remarks && (
        <tfoot>
          <tr>
            <td colSpan={shown.length + 1}>{remarks}</td>
          </tr>
        </tfoot>
      )}
    </table>
  );
}

/** @param {Props & {i18n: I18n}} props */
const AllTables = ({ i18n, ...props }) => (
  <div class="twin visually-hidden">
    {tablesFor(i18n, props).map((table, at) => (
      <Table
        key={at}
        i18n={i18n}
        table={props.is_final ? table : { ...table, lines: table.lines.slice(0, LIVE_ROWS_MAX) }}
      />
    ))}
  </div>
);

/** Renders its newest children only now and then. @param {{children: import('preact').VNode}} props */
function Throttled({ children }) {
  const [shown, setShown] = useState(children),
    newest = useRef(children);
  newest.current = children;
  useEffect(() => {
    const timer = setInterval(() => setShown(newest.current), UNSEEN_MS);
    return () => clearInterval(timer);
  }, []);
  return shown;
}

/** For screen readers. The tables cost more than the chart, and nobody hears ten numbers a second. @param {Props} props */
export function HiddenTables(props) {
  const { i18n } = useProjector();
  const tables = <AllTables i18n={i18n} {...props} />;
  return props.is_final ? tables : <Throttled key={`${i18n.lang}/${i18n.digits}`}>{tables}</Throttled>;
}

/** @param {Props} props */
export function ShownTables(props) {
  const { i18n, measure } = useProjector();
  const [width, setWidth] = useState(Infinity);
  const parts = tablesFor(i18n, props).flatMap((table) =>
    columnGroups(table, width, (text) => measure(text, 1, WEIGHT.bold)).map((columns) => ({ table, columns })),
  );
  // All digits are equally wide, so most votes need no new fit.
  const fit = useFit(
    parts.map(({ table, columns }) => [JSON.stringify(table).replace(/\p{Nd}/gu, '0'), columns]),
    LAYOUTS,
    parts.every(({ table }) => table.lines.length <= ROWS_SEEN_WHOLE),
  );
  if (fit.width !== width) setWidth(fit.width);
  const pages = parts.flatMap((_, part) => fit.startsOf(part).map((_start, page) => ({ part, page }))),
    shown = pages[usePage(pages.length)];
  return (
    <div class="twin fit-stack" ref={fit.ref}>
      {parts.map((part, at) => (
        <div key={at} class={`fit ${at === shown.part ? '' : OFF_PAGE}`}>
          <Table i18n={i18n} {...part} starts={fit.startsOf(at)} page={at === shown.part ? shown.page : 0} />
        </div>
      ))}
    </div>
  );
}
