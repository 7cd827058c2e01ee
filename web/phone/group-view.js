// The way in: the choice of the stakeholder group, or going on without one where none is asked for. Nobody gives a name here.

import { el, keyed, setAttr, setShown, setText, setWords } from '../shared/dom.js';
import { LANGS, LANGUAGES } from '../shared/i18n.js';

/** @typedef {import('../shared/i18n.js').I18n} I18n */

/**
 * Buttons of which one is chosen: languages, open votes, everyone or my group.
 * @param {string} name what they choose, as a data attribute @param {(value: string) => void} onChoose
 */
export function createSegments(name, onChoose) {
  const root = el('div', { class: 'segments', role: 'group' });
  return {
    root,
    /** @param {{value: string, words: import('../shared/dom.js').Words}[]} choices @param {string} chosen @param {string} label */
    update(choices, chosen, label) {
      setAttr(root, 'aria-label', label);
      keyed(
        root,
        choices,
        ({ value }) => value,
        ({ value }) =>
          el('button', { class: 'segment', type: 'button', [`data-${name}`]: value, onclick: () => onChoose(value) }),
        (button, { value, words }) => {
          setWords(button, words);
          setAttr(button, 'aria-pressed', String(value === chosen));
        },
      );
    },
  };
}

/** @param {I18n} i18n @param {(lang: any) => void} setLang */
export function createLanguages(i18n, setLang) {
  const segments = createSegments('lang', setLang);
  return {
    root: segments.root,
    update: () =>
      segments.update(
        LANGS.map((lang) => ({
          value: lang,
          words: { text: LANGUAGES[lang].name, lang, dir: LANGUAGES[lang].direction },
        })),
        i18n.lang,
        i18n.t('language'),
      ),
  };
}

/** The group that this phone has chosen, while the workshop has it. @param {import('../shared/store.js').State['workshop']} workshop @param {import('../shared/storage.js').Storage} storage */
export const groupIn = (workshop, storage) => workshop?.groups.find(({ id }) => id === storage.get('group'));

/** @param {Pick<import('./phone.js').Context, 'i18n'|'setLang'|'setGroup'>} context */
export function createGroupView(context) {
  const { i18n } = context,
    languages = createLanguages(i18n, (lang) => context.setLang(lang));
  const title = el('h1', { tabindex: -1 }),
    workshop_title = el('p', { class: 'workshop-title' }),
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
    languages.root,
    workshop_title,
    el('div', { class: 'question' }, title, hint),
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
      setWords(workshop_title, i18n.pick(state.workshop?.title));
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
