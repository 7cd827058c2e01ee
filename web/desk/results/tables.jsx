// A result as numbers: a list with bars, the method's own tables, and a table by group.

import { MARK_BOX, MARK_RADIUS, MARK_TICK } from '../../shared/adopted_mark.js';
import { fitsText, listStyle, partStyle } from '../../shared/bars.js';
import { groupFiguresNote, groupName } from '../../shared/group_table.js';
import { sampleSizeOf } from '../../shared/histogram.js';
import { outOfText } from '../../shared/out_of_text.js';
import { cellText, saidText, tablesOf } from '../../shared/sheet.js';
import { useDesk, useI18n } from '../components/context.js';
import { joinFacts } from '../components/format.js';
import { TableHead } from '../components/table.jsx';
import { Words } from '../components/text.jsx';

/** @param {{fill: number, parts?: import('../../shared/bars.js').Row['parts']}} props `fill`: from -1 to 1 */
const Track = ({ fill, parts = [] }) => (
  <span class="bar-track">
    <span class="bar-fill" style={{ '--v': fill }} />
    {parts.map((part) => (
      <span
        key={part.side + part.strength}
        class="bar-part num"
        data-side={part.side}
        data-dark={part.strength > 80 || undefined}
        style={partStyle(part)}
      >
        {fitsText(part) && part.text}
      </span>
    ))}
  </span>
);

function Adopted() {
  return (
    <span class="outcome-lead" role="img" aria-label={useI18n().t('is_adopted')}>
      <svg class="bar-sign" viewBox={MARK_BOX}>
        <circle r={MARK_RADIUS} />
        <path d={MARK_TICK} />
      </svg>
    </span>
  );
}

/** @param {import('../../shared/bars.js').Model & {last_column?: string}} model `last_column` names the rows' `share`, if that is no percentage */
export function Bars(model) {
  const { rows, shown, kind, has_scale, zero, caption, unit, legend, remarks, last_column } = model;
  return (
    <>
      {remarks.map((text) => (
        <p key={text} class="chart-note">
          {text}
        </p>
      ))}
      {last_column && (
        <p class="bar-headings" style={listStyle(model)}>
          <span>{unit}</span>
          <span data-part="people">{last_column}</span>
        </p>
      )}
      {shown && !rows[0]?.share && (
        <p class="bar-legend">
          <b>{unit}</b>
          {legend.map(({ text, side, strength }, at) => (
            <span key={at} data-side={side} style={{ '--mix': `${strength}%` }}>
              <i class="bar-swatch" />
              <bdi>{text}</bdi>
            </span>
          ))}
        </p>
      )}
      <ol
        class="bars"
        aria-label={caption}
        style={listStyle(model)}
        data-kind={kind}
        data-scale={has_scale || undefined}
        data-shown={shown || undefined}
        data-below={zero > 0 || undefined}
      >
        {rows.map(({ id, mark, label, count, figure, share, length, colour, parts, lead, why }) => (
          <li
            key={id}
            class="bar"
            data-option={id}
            data-count={count}
            data-colour={colour}
            data-lead={lead || undefined}
            data-below={length < 0 || undefined}
          >
            <span class="bar-number num">{mark}</span>
            <span class="bar-text">
              <Words class="bar-label" words={label} />
              {lead && <Adopted />}
              {why && <span class="bar-why">{why}</span>}
            </span>
            <Track fill={length} parts={parts} />
            <span class="bar-count num">{figure}</span>
            <span class="bar-share num">{share}</span>
          </li>
        ))}
      </ol>
    </>
  );
}

/** @param {{item: Item, tally: import('../../shared/wire.js').Tally, final: boolean, ranked: boolean}} props */
export function ResultTables({ item, tally, ...how }) {
  const i18n = useI18n(),
    { sheet } = tally;
  const tieOf = (/** @type {string} */ id) =>
    sheet?.lines?.find((line) => line.id === id)?.notes?.find(({ say }) => say.startsWith('tied_'));
  // The histogram's bars have the figures of its second table.
  return tablesOf(i18n, item, tally, how)
    .slice(0, item.form?.result === 'histogram' ? 1 : undefined)
    .map(({ name, caption, head, lines, remarks }, at) => (
      <section key={at} class="outcome">
        {at > 0 && <h4 class="side-title">{name}</h4>}
        <div class="outcome-frame" tabindex={0} role="region" aria-label={caption}>
          <table class="outcome-table">
            <TableHead headings={head} />
            <tbody>
              {lines.map(({ id, cells, lead, number, words }, row, _, tie = at === 0 && tieOf(id)) => (
                <tr key={row} data-option={id || undefined} data-lead={lead || undefined}>
                  <th scope="row">
                    {number && <span class="bar-number num">{number}</span>}
                    <Words words={words} />
                    {lead && <Adopted />}
                    {tie && <span class="bar-why">{saidText(i18n, item, tie)}</span>}
                  </th>
                  {cells.slice(1).map((cell, column) => (
                    <td key={column} class="num">
                      <bdi>{cell}</bdi>
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
        {remarks && <p class="outcome-says">{remarks}</p>}
      </section>
    ));
}

/** @param {{item: Item, groups: import('../../shared/wire.js').GroupTally[], shown: boolean}} props */
export function GroupTable({ item, groups, shown }) {
  const { t, i18n, state } = useDesk(),
    columns = groups.map((group) => ({ ...group, ...groupName(i18n, group, state.workshop?.groups ?? []) })),
    names = columns.find(({ merged }) => merged)?.merged;
  const headings = columns.map(({ name, ...group }) => (
    <>
      <bdi>{name}</bdi>
      <span class="group-ballots num">{outOfText(i18n, sampleSizeOf(item, group), group.of)}</span>
    </>
  ));
  return (
    <div class="group-figure">
      <div
        class="group-frame"
        tabindex={0}
        role="region"
        aria-label={`${i18n.pick(item.title).text}: ${t('by_group')}`}
      >
        <table class="group-table">
          <TableHead headings={[null, ...headings]} />
          <tbody>
            {item.options?.map(({ id, text }, at) => (
              <tr key={id}>
                <th scope="row">
                  <Words words={i18n.pick(text)} />
                </th>
                {columns.map(({ id: group, name, figures }) => (
                  <td key={group} data-group-name={name}>
                    <span class="cell-share num">{shown ? cellText(i18n, item, figures?.[at]?.[0] ?? null) : '–'}</span>
                    <Track fill={shown ? (figures?.[at]?.[1] ?? 0) / 1000 : 0} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p class="small soft">{joinFacts(names && t('groups_small', { names }), groupFiguresNote(i18n, item))}</p>
    </div>
  );
}
