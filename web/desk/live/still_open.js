// Votes that go on while the room looks at something else: named in a bar under the console's header until they are closed.

import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';
import { itemsInOrder } from '../../shared/store.js';
import { setButtons } from '../widgets/button.js';
import { missingWords, turnoutOf } from '../state/turnout.js';
import { isArmed } from '../state/ui.js';

/** @param {import('../../shared/store.js').State} state */
export function leftOpen(state) {
  if (state.workshop?.self_paced) return [];
  return itemsInOrder(state).filter(({ id, status }) => status === 'open' && id !== state.stage.item);
}

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createStillOpen(desk) {
  const { i18n, commands } = desk;
  const list = el('ul', { class: 'still-open' }),
    root = el('div', { role: 'status' }, list);

  function update() {
    const open = leftOpen(desk.state);
    setShown(list, open.length > 0);
    keyed(
      list,
      open,
      (item) => item.id,
      () =>
        el(
          'li',
          null,
          icon('warn'),
          el('span', { class: 'still-open-words', dir: 'auto' }),
          el('span', { class: 'row' }),
        ),
      (node, item) => {
        const [, words, row] = node.children,
          sure = isArmed(desk.ui, item, desk.clock());
        setAttr(node, 'data-still-open', item.id);
        setText(words, i18n.t('still_open', { title: i18n.pick(item.title).text }));
        setButtons(row, [
          {
            act: 'close-left',
            label: i18n.t(sure ? 'act_close_sure' : 'close_it'),
            ...(sure ? { detail: missingWords(i18n, item, turnoutOf(desk.state, item)) } : {}),
            tone: sure ? 'warn' : 'act',
            busy: desk.pending('close', item.id),
            run: () => commands.close(item),
          },
          { act: 'show-left', label: i18n.t('act_return'), run: () => commands.show(item) },
        ]);
      },
    );
  }
  return { root, update };
}
