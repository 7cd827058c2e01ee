// The ideas of a vote with categories, one list per category. A card moves by dragging or by its own list of categories.

import { Legacy } from '../components/legacy.jsx';
import { byCategory, categoriesOf } from '../../shared/categories.js';
import { iconButton } from '../../shared/controls.js';
import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';
import { stacksIn } from '../../shared/stacks.js';
import { watchDrags } from '../merge/drag.js';
import { coverWord } from './covers.jsx';
import { contentsOf } from './ideas.jsx';

/** @typedef {import('../../shared/stacks.js').Stack} Stack */
/** @typedef {import('../../shared/wire.js').Item} Item */

/** @param {import('../state/context.js').Desk} desk */
export function createCategoryBoard(desk) {
  const { i18n } = desk;
  const root = el('div', { class: 'category-board' });
  let shown = /** @type {{item: Item, round: number, stacks: Stack[]} | null} */ (null);
  // `data-drag` is CATEGORY on a list, and "CATEGORY TERM" on a card.
  watchDrags(root, (dragged, target) => {
    const [from, ...words] = dragged.split(' '),
      [to] = target.split(' ');
    if (from !== to) move(words.join(' '), to);
  });

  /** @param {string} term @param {string} category */
  function move(term, category) {
    const stack = shown?.stacks.find((each) => each.term === term);
    if (!shown || !stack) return;
    const options = stack.ideas.map((idea) => idea.term);
    void desk.perform({ do: 'categorise', item: shown.item.id, round: shown.round, options, category });
  }

  /** @param {Item} item @param {string} category @param {Stack} stack */
  function createCard(item, category, { term }) {
    const targets = el(
      'select',
      {
        'data-field': 'category',
        onchange() {
          move(term, targets.value);
          targets.value = '';
          targets.blur(); // the clicker's keys would change a focused list
        },
      },
      el('option', { value: '', disabled: true, selected: true }, i18n.t('category_move_to')),
      ...categoriesOf(item).map(({ id, name }) => el('option', { value: id }, i18n.pick(name).text)),
    );
    const cover = iconButton('cover', () => coverWord(desk, item.id, term));
    cover.append(icon('hidden'));
    return el(
      'li',
      { 'data-option': term, 'data-drag': `${category} ${term}`, draggable: 'true' },
      el('span', { class: 'category-card-text' }, el('bdi'), el('span', { class: 'small soft' })),
      el('span', { class: 'icon-button category-move' }, icon('board'), targets),
      cover,
    );
  }

  /** @param {Element} node @param {Stack} stack */
  function drawCard(node, stack) {
    const [words, mover, cover] = node.children,
      [text, more] = words.children;
    setAttr(node, 'data-count', stack.count);
    setText(text, stack.text);
    setText(more, contentsOf(i18n, stack));
    for (const name of ['aria-label', 'title']) {
      setAttr(mover.children[1], name, i18n.t('category_move', { text: stack.text }));
      setAttr(cover, name, i18n.t('sort_cover', { text: stack.text }));
    }
  }

  return {
    root,
    /** @param {Item} item @param {import('../../shared/wire.js').Tally | null} tally @param {boolean} is_visible */
    update(item, tally, is_visible) {
      const categories = categoriesOf(item),
        result = tally?.result;
      setShown(root, is_visible && categories.length > 0);
      if (root.hidden) return;
      const stacks = tally && result ? stacksIn(item, { result, round: tally.round }) : [];
      shown = { item, round: tally?.round ?? item.round, stacks };
      keyed(
        root,
        byCategory(categories, stacks, result?.categories),
        ({ id }) => `${item.id} ${id}`,
        ({ id }) => el('section', { class: 'board-field', 'data-category': id, 'data-drag': id }, el('h3'), el('ul')),
        (node, column) => {
          const [heading, list] = node.children;
          setWords(heading, i18n.pick(column.name));
          keyed(
            list,
            column.stacks,
            ({ term }) => term,
            (stack) => createCard(item, column.id, stack),
            drawCard,
          );
        },
      );
    },
  };
}

/** @param {{item: import('../../shared/wire.js').Item, tally: import('../../shared/wire.js').Tally | null, visible: boolean}} props */
export const CategoryBoard = ({ item, tally, visible }) => (
  <Legacy create={createCategoryBoard} args={[item, tally, visible]} />
);
