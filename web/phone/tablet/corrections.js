// A name that is entered twice in a named vote either corrects the earlier answer or belongs to another person.

import { el } from '../../shared/dom.js';
import { openStorage } from '../../shared/storage.js';
import { keyOf } from '../drafts.js';
import { TYPED_NAME } from '../voter_name.js';
import { markCounted } from './slips.js';

/** @typedef {import('../phone.js').Context} Context */
/** @typedef {import('../session.js').Session} Session */
/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {{round: string, name: string, token: string}} Entry */

const DECIDED = 'name_decided'; // the name about which the question was answered in this turn

/** @type {Record<string, import('../../shared/storage.js').Storage>} */
const stores = {};

/** Outside the storage that is cleared after each person. @param {Session} session */
const storeOf = ({ code }) => (stores[code] ??= openStorage(`sawt.${code}.tablet.names.`));

/** The newest first. @param {Session} session @returns {Entry[]} */
const entriesOf = (session) => storeOf(session).get('entries') ?? [];

/** @param {Session} session @returns {string} */
const nameOf = ({ storage }) => storage.get(TYPED_NAME) || storage.get('name') || '';

/** A token is kept only if its one ballot is named, because it would give access to any other. @param {Session} session */
export function rememberName(session) {
  const { state, storage, voting } = session,
    [round, ...others] = Object.keys(voting.receipts()),
    token = storage.get('token'),
    name = storage.get('name');
  if (!round || !name || storage.get('card') || state.workshop?.self_paced) return;
  const entries = entriesOf(session).filter((entry) => entry.token !== token);
  if (others.length === 0 && state.items[round.split('/')[0]]?.secrecy === 'named')
    entries.unshift({ round, name, token });
  storeOf(session).set('entries', entries);
}

/** @param {Session} session @param {Item} item @param {string} lang */
export function earlierEntry(session, item, lang) {
  const typed = nameOf(session);
  if (session.storage.get(DECIDED) === typed || Object.keys(session.voting.receipts()).length > 0) return undefined;
  return entriesOf(session).find(
    ({ round, name }) =>
      round === keyOf(item, item.round) && name.localeCompare(typed, lang, { sensitivity: 'base' }) === 0,
  );
}

/** @param {Context} context @param {Item} item @param {HTMLElement} pressed the button that submits or abstains */
function askAboutName({ i18n, session, kindOf, again }, item, pressed) {
  const { storage, voting } = session,
    abstains = pressed.dataset.action === 'abstain';
  /** @returns {Entry | undefined} nothing while the form has a fault of its own to report */
  const earlier = () =>
    !abstains && kindOf(item)?.lack(item, voting.standing(item, item.round, undefined).draft)
      ? undefined
      : earlierEntry(session, item, i18n.lang);
  if (!earlier()) return false;

  /** @param {Entry} [replaced] */
  function submit(replaced) {
    question.remove();
    storage.set(DECIDED, nameOf(session));
    if (!replaced) return pressed.click();
    session.close(); // its socket votes with the new token
    storage.set('token', replaced.token);
    storage.set('name', nameOf(session));
    markCounted(session, replaced.round);
    if (abstains) voting.abstain(item);
    else voting.send(item);
    return again();
  }
  /** @param {string} action @param {string} label @param {() => void} onclick */
  const button = (action, label, onclick) =>
    el('button', { class: 'button', type: 'button', 'data-action': action, onclick }, label);
  const question = el(
    'div',
    { class: 'turn same-name', role: 'alert', tabindex: -1 },
    el('strong', null, i18n.t('tablet_same_name')),
    button('correct-earlier', i18n.t('tablet_correct'), () => submit(earlier())),
    button('other-person', i18n.t('tablet_other_person'), () => submit()),
  );
  document.querySelector('.same-name')?.remove();
  document.querySelector('[data-view="vote"]')?.prepend(question);
  question.focus();
  return true;
}

/** @type {{context: Context, item: Item | undefined} | undefined} */
let current;

/** @param {Event} event */
function beforeSubmit(event) {
  const pressed = /** @type {Element} */ (event.target).closest('[data-action="send"], [data-action="abstain"]');
  if (
    pressed instanceof HTMLElement &&
    current?.item?.secrecy === 'named' &&
    askAboutName(current.context, current.item, pressed)
  )
    event.stopPropagation();
}

/** Listens from outside the form, which phones load too. @param {Context} context @param {Item | undefined} item on screen */
export function watchNames(context, item) {
  current = { context, item };
  rememberName(context.session);
  document.addEventListener('click', beforeSubmit, true);
}
