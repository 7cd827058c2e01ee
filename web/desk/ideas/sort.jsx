// The table on which ideas that mean the same are joined. Every step is one key or one touch, and the keys of the desk rest meanwhile.

import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { icon, setIcon } from '../../shared/icons.js';
import { setButtons } from '../widgets/button.js';
import { categoryLabel } from './categories.js';
import { coverWord } from './covers.jsx';
import { openDialog } from '../widgets/dialog.js';
import { createHand } from './hand.js';
import { contentsOf } from './ideas.jsx';
import { watchDrags } from '../merge/drag.js';
import { createSuggestions } from '../merge/suggestions_view.jsx';

/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('./sorting.js').Row} Row */
/** @typedef {ReturnType<typeof createHand>} Hand */
/** @typedef {Hand['now']} Now */
/** @typedef {(run: () => void) => void} Act */

/** @param {Desk} desk */
export function createSorting(desk) {
  let table = /** @type {{update: () => boolean, close: () => void}|null} */ (null);
  /** What was in the hand, by vote and round: who comes back goes on. @type {Map<string, Set<string>>} */
  const looked = new Map();

  return {
    get is_open() {
      return table !== null;
    },
    close: () => table?.close(),
    /** Closes by itself where there is nothing to sort any more. */
    update() {
      if (table && (desk.ui.link.phase === 'ended' || !table.update())) table.close();
    },
    /** @param {import('../../shared/wire.js').Item} item @param {number} round */
    open(item, round) {
      if (document.querySelector('dialog[open]')) return;
      const key = `${item.id}/${round}`,
        known = looked.get(key) ?? new Set();
      looked.set(key, known);
      const made = createTable(desk, item.id, (onChange) => createHand(desk, item.id, round, known, onChange));
      const { dialog, close } = openDialog(desk.i18n, {
        name: 'sort',
        title: desk.i18n.t('sort_title'),
        wide: true,
        body: [made.root],
        foot: made.foot,
      });
      table = { update: made.update, close };
      dialog.addEventListener('keydown', made.press);
      // A refusal must be seen and heard here too, and all outside of an open dialog rests.
      const { root: notices } = desk.notices,
        home = notices.parentElement;
      dialog.querySelector('.dialog-foot')?.before(notices);
      dialog.addEventListener('close', () => {
        home?.append(notices);
        table = null;
      });
      made.update();
      made.focus();
    },
  };
}

/** @param {Desk} desk @param {string} item @param {(onChange: () => void) => Hand} take */
function createTable(desk, item, take) {
  const { i18n } = desk;
  const hand = take(() => void update());
  const held = createHeld(desk, item, hand, act),
    beside = createBeside(desk, hand, act),
    suggestions = createSuggestions(i18n, hand, act);
  const far = el('p', { class: 'sort-far num', role: 'status' }),
    foot = el('div', { class: 'sort-foot' });
  const root = el(
    'div',
    { class: 'sort' },
    el('section', { class: 'sort-hand' }, held.root, suggestions.root, far),
    beside.root,
  );
  watchDrags(root, (dragged, target) => act(() => hand.drop(dragged, target)));
  beside.search.addEventListener('input', () => {
    hand.search(beside.search.value);
    update();
  });

  /** @type {Record<string, () => void>} */
  const KEYS = {
    'Shift+Enter': () => hand.join(),
    Backspace: () => hand.part(),
    Enter: () => (hand.now.stack ? hand.next() : onward()),
    PageUp: hand.back,
    ArrowDown: () => hand.choose(1),
    ArrowUp: () => hand.choose(-1),
    Home: () => hand.choose(-Infinity),
    End: () => hand.choose(Infinity),
  };

  /** While a search is typed, the other keys edit it. @type {Record<string, () => void>} */
  const SEARCH_KEYS = {
    Enter: () => hand.join(),
    Escape: () => hand.search(''),
    ArrowDown: KEYS.ArrowDown,
    ArrowUp: KEYS.ArrowUp,
  };

  /** All were looked at: the way leads to the ballot that they go on. */
  function onward() {
    root.closest('dialog')?.close();
    desk.commands.carry(desk.state.items[item]);
  }

  /** @param {() => void} run */
  function act(run) {
    run();
    update();
    (hand.now.query === '' ? beside.list : beside.search).focus({ preventScroll: true });
  }

  /** @param {KeyboardEvent} event */
  function press(event) {
    if (event.altKey || event.isComposing) return;
    const in_search = event.target === beside.search,
      searching = hand.now.query !== '' || (in_search && event.key !== 'Enter'),
      on_button =
        event.target instanceof Element &&
        event.target.matches('button:focus-visible, [type="checkbox"]:focus-visible');
    const name = event.shiftKey && event.key === 'Enter' && !searching ? 'Shift+Enter' : event.key;
    let run = (searching ? SEARCH_KEYS : KEYS)[name];
    if (event.ctrlKey || event.metaKey) {
      // By its place too, for an Arabic keyboard has no Z.
      const is_undo = /^[a-z]$/i.test(event.key) ? event.key === 'z' : event.code === 'KeyZ';
      if (is_undo && hand.now.query === '') run = hand.undo;
      else if (event.key === 'Enter') run = () => hand.accept();
      else return;
    } else if (on_button && name === 'Enter') return;
    // A letter typed anywhere starts a search.
    if (!run && !in_search && /^[\p{L}\p{N}]{1,2}$/u.test(event.key) && !/^F\d/.test(event.key)) beside.search.focus();
    if (!run) return;
    event.preventDefault();
    // An arrow that is held down goes on; nothing else happens twice.
    if (event.repeat && !event.key.startsWith('Arrow')) return;
    act(run);
    beside.seeChosen();
  }

  /** @returns {boolean} false where there is nothing to sort any more */
  function update() {
    if (!hand.read()) return false;
    const { now } = hand;
    held.update(now);
    beside.update(now);
    suggestions.update(now);
    const { done, all, stacks } = now.far;
    setText(far, `${i18n.t('sort_far', { done, all })} · ${i18n.t('stacks', { n: stacks })}`);
    drawFoot(now);
    return true;
  }

  /** @param {Now} now */
  function drawFoot({ stack, chosen, last, passed, undoable, query }) {
    const button = (/** @type {string} */ does, /** @type {string|undefined} */ cap, /** @type {string} */ key) => ({
      act: `sort-${does}`,
      label: i18n.t(`sort_${does}`),
      cap,
      run: () => act(KEYS[key]),
    });
    // In a search, Enter merges the match.
    const [join_cap, next_cap] = query === '' ? ['Shift+Enter', 'Enter'] : ['Enter', undefined];
    setButtons(foot, [
      { ...button('back', 'PgUp', 'PageUp'), icon: 'back', tone: 'quiet', off: !passed },
      {
        act: 'sort-undo',
        label: i18n.t('sort_undo'),
        icon: 'round',
        cap: 'Ctrl+Z',
        off: !undoable,
        run: () => act(hand.undo),
      },
      { ...button('part', '⌫', 'Backspace'), icon: 'cross', off: last === null },
      { ...button('join', join_cap, 'Shift+Enter'), icon: 'plus', off: !stack || !chosen || chosen.is === 'held' },
      stack
        ? { ...button('next', next_cap, 'Enter'), icon: 'next', tone: 'act' }
        : { act: 'sort-finish', label: i18n.t('act_carry'), icon: 'next', cap: next_cap, tone: 'act', run: onward },
    ]);
  }

  return { root, foot, press, update, focus: () => beside.list.focus() };
}

/** What is in the hand: the text that speaks, and those that say the same. @param {Desk} desk @param {string} item @param {Hand} hand @param {Act} act */
function createHeld(desk, item, hand, act) {
  const { i18n } = desk;
  const title = el('h3', { class: 'side-title' }),
    ideas = el('ul', { class: 'sort-ideas' }),
    none = el('p', { class: 'sort-none' }, i18n.t('sort_none'));
  const button = (
    /** @type {string} */ name,
    /** @type {import('../../shared/icons.js').Icon} */ picture,
    /** @type {string} */ label,
    /** @type {() => void} */ run,
  ) =>
    el(
      'button',
      {
        type: 'button',
        class: 'icon-button',
        'data-act': name,
        'aria-label': label,
        title: label,
        onclick: () => act(run),
      },
      icon(picture),
    );
  return {
    root: el('div', null, title, ideas, none),
    /** @param {Now} now */
    update({ stack, held }) {
      const many = stack && stack.count > 1 ? ` · ${i18n.t('responses', { n: stack.count })}` : '';
      const category = stack ? i18n.pick(categoryLabel(hand.categoriesAt(stack.term))).text : '';
      setText(title, [i18n.t('sort_hand') + many, category].filter(Boolean).join(' · '));
      setShown(none, stack === null);
      keyed(
        ideas,
        stack?.ideas ?? [],
        ({ term }) => term,
        ({ term, text }) =>
          el(
            'li',
            { 'data-idea': term, 'data-drag': term, draggable: 'true' },
            el(
              'button',
              {
                type: 'button',
                class: 'sort-text',
                'data-act': 'sort-speak',
                title: i18n.t('sort_speak'),
                onclick: () => act(() => hand.speak(term)),
              },
              el('bdi', null, text),
            ),
            button('sort-part-text', 'cross', i18n.t('sort_part_text', { text }), () => hand.partText(term)),
            button('sort-cover', 'hidden', i18n.t('sort_cover', { text }), () => void coverWord(desk, item, term)),
          ),
        (node, { term }, index) => {
          setAttr(node.children[0], 'disabled', index === 0);
          setShown(node.children[1], term !== held);
        },
      );
    },
  };
}

/** All others, in a list that is chosen from and ticked. @param {Desk} desk @param {Hand} hand @param {Act} act */
function createBeside({ i18n }, hand, act) {
  const list = el('ul', {
    class: 'sort-list',
    id: 'sort-list',
    role: 'listbox',
    'aria-multiselectable': 'true',
    'aria-labelledby': 'sort-beside',
    tabindex: 0,
  });
  const title = el('h3', { class: 'side-title', id: 'sort-beside' });
  const search = el('input', {
    type: 'text',
    class: 'input',
    'data-field': 'sort-search',
    dir: 'auto',
    role: 'combobox',
    autocomplete: 'off',
    placeholder: i18n.t('sort_search'),
    'aria-label': i18n.t('sort_search'),
    'aria-controls': list.id,
    'aria-expanded': 'true',
  });
  const unmatched = el('p', { class: 'soft', role: 'status' });
  let made = 0,
    laid_for = /** @type {string|null} */ (null);

  /** @param {Row} row */
  function createRow({ term }) {
    const pressed = () => {
      const row = hand.now.rows.find((each) => each.term === term);
      if (row?.is === 'held') hand.part(term);
      else hand.join(term);
    };
    made += 1;
    return el(
      'li',
      {
        role: 'option',
        id: `sort-${made}`,
        class: 'sort-row',
        'data-term': term,
        'data-drag': term,
        draggable: 'true',
        onclick: () => act(pressed),
      },
      el('span', { class: 'sort-sign' }),
      el('span', { class: 'sort-words' }, el('bdi'), el('span', { class: 'small soft' })),
    );
  }

  /** What else is in the stack of a row, or where the row has gone. @param {Row} row */
  function moreOf({ term, stack, is }) {
    if (is === 'elsewhere') return i18n.t('sort_elsewhere', { text: stack.text });
    const category = i18n.pick(categoryLabel(hand.categoriesAt(term))).text;
    return is === 'held' ? '' : [category, contentsOf(i18n, stack, term)].filter(Boolean).join(' · ');
  }

  const chosenNode = () => list.querySelector('[data-chosen]');
  return {
    list,
    search,
    root: el('section', { class: 'sort-beside' }, el('header', null, title, search, unmatched), list),
    seeChosen: () => chosenNode()?.scrollIntoView({ block: 'nearest' }),
    /** @param {Now} now */
    update({ rows, chosen, held, query }) {
      if (search.value !== query) search.value = query;
      setText(unmatched, query !== '' && rows.length === 0 ? i18n.t('sort_unmatched') : '');
      setText(title, i18n.t(held === null ? 'sort_stacks' : 'sort_beside'));
      keyed(
        list,
        rows,
        ({ term }) => term,
        createRow,
        (node, row) => {
          const [sign, words] = node.children,
            [text, more] = words.children;
          setAttr(node, 'data-is', row.is);
          setAttr(node, 'data-chosen', row === chosen);
          setAttr(node, 'aria-selected', String(row.is === 'held'));
          setIcon(sign, held === null ? 'next' : row.is === 'held' ? 'check' : 'plus');
          setText(text, row.stack.ideas.find((idea) => idea.term === row.term)?.text ?? row.term);
          setText(more, moreOf(row));
          setShown(more, more.textContent !== '');
        },
      );
      for (const each of [list, search]) setAttr(each, 'aria-activedescendant', chosenNode()?.id ?? null);
      if (`${held}\n${query}` !== laid_for) list.scrollTop = 0;
      laid_for = `${held}\n${query}`;
    },
  };
}
