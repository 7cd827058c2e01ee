// Ranking: a tap puts an option at the end of my order, a cross takes it out again, and arrows or a drag by its
// rank move it. Each place holds one option; what is not ranked stays below.

import { el, keyed, setAttr, setShown, setText, setWords } from '../../../shared/dom.js';
import { PLUS, stepButton } from '../../controls/stepper.js';
import { shownOptions } from '../../order.js';
import { iconElement, numberElement, showText, textElements } from '../../paper.js';
import { dragging } from './drag.js';
import { limit, listed, move, place, remove } from './order.js';

export { words } from '#words/phone/ranking';

/** @typedef {import('../../kinds.js').I18n} I18n */
/** @typedef {import('../../kinds.js').Item} Item */
/** @typedef {import('../../kinds.js').Ballot} Ballot */
/** @typedef {import('../../paper.js').Row} Row */

const UP = 'M6 15l6-6 6 6',
  DOWN = 'M6 9l6 6 6-6',
  CROSS = 'M7 7l10 10M17 7 7 17';

/** @type {import('../../kinds.js').Kind} */
const ranking = {
  fitting: (item, ballot) => ({ ranking: listed(item, ballot) }),
  lack: (item, ballot) => (listed(item, ballot).length ? null : ['need_rank']),
  isComplete: (item, ballot) => listed(item, ballot).length >= limit(item),
  rule(i18n, item) {
    const most = limit(item),
      all = (item.options ?? []).length;
    return i18n.t('rule_ranking') + (most < all ? ` ${i18n.t('rule_ranked', { n: most })}` : '');
  },
  left(i18n, item, ballot) {
    const all = limit(item),
      given = listed(item, ballot).length;
    return { text: i18n.t('ranked_of', { given, all }), given, all };
  },
  lines: (i18n, item, ballot) =>
    listed(item, ballot).map((id, i) => ({
      id,
      number: i + 1,
      text: i18n.pick(item.options?.find((option) => option.id === id)?.text),
    })),
  createPaper,
};

/** @param {I18n} i18n @param {Item} first @param {import('../../kinds.js').Hand} hand @returns {import('../../kinds.js').Paper} */
function createPaper(i18n, first, hand) {
  const legend = el('legend', { class: 'visually-hidden' }),
    order = el('ol', { class: 'options ranked' }),
    pool = el('ul', { class: 'options' });
  const pool_title = el('p', { class: 'small soft' });
  const clear = el('button', {
    class: 'button button-quiet',
    type: 'button',
    'data-action': 'clear',
    onclick: () => hand.touch(() => ({ ballot: { ranking: [] }, said: i18n.t('rank_cleared') })),
  });
  const root = el('fieldset', { class: 'paper stack' }, legend, order, pool_title, pool, clear);
  let item = first,
    focus = () => {};

  const nameOf = (/** @type {string} */ id) => i18n.pick(item.options?.find((option) => option.id === id)?.text).text;
  const inOrder = (/** @type {string} */ id, /** @type {string} */ action) =>
    /** @type {HTMLElement|null} */ (order.querySelector(`[data-option="${id}"] [data-action="${action}"]`));

  /** Where an option stands now, for those who listen. @param {Ballot} ballot @param {string} id */
  function told(ballot, id) {
    const at = listed(item, ballot).indexOf(id);
    return at < 0
      ? i18n.t('rank_out', { option: nameOf(id) })
      : i18n.t('rank_at', { option: nameOf(id), place: at + 1, of: listed(item, ballot).length });
  }

  /** @param {string} id @param {(ballot: Ballot, now: Item) => import('../../kinds.js').Touched} change @param {() => HTMLElement|null|undefined} next takes the focus */
  function touch(id, change, next) {
    focus = () => next()?.focus({ preventScroll: true });
    return hand.touch((ballot, now) => {
      const touched = change(ballot, now);
      return { ...touched, said: told(touched.ballot, id) };
    });
  }

  /** @param {string} id */
  function createRanked(id) {
    const step = (/** @type {string} */ action, /** @type {number} */ way, /** @type {string} */ d) =>
      stepButton(action, d, () =>
        touch(
          id,
          (ballot, now) => move(now, ballot, id, listed(now, ballot).indexOf(id) + way),
          () => inOrder(id, action),
        ),
      );
    const handle = el('span', { class: 'handle' }, el('span', { class: 'badge rank num' }));
    const out = stepButton('out', CROSS, () =>
      touch(
        id,
        (ballot, now) => remove(now, ballot, id),
        () => pool.querySelector(`[data-option="${id}"] button`),
      ),
    );
    const row = el(
      'li',
      { class: 'option mine', 'data-option': id },
      el(
        'div',
        { class: 'option-box' },
        handle,
        textElements(),
        el('span', { class: 'stepper' }, step('up', -1, UP), step('down', 1, DOWN), out),
      ),
    );
    dragging(handle, row, order, (to) =>
      touch(
        id,
        (ballot, now) => move(now, ballot, id, to),
        () => null,
      ),
    );
    return row;
  }

  /** @param {string} id */
  function createPooled(id) {
    const button = el(
      'button',
      {
        class: 'option-box',
        type: 'button',
        'data-action': 'rank',
        onclick: () => {
          const rows = [...pool.children],
            next = rows[rows.findIndex((row) => row.contains(button)) + 1] ?? null;
          touch(
            id,
            (ballot, now) => place(now, ballot, id),
            () => (next?.isConnected ? next : pool.lastElementChild)?.querySelector('button') ?? inOrder(id, 'out'),
          );
        },
      },
      numberElement(),
      textElements(),
      el('span', { class: 'stepper' }, el('span', { class: 'step' }, iconElement(PLUS))),
    );
    return el('li', { class: 'option', 'data-option': id }, button);
  }

  return {
    root,
    update(now, ballot, seed) {
      item = now;
      const ids = listed(item, ballot),
        shown = shownOptions(item, seed),
        rows = ids.map((id) => /** @type {Row} */ (shown.find(({ option }) => option.id === id)));
      setWords(legend, i18n.pick(item.title));
      setAttr(order, 'aria-label', i18n.t('my_order'));
      keyed(
        order,
        rows,
        ({ option }) => option.id,
        ({ option }) => createRanked(option.id),
        (node, row, i) => {
          const text = { option: nameOf(row.option.id) };
          showText(i18n, node, row);
          setText(/** @type {Element} */ (node.querySelector('.rank')), i18n.number(i + 1));
          setAttr(
            /** @type {Element} */ (node.querySelector('[data-action="out"]')),
            'aria-label',
            i18n.t('rank_take_out', { ...text, place: i + 1 }),
          );
          for (const [action, end] of /** @type {const} */ ([
            ['up', 0],
            ['down', ids.length - 1],
          ])) {
            const button = /** @type {Element} */ (node.querySelector(`[data-action="${action}"]`));
            setAttr(button, 'aria-label', i18n.t(`rank_${action}`, text));
            setAttr(button, 'aria-disabled', i === end ? 'true' : null);
          }
        },
      );
      keyed(
        pool,
        shown.filter(({ option }) => !ids.includes(option.id)),
        ({ option }) => option.id,
        ({ option }) => createPooled(option.id),
        (node, row) => showText(i18n, node, row),
      );
      setShown(order, ids.length > 0);
      setShown(pool_title, ids.length > 0 && ids.length < shown.length);
      setText(pool_title, i18n.t(item.params?.unranked === 'ignore' ? 'unranked_ignored' : 'unranked'));
      setShown(clear, ids.length > 1);
      setText(clear, i18n.t('rank_clear'));
      focus();
      focus = () => {};
    },
  };
}

export const kindOf = () => ranking;
