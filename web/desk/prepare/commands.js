// What can be done to the agenda in Prepare.

import { randomId } from '../../shared/random_id.js';
import { itemsInOrder } from '../../shared/store.js';
import { ITEMS_MAX, agendaRows } from '../deck/decks.js';
import { suffixFor, withIds } from '../editor/ids.js';
import { definitionOf } from '../editor/item_definition.js';
import { withWeightProtection } from '../editor/result_display.js';
import { withWordLanguages } from '../editor/word_languages.js';
import { reasonsDefinition, takesReasons } from '../reasons/request.js';
import { QUESTIONS_MAX, isSurvey, surveyQuestions } from '../survey/survey.js';
import { QUARTERS } from '../../shared/quarters.js';
import { afterRunoffs, itemsUpTo } from '../editor/item_place.js';
import { isLocked } from '../state/ui.js';
import { QUESTIONS, build } from './item_draft.js';
import { newDecision, newQuestion } from './paste_options.js';
import { newPriorities } from './priorities.js';
import { readyMadeItems, readyMadePlace } from './ready_made.js';

const OFFER_MS = 8000;

/** @param {string} kind */
const newId = (kind) => `${kind === 'vote' ? 'vote' : 'slide'}-${randomId().slice(0, 8)}`;

/** @param {Desk} desk @param {Parameters<Desk['editor']['apply']>[0]} commands */
export async function perform(desk, commands) {
  const answer = await desk.editor.apply(commands);
  if (!answer.done) desk.notices.refuse(answer.text ?? desk.i18n.t('no_answer'));
  return answer.done;
}

/** The agenda's ids in rows: adjacent pages of a deck share one. @param {Desk} desk */
export const rowsOf = ({ state: { items }, editor }) => agendaRows(editor.order(), (id) => items[id]?.deck);

/** Says so if the agenda is full. @param {Desk} desk @param {string} kind */
function hasRoom({ state, i18n, notices }, kind) {
  if (state.order.length >= ITEMS_MAX) notices.refuse(i18n.t('agenda_full', { most: ITEMS_MAX }));
  else if (kind === 'vote' && isSurvey(state) && surveyQuestions(state).length >= QUESTIONS_MAX)
    notices.refuse(i18n.t('survey_full', { most: QUESTIONS_MAX }));
  else return true;
  return false;
}

/** With the items that are not saved yet. @param {Desk} desk */
const agendaOf = ({ state, editor }) => ({ order: editor.order(), items: state.items });

/** Starts a new item after the selected one. @param {Desk} desk @param {Definition} value @param {Partial<import('./item_draft.js').Draft>} [more] */
function add(desk, value, more) {
  if (!hasRoom(desk, value.kind)) return;
  desk.change({ mode: 'prepare' });
  desk.editor.begin({ ...value, id: newId(value.kind) }, afterRunoffs(agendaOf(desk), desk.editor.selected()), more);
}

/** @param {Desk} desk @param {string} [type] of the question */
export function addVote(desk, type = 'plurality') {
  add(desk, {
    ...withWeightProtection(newQuestion(type), desk.state.workshop),
    ...(isSurvey(desk.state) && { results: 'hidden', decides: false }),
  });
}

/** @param {Desk} desk */
export const addPriorities = (desk) =>
  add(desk, withWeightProtection(newPriorities(), desk.state.workshop), { suggests_seats: true });

/** @param {Desk} desk @param {string} role `motion` or `election` */
export const addDecision = (desk, role) => add(desk, newDecision(role));

/** About the nearest vote up to the selected item, or else the next one. @param {Desk} desk */
export function addReasons(desk) {
  const { items, order, workshop } = desk.state,
    end = order.indexOf(desk.editor.selected() ?? '') + 1,
    vote = [...order.slice(0, end).reverse(), ...order.slice(end)].find((id) => takesReasons(items[id])) ?? '';
  add(desk, reasonsDefinition({ vote }, workshop?.languages ?? []));
}

/** After the selected item, and those that belong with it. @param {Desk} desk @param {Parameters<typeof readyMadeItems>[0]} name */
export async function addReadyMade(desk, name) {
  if (!hasRoom(desk, 'vote')) return;
  const languages = desk.state.workshop?.languages ?? [],
    items = readyMadeItems(name, languages, () => newId('vote')).map((item) => withWordLanguages(item, languages)),
    order = desk.editor.order(),
    before = order.slice(0, readyMadePlace(order, desk.state.items, desk.editor.selected() ?? ''));
  const commands = items.map((what, at) => ({
    do: /** @type {const} */ ('add'),
    what,
    follows: [...before, ...items.slice(0, at).map(({ id }) => id)],
  }));
  if (await perform(desk, commands)) editItem(desk, desk.state.items[items[0].id]);
}

/** @param {Desk} desk @param {'slide' | 'swot' | 'questions'} [type] */
export function addSlide(desk, type = 'slide') {
  const lines = Object.fromEntries(Object.keys(QUARTERS).map((quarter) => [quarter, []]));
  const own = { slide: {}, swot: { kind: 'swot', role: 'swot', lines }, questions: { questions: QUESTIONS.first } }[
    type
  ];
  add(desk, { kind: 'slide', title: '', ...own });
}

/** @param {Desk} desk @param {Item} item */
export function editItem(desk, item) {
  desk.change({ mode: 'prepare' });
  desk.editor.select(item.id);
}

/** Starts a budget vote whose options were carried over and need costs. @param {Desk} desk @param {Definition} what @param {string | null} after null if it is on the agenda */
export function editCosts(desk, what, after) {
  desk.change({ mode: 'prepare', carry: null });
  const saved = desk.state.items[what.id],
    options = withIds(what.options, saved?.options ?? [], 'o', suffixFor(saved));
  desk.editor.begin({ ...what, options }, after ?? undefined);
}

/** The copy has no ballots, and its options keep their provenance links. @param {Desk} desk @param {string} id */
export function duplicateItem(desk, id) {
  const { editor, state } = desk,
    draft = editor.draftOf(id);
  if (!draft) return;
  const what = state.items[id] && editor.status === 'saved' ? definitionOf(state.items[id]) : build(draft).what;
  // A copy of a deck's page is an ordinary slide, because pages are known by their ids.
  /** @type {Definition} */
  const copy = { ...what, deck: undefined };
  if (!hasRoom(desk, copy.kind)) return;
  const new_id = newId(copy.kind);
  if (build(draft).wrong.length > 0) editor.begin({ ...copy, id: new_id }, afterRunoffs(agendaOf(desk), id));
  else
    void perform(desk, () => [
      { do: 'add', what: { ...copy, id: new_id }, follows: itemsUpTo(agendaOf(desk), id) },
    ]).then((done) => done && editor.select(new_id));
}

/** Moves the row that holds an item. @param {Desk} desk @param {string} id @param {(from: number) => number} target its new position */
export function moveRow(desk, id, target) {
  function plan() {
    const rows = rowsOf(desk),
      from = rows.findIndex((row) => row.includes(id)),
      to = target(from);
    if (from < 0 || to === from || !rows[to]) return undefined;
    const [row] = rows.splice(from, 1);
    return { row, before: rows.slice(0, to).flat() };
  }
  if (!desk.state.items[id]) {
    const before = plan()?.before;
    if (before) desk.editor.edit(id, (draft) => ({ ...draft, after: before.pop() ?? null }));
    return;
  }
  void perform(desk, () => {
    const { row = [], before = [] } = plan() ?? {};
    return row.map((item, at) => ({ do: 'move', item, follows: [...before, ...row.slice(0, at)] }));
  });
}

/** The items that take their options from this one, came from it, or answer its SWOT lines. @param {State} state @param {Item} item */
export function dependentsOf(state, item) {
  const lines = Object.values(item.lines ?? {}).flatMap((quarter) => quarter.map(({ id }) => id));
  return itemsInOrder(state).filter(
    ({ carries, options = [] }) =>
      carries === item.id ||
      options.some(
        ({ from = [], answers = [] }) =>
          from.some((source) => source.item === item.id) || answers.some((line) => lines.includes(line)),
      ),
  );
}

/** Deletes an item, and selects its neighbour. @param {Desk} desk @param {string} id */
export async function removeItem(desk, id) {
  const { editor } = desk,
    ids = editor.order(),
    neighbour = ids[ids.indexOf(id) + 1] ?? ids[ids.indexOf(id) - 1];
  await editor.flush();
  if (editor.stuck(id) || !desk.state.items[id]) editor.discard(id);
  const { state } = desk;
  // Votes that already have options stop waiting for it. The server would refuse their next edit otherwise.
  /** @type {Act[]} */
  const unlinked = itemsInOrder(state)
    .filter((item) => item.carries === id && item.options?.length && !isLocked(state, item))
    .map((item) => ({ do: 'replace', item: item.id, what: definitionOf(item, { carries: undefined }) }));
  if (state.items[id] && !(await perform(desk, [...unlinked.reverse(), { do: 'remove', item: id }]))) return;
  if (neighbour) editor.select(neighbour);
  const step = editor.lastStep(),
    holds = () => editor.lastStep() === step;
  desk.notices.offer('item_deleted', {}, { act: 'undo-delete', label: 'edit_undo', run: editor.undo, holds }, OFFER_MS);
}
