// Under a deck's page: thumbnails of all its pages, and what can be done with the deck.

import { Legacy } from '../components/legacy.jsx';
import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { createImage, setImage } from '../../shared/images.js';
import { itemsInOrder } from '../../shared/store.js';
import { isShown } from '../state/steps.js';
import { currentItem, selecting } from '../state/ui.js';
import { setButtons } from '../widgets/button.js';
import { openImportDialog, openRemoveDeckDialog } from './deck_dialogs.jsx';
import { pageNumber, pagesOf } from './decks.js';

/** @typedef {import('../../shared/wire.js').Item} Item */

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createDeckStrip(desk) {
  const { i18n } = desk;
  const list = el('ol', { class: 'deck-strip' }),
    inserts = el('div', { class: 'row' }),
    tools = el('div', { class: 'row' });
  const movable = el('select', {
    class: 'language',
    'data-field': 'move-here',
    'aria-label': i18n.t('deck_move_here'),
    onchange() {
      const page = currentItem(desk.state, desk.ui);
      if (page && movable.value) void desk.perform({ do: 'move', item: movable.value, after: page.id });
      movable.value = '';
      movable.blur(); // the clicker's keys would change a focused list
    },
  });
  const root = el(
    'section',
    { class: 'deck', 'aria-label': i18n.t('deck_pages') },
    el('div', { class: 'row' }, inserts, movable),
    list,
    tools,
  );
  let centred = '';

  /** @param {Item} page */
  const createThumbnail = (page) =>
    el(
      'li',
      null,
      el(
        'button',
        {
          type: 'button',
          'data-act': 'select-page',
          'data-page': page.id,
          onclick: () => desk.change(selecting(desk.state, page)),
        },
        createImage('', 'lazy'),
        el('span', { class: 'num' }),
      ),
    );

  function update() {
    const { state, images } = desk;
    const items = itemsInOrder(state),
      current = currentItem(state, desk.ui),
      deck = current?.deck;
    setShown(root, deck !== undefined);
    if (!current || !deck) return;
    const pages = pagesOf(items, deck);
    keyed(
      list,
      pages,
      (page) => `${page.id} ${images.isMissing(page)}`,
      createThumbnail,
      (node, page) => {
        const [button] = node.children,
          [image, label] = button.children,
          number = pageNumber(pages, page);
        if (page.image) setImage(image, images.code, page.image, 'small', '');
        setText(label, i18n.number(number));
        setAttr(button, 'aria-label', i18n.t('deck_page', { page: number }));
        setAttr(button, 'aria-current', page === current ? 'true' : null);
        setAttr(button, 'data-shown', isShown(page, state.stage));
      },
    );
    centre(current.id);
    const others = items.filter((item) => !item.deck).map(({ id, title }) => ({ id, label: i18n.pick(title).text }));
    keyed(
      movable,
      [{ id: '', label: i18n.t('deck_move_here') }, ...others],
      ({ id }) => id,
      ({ id }) => el('option', { value: id }),
      (node, { label }) => setText(node, label),
    );
    setShown(movable, others.length > 0);
    setButtons(inserts, [
      { act: 'vote-after', label: i18n.t('deck_vote_after'), icon: 'plus', run: desk.dialogs.newVote },
    ]);
    setButtons(tools, [
      {
        act: 'deck-replace',
        label: i18n.t('deck_replace'),
        icon: 'round',
        tone: 'quiet',
        run: () => openImportDialog(desk, deck),
      },
      {
        act: 'deck-remove',
        label: i18n.t('deck_remove'),
        icon: 'trash',
        tone: 'quiet',
        run: () => openRemoveDeckDialog(desk, deck),
      },
    ]);
  }

  /** Scrolls only the strip; scrollIntoView would also scroll the notes out of sight. @param {string} id */
  function centre(id) {
    const page = id === centred ? null : list.querySelector('[aria-current]')?.getBoundingClientRect();
    if (!page) return;
    const strip = list.getBoundingClientRect();
    list.scrollLeft += page.left + page.width / 2 - (strip.left + strip.width / 2);
    centred = id;
  }

  return { root, update };
}

export const DeckStrip = () => <Legacy create={createDeckStrip} />;
