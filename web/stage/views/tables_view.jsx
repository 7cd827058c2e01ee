// Working groups: a tile for each, with its number, its theme, its current project and a mark for each answered question.

import { useRef } from 'preact/hooks';

import { hasDroppedTopic } from '../../shared/dropped_topics.js';
import { inDigits } from '../../shared/numbers.js';
import { textDirection } from '../../shared/text_direction.js';
import { FitList } from '../components/fit_list.jsx';
import { Screen } from '../components/screen.jsx';
import { UserText } from '../components/user_text.jsx';
import { usePage, useProjector } from '../context.js';
import { sizesFrom } from '../fit.js';
import { useFit } from '../use_fit.js';
import { Briefing } from './briefing.jsx';
import { columnsOf, tilesOf } from './tiles.js';

/** The project gives up lines as the type shrinks. */
const LAYOUTS = [
  ...sizesFrom(5.6, 4).map(({ size }) => ({ size, 'project-lines': 3 })),
  ...sizesFrom(4, 3.3).map(({ size }) => ({ size, 'project-lines': 2 })),
  ...sizesFrom(3.3).map(({ size }) => ({ size, 'project-lines': 1 })),
];

/** @param {{tile: ReturnType<typeof tilesOf>[number], paging: string, has_begun: boolean, is_dropped: boolean}} props */
function Tile({ tile: { id, theme, what, project, answers }, paging, has_begun, is_dropped }) {
  const { i18n } = useProjector();
  const answered = answers.filter(({ is }) => is).length;
  return (
    <li
      class={`tile panel ${paging}`}
      data-table={id}
      data-answers={answered}
      data-not-adopted={is_dropped ? '' : undefined}
    >
      <p class="tile-head">
        <b class="badge num">{inDigits(id, i18n.digits)}</b>
        <span class="clamped fit-lines">
          <UserText class="tile-theme" words={i18n.pick(theme)} />
          {is_dropped && <span class="tile-dropped">{i18n.t('plan_not_adopted')}</span>}
        </span>
      </p>
      {has_begun && (
        <>
          <p class="tile-what clamped fit-exempt" dir={textDirection(what ?? '')}>
            {what}
          </p>
          <p class="tile-foot fit-exempt">
            <span class="tile-dots" role="img" aria-label={i18n.t('answers_given', { n: answered })}>
              {answers.map(({ name, is }) => (
                <i key={name} data-is={is ? '' : undefined} />
              ))}
            </span>
            {project > 1 && <span class="tile-project">{i18n.t('project_n', { n: project })}</span>}
          </p>
        </>
      )}
    </li>
  );
}

/** @param {import('../context.js').ViewProps} props */
export function TablesView(props) {
  const { i18n } = useProjector();
  const { scene, state } = props,
    { item, tally, status, is_final } = scene;
  // Between the close and the reveal the server sends no result, and what the room has read stays.
  const result = useRef(tally?.result);
  result.current = tally?.result ?? result.current;
  const tiles = item ? tilesOf(item, result.current, i18n.lang) : [],
    dropped = (item?.options ?? []).filter((table) => hasDroppedTopic(state, table)).map(({ id }) => id),
    has_begun = status !== 'waiting',
    layouts = LAYOUTS.map((layout) => ({
      ...layout,
      columns: columnsOf(tiles.length),
      'narrow-columns': columnsOf(tiles.length, true),
    })),
    fit = useFit([item?.options, has_begun, dropped.join()], layouts, true),
    page = usePage(fit.pages);
  const heading = is_final ? undefined : <Briefing scene={scene} state={state} />;
  return (
    <Screen class="vote-tables" {...props} heading={heading}>
      <FitList class="tables" fit={fit} page={page} items={tiles}>
        {(tile, paging) => (
          <Tile
            key={tile.id}
            tile={tile}
            paging={paging}
            has_begun={has_begun}
            is_dropped={dropped.includes(tile.id)}
          />
        )}
      </FitList>
    </Screen>
  );
}
