// Ideas as cards, the largest stacks first. Nobody has won, so there are no ranks.

import { byCategory, categoriesOf } from '../../shared/categories.js';
import { othersIn, stacksIn } from '../../shared/stacks.js';
import { textDirection } from '../../shared/text_direction.js';
import { FitList } from '../components/fit_list.jsx';
import { usePage, useProjector } from '../context.js';
import { useFit } from '../use_fit.js';
import { Board } from './board.jsx';
import { cardLayouts } from './idea_layouts.js';

/** @typedef {import('../../shared/stacks.js').Stack} Stack */

/** @param {{stack: Stack, paging: string, brief?: boolean}} props `brief`: without the other texts of the stack */
function Card({ stack, paging, brief = false }) {
  const { i18n } = useProjector();
  const { term, text, count, ideas } = stack,
    others = brief ? [] : othersIn(stack);
  return (
    <li
      class={`card panel ${paging}`}
      data-option={term}
      data-count={count}
      data-pile={ideas.length > 1 ? Math.min(ideas.length, 3) : undefined}
    >
      <p class="card-text" dir={textDirection(text)}>
        <span>{text}</span>
      </p>
      {(count > 1 || others.length > 0) && (
        <div class="card-footer">
          <bdi class="card-count num">{brief ? `×${i18n.number(count)}` : i18n.t('ideas', { n: count })}</bdi>
          {others.length > 0 && (
            <p class="card-rest fit-exempt" dir={textDirection(others.join(' '))}>
              {others.join(' · ')}
            </p>
          )}
        </div>
      )}
    </li>
  );
}

/** @param {{stacks: Stack[]}} props */
function Cards({ stacks }) {
  const fit = useFit(stacks, cardLayouts(stacks.map(({ text }) => text))),
    page = usePage(fit.pages);
  return (
    <FitList class="cards" fit={fit} page={page} items={stacks}>
      {(stack, paging) => <Card key={stack.topic ? `#${stack.topic}` : stack.term} stack={stack} paging={paging} />}
    </FitList>
  );
}

/** @param {{item: import('../../shared/wire.js').Item, result: import('../../shared/wire.js').Result, round: number, is_open: boolean}} props */
export function Ideas({ item, result, round, is_open }) {
  const { i18n } = useProjector();
  const stacks = stacksIn(item, { result, round }),
    categories = byCategory(categoriesOf(item), stacks, result.categories);
  if (categories.length > 0)
    return (
      <Board counted categories={categories.map(({ stacks: items, ...category }) => ({ ...category, items }))}>
        {(stack, paging) => (
          <Card key={stack.topic ? `#${stack.topic}` : stack.term} stack={stack} paging={paging} brief />
        )}
      </Board>
    );
  if (stacks.length > 0) return <Cards stacks={stacks} />;
  return result.decision?.is === 'withheld' ? null : (
    <p class="empty-note">{i18n.t(is_open ? 'invite_ideas' : 'no_ideas')}</p>
  );
}
