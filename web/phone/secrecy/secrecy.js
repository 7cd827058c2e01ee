// What a voter should know of a secret or a named vote before the first choice, and the name that a named one asks for. It stands
// right under the question, and the paper waits for it.

import { el, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { TYPED_NAME, takeName } from '../voter_name.js';

export { words } from '#words/phone/secrecy';

export const NAME_MAX = 80;

/** A name as it is kept: without spaces around it or several in a row; empty where nothing was typed. @param {string} typed */
export const nameIn = (typed) => [...typed.trim().replace(/\s+/g, ' ')].slice(0, NAME_MAX).join('').trim();

/**
 * Which of the two faces of the name stands there: the field, or the name with a way to change it.
 * @param {import('../../shared/wire.js').Item} item @param {string} name empty: none was given @param {boolean} editing
 */
export const faceOf = ({ secrecy }, name, editing) =>
  secrecy !== 'named' ? 'none' : name && !editing ? 'given' : 'form';

/** @param {Pick<import('../phone.js').Context, 'i18n'|'say'|'session'|'refresh'|'nameChanged'>} context @param {() => void} given what the vote does then */
export function createSecrecy(context, given) {
  const { i18n, say } = context,
    name = () => context.session.storage.get('name') ?? '';
  let short = false,
    shown = /** @type {import('../../shared/wire.js').Item|undefined} */ (undefined);
  /** Null unless the field is in use. @returns {string|null} */
  const typed = () => context.session.storage.get(TYPED_NAME);
  const line = el('p', { class: 'secrecy-line small' }),
    repeated = el('p', { class: 'secrecy-line small', 'data-part': 'secret-repeated' });
  const label = el('label', { for: 'voter-name', class: 'small' }),
    problem = el('p', { class: 'problem', id: 'name-problem', role: 'alert' });
  const input = el('input', {
    class: 'input',
    id: 'voter-name',
    name: 'name',
    autocomplete: 'name',
    dir: 'auto',
    maxlength: NAME_MAX,
    enterkeyhint: 'done',
    'aria-describedby': 'name-problem',
    'data-name': '',
    oninput() {
      short = false;
      context.session.storage.set(TYPED_NAME, nameIn(input.value));
    },
  });
  const button = el('button', { class: 'button button-quiet', 'data-action': 'name' });
  const form = el('form', { class: 'name-form', novalidate: true, onsubmit: submit }, label, input, button, problem);
  const mine = el('bdi', { class: 'name-given', 'data-voter-name': '' }),
    as = el('span', { class: 'soft' });
  const change = el('button', {
    class: 'button button-quiet',
    type: 'button',
    'data-action': 'change-name',
    onclick: edit,
  });
  const known = el('p', { class: 'name-known' }, el('span', null, as, ' ', mine), change);
  const root = el('div', { class: 'secrecy' }, line, repeated, form, known);
  input.value = typed() ?? name();

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    const text = nameIn(input.value);
    short = !text;
    if (text && shown) {
      context.session.storage.set(TYPED_NAME, text);
      takeName(shown, context.session);
      context.nameChanged();
      given(); // the field has gone, so the keyboard starts again at the question
      say(i18n.t('name_is', { name: text }));
    } else {
      context.refresh();
      input.focus();
    }
  }

  function edit() {
    context.session.storage.set(TYPED_NAME, name());
    input.value = name();
    context.refresh();
    input.focus();
  }

  return {
    root,
    /** @param {import('../../shared/wire.js').Item} item */
    update(item) {
      const card = context.session.storage.get('card'),
        is_repeated = item.secrecy === 'secret' && (!!item.rounds?.some(({ totals }) => totals) || !!item.replaces),
        face = card ? 'none' : faceOf(item, name(), typed() !== null);
      shown = item;
      setAttr(root, 'data-secrecy', item.secrecy);
      setText(line, i18n.t(item.secrecy === 'secret' ? 'secrecy_secret' : card ? 'secrecy_card' : 'secrecy_named'));
      setText(repeated, is_repeated ? i18n.t('secrecy_repeated') : '');
      setShown(repeated, is_repeated);
      setShown(form, face === 'form');
      setText(label, i18n.t('name_label'));
      setText(button, i18n.t('name_give'));
      setText(problem, short ? i18n.t('refused_name_needed') : '');
      setShown(problem, short);
      setAttr(input, 'aria-invalid', short ? 'true' : null);
      setShown(known, face === 'given');
      setText(as, i18n.t('name_as'));
      setWords(mine, { text: name(), lang: '', dir: 'auto' });
      setText(change, i18n.t('change_group'));
    },
  };
}
