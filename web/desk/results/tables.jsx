// A result as numbers: a list with bars, the method's own tables, and a table by group.

import { groupName } from '../../shared/group_table.js';
import { compare, shares, toNumber } from '../../shared/numbers.js';
import { arePlaces } from '../../shared/outcome.js';
import { adoptedBy, cellText, saidText, tablesOf } from '../../shared/sheet.js';
import { useDesk, useI18n } from '../components/context.js';
import { joinFacts } from '../components/format.js';
import { TableHead } from '../components/table.jsx';
import { Words } from '../components/text.jsx';

/** @param {{fill: number}} props from -1 to 1 */
const Track = ({ fill }) => (
  <span class="bar-track">
    <span class="bar-fill" style={{ '--v': fill }} />
  </span>
);

function Adopted() {
  return (
    <span class="outcome-lead" role="img" aria-label={useI18n().t('is_adopted')}>
      {' '}
      ★
    </span>
  );
}

/** @param {import('../../shared/bars.js').Model} props */
export function Bars({ rows, base, shown, shares: given, low = 0, caption }) {
  const i18n = useI18n(),
    scores = rows.map(({ score }) => score),
    percents = given === null ? null : shares(scores, base),
    span = Math.max(0, ...scores.map(toNumber)) - toNumber(low) || 1;
  const widest = (/** @type {string[]} */ texts) => Math.max(2, ...texts.map(({ length }) => length));
  const style = {
    '--zero': -toNumber(low) / span,
    '--count-width': widest(scores.map((score) => i18n.number(score))),
    '--share-width': percents ? widest(percents.map(i18n.percent)) + 0.5 : 0,
  };
  return (
    <ol
      class="bars"
      aria-label={caption}
      style={style}
      data-shown={shown || undefined}
      data-below={compare(low, 0) < 0 || undefined}
    >
      {rows.map(({ id, number, label, score, lead, why }, at) => (
        <li
          key={id}
          class="bar"
          data-option={id}
          data-count={shown ? String(score) : undefined}
          data-lead={(shown && lead) || undefined}
          data-below={compare(score, 0) < 0 || undefined}
        >
          <span class="bar-number num">{i18n.number(number)}</span>
          <span class="bar-text">
            <Words class="bar-label" words={label} />
            {shown && lead && <Adopted />}
            {shown && why && <span class="bar-why">{why}</span>}
          </span>
          <Track fill={shown ? toNumber(score) / span : 0} />
          <span class="bar-count num">{shown && i18n.number(score)}</span>
          <span class="bar-share num">{shown && percents && i18n.percent(percents[at])}</span>
        </li>
      ))}
    </ol>
  );
}

/** @param {{item: Item, tally: import('../../shared/wire.js').Tally, final: boolean}} props */
export function ResultTables({ item, tally: { sheet, result }, final }) {
  const i18n = useI18n();
  const tieOf = (/** @type {string} */ id) =>
    sheet?.lines?.find((line) => line.id === id)?.notes?.find(({ say }) => say.startsWith('tied_'));
  return tablesOf(i18n, item, sheet, adoptedBy(result, final), result?.spellings).map(
    ({ name, caption, head, lines, remarks }, at) => (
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
    ),
  );
}

/** @param {{item: Item, groups: import('../../shared/wire.js').GroupTally[], shown: boolean}} props */
export function GroupTable({ item, groups, shown }) {
  const { t, i18n, state } = useDesk(),
    columns = groups.map((group) => ({ ...group, ...groupName(i18n, group, state.workshop?.groups ?? []) })),
    names = columns.find(({ merged }) => merged)?.merged;
  const headings = columns.map(({ name, ballots, voters }) => (
    <>
      <bdi>{name}</bdi>
      <span class="group-ballots num">{t('n_of_m', { a: ballots, b: voters })}</span>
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
                  <span class="bar-number num">{i18n.number(at + 1)}</span>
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
      <p class="small soft">
        {joinFacts(names && t('groups_small', { names }), arePlaces(item) && t('groups_places'))}
      </p>
    </div>
  );
}
