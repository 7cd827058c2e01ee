// What would go wrong if the workshop began now. Pure.

import { hasBegun } from '../../shared/current_round.js';
import { sameForm } from '../../shared/same_form.js';
import { itemsInOrder } from '../../shared/store.js';
import { overridesOf } from '../meeting/rules.js';
import { incompleteLanguages, printedRows } from '../translations/printed.js';

/**
 * @typedef {object} Finding
 * @property {'empty'|'unsaved'|'options'|'repeated_option'|'own_rules'|'source'|'source_later'|'image'|'logo'|'outdated'|'untranslated'|'no_cards'|'locked'|'tested'|'no_network'|'local_address'} kind
 * @property {string} [item]
 * @property {string[]} [languages] that are outdated or incomplete
 */

/** The server's limit: a workshop that more people took part in cannot be cleared. */
const TEST_PARTICIPANTS_MAX = 10;

let last = { inputs: /** @type {unknown[]} */ ([]), incomplete: /** @type {string[]} */ ([]), outdated: new Set() };

/** Reads every text, so the answer is kept: the button asks again with each heartbeat. @param {State} state */
function translationGaps(state) {
  const inputs = [state.workshop, state.items, state.order, state.projects, state.room.voters > 0];
  if (inputs.some((input, at) => input !== last.inputs[at])) {
    const rows = printedRows(state);
    last = {
      inputs,
      incomplete: incompleteLanguages(rows, state.workshop?.languages ?? []),
      outdated: new Set(rows.flatMap((row) => Object.keys(row.outdated).map((lang) => `${row.item}/${lang}`))),
    };
  }
  return last;
}

/** Whether somebody has joined, or a vote was opened, and a clean start can still clear that. @param {State} state */
export function isTested(state) {
  const votes = itemsInOrder(state).filter(({ kind }) => kind === 'vote'),
    rounds = votes.flatMap((vote) => vote.rounds ?? []);
  if (Math.max(state.room.voters, ...rounds.map(({ ballots }) => ballots)) > TEST_PARTICIPANTS_MAX) return false;
  return state.room.voters > 0 || votes.some(hasBegun);
}

/** @param {State} state @param {Item} vote that has not been opened @returns {Finding['kind'] | null} */
function voteProblem({ items, order }, { id, form, options = [], carries }) {
  if (form?.ballot === 'texts') return null;
  if (carries === undefined) return options.length < (form?.ballot === 'choice' ? 2 : 1) ? 'options' : null;
  if (items[carries]?.kind !== 'vote') return options.length === 0 ? 'source' : null;
  return order.indexOf(carries) > order.indexOf(id) && items[carries].status !== 'closed' ? 'source_later' : null;
}

/** Options with pictures or details may share a name. @param {Item} vote */
function hasRepeatedOption({ options = [] }) {
  const wordings = options
    .filter(({ image, detail }) => !image && !detail)
    .flatMap(({ text }) => Object.entries(typeof text === 'string' ? { '': text } : text))
    .map(([lang, text]) => `${lang} ${sameForm(String(text)) || text}`);
  return new Set(wordings).size < wordings.length;
}

/**
 * @param {State} state
 * @param {object} known what the state does not tell
 * @param {(holder: {image?: import('../../shared/wire.js').Image, options?: Item['options']}) => boolean} known.lacksImage
 * @param {string[]} known.unsaved the ids of items whose changes cannot be saved
 * @returns {Finding[]}
 */
export function findingsOf(state, { lacksImage, unsaved }) {
  const { workshop, room } = state;
  if (!workshop) return [];
  const { incomplete, outdated: outdated_texts } = translationGaps(state);
  /** @param {string} id of an item, or '' @returns {Finding | false} */
  function outdated(id) {
    const languages = workshop?.languages.filter((lang) => outdated_texts.has(`${id}/${lang}`)) ?? [];
    return languages.length > 0 && { kind: 'outdated', item: id || undefined, languages };
  }
  /** @param {Finding['kind'] | null | false} kind @param {string} [item] @returns {Finding | false} */
  const finding = (kind, item) => !!kind && { kind, item };
  /** @param {Item} vote */
  const beforeOpening = (vote) => [
    finding(voteProblem(state, vote), vote.id),
    finding(vote.method !== 'sheets' && hasRepeatedOption(vote) && 'repeated_option', vote.id),
    finding(overridesOf(vote, workshop).length > 0 && 'own_rules', vote.id),
  ];
  return [
    finding(state.join?.alone ? 'no_network' : !!state.join?.local && 'local_address'),
    finding(isTested(state) && 'tested'),
    finding(room.locked === true && room.voters === 0 && workshop.admission !== 'cards' && 'locked'),
    finding(workshop.admission === 'cards' && room.cards?.issued === room.cards?.revoked && 'no_cards'),
    finding(state.order.length + unsaved.length === 0 && 'empty'),
    finding((workshop.branding?.logos ?? []).some((image) => lacksImage({ image })) && 'logo'),
    outdated(''),
    incomplete.length > 0 && { kind: /** @type {const} */ ('untranslated'), languages: incomplete },
    ...unsaved.map((id) => finding('unsaved', id)),
    ...itemsInOrder(state).flatMap((item) => [
      ...(item.status === 'waiting' ? beforeOpening(item) : []),
      finding(lacksImage(item) && 'image', item.id),
      outdated(item.id),
    ]),
  ].flatMap((one) => one || []);
}
