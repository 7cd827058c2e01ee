// The way in: the choice of the stakeholder group, or going on without one where none is asked for. Nobody gives a name here.

import { el, keyed, setAttr, setShown, setText, setWords } from '../shared/dom.js';

/** The group that this phone has chosen, while the workshop has it. @param {import('../shared/store.js').State['workshop']} workshop @param {import('../shared/storage.js').Storage} storage */
export const groupIn = (workshop, storage) => workshop?.groups.find(({ id }) => id === storage.get('group'));

/** @param {Pick<import('./phone.js').Context, 'i18n'|'setGroup'|'createLanguages'>} context */
export function createGroupView(context) {
  const { i18n } = context,
    languages = context.createLanguages(),
    language_place = el('div', { class: 'language-place' }, languages.root);
  const title = el('h1', { tabindex: -1 }),
    hint = el('p', { class: 'rule' }),
    list = el('ul', { class: 'groups' });
  const none = el('button', {
    class: 'button button-quiet',
    type: 'button',
    'data-action': 'no-group',
    onclick: () => context.setGroup(null),
  });
  const root = el(
    'section',
    { class: 'view', 'data-view': 'group' },
    language_place,
    el('div', { class: 'question' }, title),
    hint,
    list,
    none,
  );
  return {
    root,
    /** @param {Pick<import('../shared/store.js').State, 'workshop'|'you'>} state */
    update(state) {
      languages.update();
      setText(title, i18n.t('group_title'));
      setText(hint, i18n.t(state.you?.group ? 'group_change_hint' : 'group_hint'));
      setShown(language_place, !!state.workshop?.languages[1]);
      setShown(none, state.workshop?.group_required === false && !state.you?.group);
      setText(none, i18n.t('group_none'));
      keyed(
        list,
        state.workshop?.groups ?? [],
        ({ id }) => id,
        ({ id }) =>
          el(
            'li',
            null,
            el('button', {
              class: 'button group',
              type: 'button',
              'data-group': id,
              onclick: () => context.setGroup(id),
            }),
          ),
        (row, { id, name }) => {
          const button = /** @type {Element} */ (row.firstElementChild);
          setWords(button, i18n.pick(name));
          setAttr(button, 'aria-pressed', String(id === state.you?.group));
        },
      );
    },
  };
}
