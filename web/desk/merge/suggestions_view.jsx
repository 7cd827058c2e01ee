// Suggested groups in the merge dialog: each idea can be unticked, and nothing is merged until the facilitator says so.

import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';

/** @typedef {import('../ideas/sort.jsx').Hand} Hand */

/** @param {import('../../shared/i18n.js').I18n} i18n @param {Hand} hand @param {import('../ideas/sort.jsx').Act} act */
export function createSuggestions(i18n, hand, act) {
  /** @param {string} name @param {string} label @param {() => void} run */
  const button = (name, label, run) =>
    el('button', { type: 'button', class: 'button', 'data-act': name, onclick: () => act(run) }, label);
  const title = el('h3', { class: 'side-title' }),
    list = el('ul', { class: 'sort-suggestions' });
  const all = button('sort-accept-all', i18n.t('sort_accept_all'), () => hand.accept());
  all.append(el('kbd', { class: 'cap', 'aria-hidden': 'true' }, 'Ctrl+Enter'));
  setAttr(all, 'aria-keyshortcuts', 'Control+Enter');
  const root = el('section', { class: 'sort-suggested' }, el('header', null, title, all), list);

  /** @param {import('../../shared/stacks.js').Idea} idea */
  const createIdea = ({ term, text }) =>
    el(
      'label',
      { class: 'check', 'data-suggested': term },
      el('input', { type: 'checkbox', onchange: () => hand.tick(term) }),
      el('bdi', null, text),
    );

  return {
    root,
    /** @param {Hand['now']} now */
    update({ suggested }) {
      setShown(root, suggested.length > 0);
      setText(title, i18n.t('sort_suggested', { n: suggested.length }));
      keyed(
        list,
        suggested,
        ({ id }) => id,
        ({ id }) =>
          el(
            'li',
            null,
            el('div'),
            button('sort-accept', i18n.t('sort_join'), () => hand.accept(id)),
          ),
        (node, { ideas }) => {
          keyed(
            node.children[0],
            ideas,
            ({ term }) => term,
            createIdea,
            (label, { ticked }) => {
              /** @type {HTMLInputElement} */ (label.children[0]).checked = ticked;
            },
          );
          setAttr(node.children[1], 'disabled', ideas.filter(({ ticked }) => ticked).length < 2);
        },
      );
    },
  };
}
