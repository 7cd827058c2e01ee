// Under a deck's page: thumbnails of all its pages, and what can be done with the deck.

import { useLayoutEffect, useRef } from 'preact/hooks';
import { imageUrl } from '../../shared/images.js';
import { itemsInOrder } from '../../shared/store.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Select } from '../components/fields.jsx';
import { perform } from '../prepare/commands.js';
import { isShown } from '../state/steps.js';
import { currentItem, selecting } from '../state/ui.js';
import { openImportDialog, openRemoveDeckDialog } from './deck_dialogs.jsx';
import { pageNumber, pagesOf } from './decks.js';

/** Renders nothing unless the current item is a page of a deck. */
export function DeckStrip() {
  const desk = useDesk(),
    { t, i18n, state, images } = desk;
  const current = currentItem(state, desk.ui),
    strip = useRef(/** @type {HTMLOListElement | null} */ (null));
  // Scrolls only the strip; scrollIntoView would also scroll the notes out of sight.
  useLayoutEffect(() => {
    const [page, all] = [strip.current?.querySelector('[aria-current]'), strip.current].map((node) =>
      node?.getBoundingClientRect(),
    );
    if (page && all) strip.current?.scrollBy(page.left + page.width / 2 - (all.left + all.width / 2), 0);
  }, [current?.id]);
  if (!current?.deck) return null;

  const { deck } = current,
    items = itemsInOrder(state),
    pages = pagesOf(items, deck),
    others = items.filter((item) => !item.deck);
  const replace = () => openImportDialog(desk, deck),
    remove = () => openRemoveDeckDialog(desk, deck);
  return (
    <section class="deck field-stack" aria-label={t('deck_pages')}>
      <ol class="deck-strip" ref={strip}>
        {pages.map((page) => (
          <li key={page.id}>
            <button
              type="button"
              data-act="select-page"
              data-page={page.id}
              data-shown={isShown(page, state.stage) || undefined}
              aria-label={t('deck_page', { page: pageNumber(pages, page) })}
              aria-current={page === current || undefined}
              onClick={() => desk.change(selecting(state, page))}
            >
              <img
                src={page.image && !images.isMissing(page) ? imageUrl(desk.code, page.image.small) : undefined}
                alt=""
                loading="lazy"
                draggable={false}
              />
              {i18n.number(pageNumber(pages, page))}
            </button>
          </li>
        ))}
      </ol>
      <div class="row">
        {' '}
        <Button act="vote-after" label={t('deck_vote_after')} icon="plus" tone="quiet" run={desk.dialogs.newVote} />
        {others.length > 0 && (
          <Select
            commands
            value=""
            class="language"
            data-field="move-here"
            aria-label={t('deck_move_here')}
            options={[{ id: '', title: t('deck_move_here') }, ...others].map(({ id, title }) => [
              id,
              i18n.pick(title).text,
            ])}
            onChange={(item) => perform(desk, [{ do: 'move', item, after: current.id }])}
          />
        )}
        <Button act="deck-replace" label={t('deck_replace')} icon="round" tone="quiet" run={replace} />
        <Button act="deck-remove" label={t('deck_remove')} icon="trash" tone="quiet" run={remove} />
      </div>
    </section>
  );
}
