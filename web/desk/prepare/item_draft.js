// An item while it is being edited, and the definition that it would be saved as. Drafts are immutable JSON. Pure.

import { NO_UNIT, unitNames } from '../../shared/unit.js';
import { isWeighted } from '../../shared/result_status.js';
import { ELECTORATE, hasCosts, hasOptions, kindOf } from '../editor/catalogue.js';
import { chartsFor } from '../editor/chart_types.js';
import { OPTIONS_MAX } from '../editor/draft.js';
import { editorFigure, firstValues, paramsOf, valuesOf } from '../editor/draft_rule.js';
import { withSafeIds } from '../editor/ids.js';
import { isEqual } from '../editor/merge_edit.js';
import { purposeIn } from '../editor/purpose.js';
import { createReviser } from '../editor/revision.js';
import { fittingRole } from '../editor/role.js';
import { stockText } from '../editor/stock_texts.js';
import { withWordLanguages } from '../editor/word_languages.js';
import { currencyNamedIn } from '../../shared/figure_unit.js';
import { wireCost } from '../paste/costs.js';
import { markOutdated, withoutDeleted } from '../translations/outdated.js';
import { tidy, withText } from './texts.js';

/** @typedef {Record<string, any>} Definition an item as an agenda file has it */
/** @typedef {import('../editor/draft.js').Wrong} Wrong */
/** @typedef {import('../editor/draft.js').Values} Values */
/** @typedef {import('./texts.js').Languages} Languages */
/**
 * @typedef {object} Draft
 * @property {string} id
 * @property {Definition} value as typed, with empty rows and stray spaces. Its method and parameters are those of `origin`
 * @property {Definition} origin the value before this language was edited, which decides what is outdated
 * @property {Languages} languages
 * @property {string} method empty for a slide
 * @property {Record<string, Values>} rules by method, so that trying another one loses nothing
 * @property {Values} electorate
 * @property {Record<string, string>} costs as typed, by option
 * @property {string} suffix of new ids
 * @property {boolean} cards whether a quorum counts voting cards or the meeting's members
 * @property {string} [reader] the console's language, in which figures are read
 * @property {string | null} [after] the item that a new one follows; null at the start
 * @property {Definition} [opened] the saved definition that the draft builds on; absent for a new item
 * @property {Definition} [untouched] what the draft gave at that moment
 * @property {Definition} [sent] what it gave for a save that was never answered
 * @property {boolean} [is_behind] the saved item has changes from elsewhere that the draft lacks
 * @property {Record<string, string>} [keys] the first id of each option that was given a new one, to keep its row
 * @property {boolean} [suggests_seats] the number to adopt follows the number of options
 * @property {string} [refusal] why the server did not save it
 * @property {import('../editor/merge_edit.js').Conflict[]} [conflicts]
 * @property {import('./paste_options.js').Paste} [paste] the last edit, if that was a paste
 */

/** How many questions a Q&A slide can step through. */
export const QUESTIONS = { least: 1, most: 20, first: 5 };

/** The title of a Q&A slide for which none is typed. */
export const QUESTIONS_TITLE = stockText('questions_title');

const isRating = (/** @type {string} */ method) => method === 'score' || method === 'agreement';

/** @param {Languages} languages @returns {import('../editor/revision.js').Pick} */
export const pickIn =
  ({ lang, all = [] }) =>
  (text = '') =>
    typeof text === 'string'
      ? text
      : ([lang, ...all, 'en', ...Object.keys(text)].map((each) => text[each]).find(Boolean) ?? '');

/** @param {Pick<Draft, 'method' | 'value'> & Partial<Draft>} draft */
export const kindOfDraft = ({ method, value }) => kindOf(method, /** @type {any} */ (value));

/** @param {Definition} value @param {Pick<Draft, 'languages' | 'suffix' | 'cards'> & Partial<Draft>} more @returns {Draft} */
export function createDraft(value, more) {
  const { id, method = '', params } = value,
    pick = pickIn(more.languages);
  const costs = Array.isArray(params?.costs) ? {} : (params?.costs ?? {});
  return {
    id,
    value,
    origin: value,
    method,
    rules: params ? { [method]: valuesOf(kindOfDraft({ method, value }), params, pick) } : {},
    electorate: valuesOf({ fields: ELECTORATE }, params ?? {}, pick),
    costs: Object.fromEntries(Object.entries(costs).map(([option, cost]) => [option, String(cost)])),
    ...more,
  };
}

/** @param {Draft} draft @returns {Values} of the chosen method's fields */
export const rulesOf = (draft) => draft.rules[draft.method] ?? firstValues(kindOfDraft(draft), pickIn(draft.languages));

/**
 * In a vote without a currency, all amounts must be in the first that one of them names.
 * @param {Draft} draft @returns {import('../../shared/typed_figure.js').FigureField}
 */
export function figureFieldOf(draft) {
  const { reader: lang = 'en', value, costs } = draft;
  if (kindOfDraft(draft).ballot === 'number') return { lang, units: unitNames(value) };
  const { money, budget, costs: bands } = rulesOf(draft),
    amounts = [
      budget,
      ...String(bands ?? '').split('\n'),
      ...(value.options ?? []).map((/** @type {Definition} */ { id }) => costs[id]),
    ],
    unit = String(money ?? '').trim() || amounts.map((typed) => currencyNamedIn(String(typed ?? ''))).find(Boolean);
  return { lang, units: [unit ?? ''], is_money: true };
}

/** A rating of the question itself has the question as its only option, which must follow it. @param {Draft} draft @param {Definition} changes */
function optionsForTitle({ method, value: { title, options } }, changes) {
  const rates_question = isRating(method) && options?.length === 1 && isEqual(tidy(options[0].text), tidy(title));
  return 'title' in changes && rates_question ? { options: [{ ...options[0], text: changes.title }] } : {};
}

/** @param {Draft} draft @param {Definition} changes @returns {Draft} */
export const withValue = (draft, changes) => ({
  ...draft,
  value: {
    ...draft.value,
    ...optionsForTitle(draft, changes),
    ...changes,
    // The role says that every line without `prompt` is a finding.
    ...(changes.lines && { role: 'swot' }),
  },
});

/**
 * What was typed so far becomes the draft's origin, with its outdated translations marked.
 * @param {Draft} draft @param {Languages} languages @param {(value: Definition) => Definition} [change] @returns {Draft}
 */
export function settled(draft, languages, change = (value) => value) {
  const { method, origin } = draft,
    { all } = languages,
    { params } = build(draft).what,
    typed = withoutDeleted(origin, draft.value, all),
    value = change(markOutdated(origin, { ...typed, ...(params && { method, params }) }, all));
  const worded = kindOfDraft(draft).fields.filter(({ type }) => ['text', 'lines', 'axes', 'categories'].includes(type));
  const rules = { [method]: { ...rulesOf(draft), ...valuesOf({ fields: worded }, params, pickIn(languages)) } };
  return { ...draft, languages, value, origin: value, rules };
}

/** The draft for editing another language. @param {Draft} draft @param {Languages} languages @returns {Draft} */
export function inLanguage(draft, languages) {
  if (isEqual(draft.languages, languages)) return draft;
  const is_same = draft.languages.lang === languages.lang && isEqual(draft.languages.all, languages.all);
  return is_same ? { ...draft, languages } : settled(draft, languages);
}

/**
 * Gives options new ids where phones may hold a ballot with their old meaning.
 * @param {Definition} what @param {Item | undefined} saved
 * @param {import('../../shared/wire.js').Option[]} [earlier] options that a save has left out since, while their rows were empty
 */
export function withNewIds(what, saved, earlier = []) {
  const safe = saved?.settled ? withSafeIds(what, { ...saved, options: [...(saved.options ?? []), ...earlier] }) : what;
  /** @type {Map<string, string>} */
  const renamed = new Map();
  for (const [at, { id }] of (what.options ?? []).entries())
    if (id !== safe.options[at].id) renamed.set(id, safe.options[at].id);
  return { what: { ...safe, ...referencesWith(safe, renamed) }, renamed };
}

/** The members that name options. @param {Definition} what @param {Map<string, string>} renamed */
function referencesWith({ outdated, originals, in_favour }, renamed) {
  const pathOf = (/** @type {string} */ path) =>
    path.replace(/^options\/([^/]+)/, (_, id) => `options/${renamed.get(id) ?? id}`);
  const moved = (/** @type {object} */ marks) =>
    Object.fromEntries(Object.entries(marks).map(([path, mark]) => [pathOf(path), mark]));
  return {
    ...(outdated && { outdated: moved(outdated) }),
    ...(originals && { originals: moved(originals) }),
    ...(in_favour && { in_favour: renamed.get(in_favour) ?? in_favour }),
  };
}

/** Follows a save that gave some options new ids. @param {Draft} draft @param {Map<string, string>} renamed @returns {Draft} */
export function withOptionIds(draft, renamed) {
  if (renamed.size === 0) return draft;
  const idOf = (/** @type {string} */ id) => renamed.get(id) ?? id;
  /** @param {Definition} value */
  const rename = (value) => ({
    ...value,
    ...referencesWith(value, renamed),
    options: value.options?.map((/** @type {Definition} */ option) => ({ ...option, id: idOf(option.id) })),
  });
  return {
    ...draft,
    value: rename(draft.value),
    origin: rename(draft.origin),
    costs: Object.fromEntries(Object.entries(draft.costs).map(([id, cost]) => [idOf(id), cost])),
    keys: { ...draft.keys, ...Object.fromEntries([...renamed].map(([old, id]) => [id, draft.keys?.[old] ?? old])) },
  };
}

/** @param {Definition} object */
const compact = (object) => Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined));

/** @param {import('../../shared/wire.js').Image | undefined} image */
const tidyImage = (image) => image && compact({ ...image, alt: tidy(image.alt) });

/** Rows without a text are left out. @param {Definition[]} [rows] */
const tidyRows = (rows = []) =>
  rows
    .map((row) =>
      compact({
        ...row,
        text: tidy(row.text),
        detail: tidy(row.detail),
        image: tidyImage(row.image),
        answers: row.answers?.length ? row.answers : undefined,
      }),
    )
    .filter(({ text }) => text);

/** Leaving it out would lose more than an empty row. @param {Definition} row */
const lacksText = ({ text, detail, image, from }) => !tidy(text) && !!(tidy(detail) || image || from);

/** @type {WeakMap<Draft, {what: Definition, wrong: Wrong[]}>} */
const built = new WeakMap();

/** @param {Draft} draft @returns {{what: Definition, wrong: Wrong[]}} `wrong`: why it cannot be saved */
export function build(draft) {
  const known = built.get(draft);
  if (known) return known;
  const { all } = draft.languages,
    value = withoutDeleted(draft.origin, draft.value, all),
    is_vote = value.kind === 'vote',
    title = tidy(value.title) ?? (value.questions === undefined ? undefined : { ...QUESTIONS_TITLE });
  /** @type {Wrong[]} */
  const wrong = title ? [] : [is_vote ? { at: 'question' } : { at: 'title', key: 'wrong_slide_title' }];
  const what = compact({
    ...value,
    title,
    note: tidy(value.note),
    speaker_note: tidy(value.speaker_note),
    image: tidyImage(value.image),
    ...(is_vote ? voteFields({ ...draft, value }, wrong) : slideFields(value, wrong)),
  });
  // Editing a saved vote does not change how its responses are counted.
  const saved = draft.opened?.method === 'words' ? (draft.opened.params ?? {}) : undefined,
    counted = saved
      ? withWordLanguages(what, saved.languages ?? [], saved.merge_ta_marbuta === true)
      : withWordLanguages(what, all);
  const result = { what: markOutdated(draft.origin, counted, all), wrong };
  built.set(draft, result);
  return result;
}

/** Whether it has changes that are not saved. @param {Draft} draft */
export const isDirty = (draft) => !draft.opened || !!draft.sent || !isEqual(build(draft).what, draft.untouched);

/** @param {string} at @param {number | undefined} number @param {{least: number, most: number}} range @returns {Wrong[]} */
const checkRange = (at, number, { least, most }) =>
  number === undefined || (number >= least && number <= most)
    ? []
    : [{ at, key: 'wrong_number', args: { least, most } }];

/** @param {Definition} value @param {Wrong[]} wrong */
function slideFields({ lines, questions }, wrong) {
  wrong.push(...checkRange('questions', questions, QUESTIONS));
  return { lines: lines && Object.fromEntries(Object.entries(lines).map(([name, rows]) => [name, tidyRows(rows)])) };
}

/** Grades, labels, axes and categories change in the edited language only. @param {Languages} languages @returns {import('../editor/revision.js').Reviser} */
function reviserIn(languages) {
  const pick = pickIn(languages);
  /** @param {T | undefined} old @param {string} typed */
  const text = (old, typed) =>
    typed.trim() === pick(old) ? (old ?? '') : typed.trim() && withText(old, typed.trim(), languages);
  /** Each changed line translates the grade in its place, counted from the top of the field. @param {readonly T[]} old @param {string[]} lines */
  function translated(old, lines) {
    const free = old.filter((grade) => !lines.includes(pick(grade)));
    return [...lines]
      .reverse()
      .map((line) => old.find((grade) => pick(grade) === line) ?? text(free.pop(), line))
      .reverse();
  }
  const [original = languages.lang] = languages.near ?? [];
  return { ...createReviser(pick), text, ...(original !== languages.lang && { texts: translated }) };
}

/** @param {Draft} draft @param {Wrong[]} wrong */
function voteFields(draft, wrong) {
  const { value, method, languages, cards } = draft,
    kind = kindOfDraft(draft),
    pick = pickIn(languages);
  const is_number = kind.ballot === 'number',
    // The only option of a number question is its unit.
    typed = hasOptions(kind) ? tidyRows(is_number ? value.options?.slice(0, 1) : value.options) : undefined,
    carries = (typed && !is_number && value.carries) || undefined,
    is_rating = isRating(method),
    // A rating without options rates its question, and a number needs no unit.
    implied = typed?.length === 0 && !carries && (is_number ? NO_UNIT : is_rating && tidy(value.title)),
    options = implied ? [{ id: value.options?.[0]?.id ?? 'o1', text: implied }] : typed;
  // An agenda file may have any vote with one option.
  const least = is_rating || is_number || draft.opened?.options?.length === 1 ? 1 : 2;
  if (options && options.length < least && !carries) wrong.push({ at: 'options', key: 'wrong_two_options' });
  if (value.params?.reasons?.vote === '') wrong.push({ at: 'reasons' });
  if (options && options.length > OPTIONS_MAX) wrong.push({ at: 'options', key: 'wrong_too_many_options' });
  if (options && value.options?.some(lacksText)) wrong.push({ at: 'options', key: 'wrong_option_text' });
  const purpose = purposeIn(method, value),
    for_motion = purpose === 'motion' ? (options?.find(({ id }) => id === value.in_favour) ?? options?.[0]) : undefined;
  if (purpose === 'motion' && options?.length !== 2) wrong.push({ at: 'options', key: 'wrong_motion' });
  const figures = figureFieldOf(draft),
    costs = hasCosts(kind) ? options?.map((option) => [option.id, costOf(draft, option, figures, wrong)]) : undefined;
  const item = /** @type {any} */ (value),
    many = carries ? Infinity : (options?.length ?? 0),
    values = { ...rulesOf(draft), ...draft.electorate };
  const rule = paramsOf(kind, values, { item, many, pick, figures, reviser: reviserIn(languages), cards });
  // The server accepts more than the fields do, and a value from an agenda file must not block other edits.
  const saved = draft.opened?.method === method ? draft.opened.params : {};
  wrong.push(
    ...rule.wrong.filter(({ at, key }) => key !== 'wrong_number' || !(at in saved) || saved[at] !== values[at]),
  );
  const params = { ...rule.params, ...(costs && { costs: Object.fromEntries(costs) }) },
    is_secret = value.secrecy === 'secret';
  if (is_secret && isWeighted({ params }, [])) wrong.push({ at: 'secrecy', key: 'secret_no_weights' });
  if (!is_secret && value.role === 'profile') wrong.push({ at: 'secrecy', key: 'strategy_profile_secret' });
  return {
    method,
    params,
    options,
    carries,
    in_favour: for_motion?.id,
    priorities: purpose === 'selection' && !value.role ? value.priorities : undefined,
    role: value.params?.reasons
      ? 'reasons'
      : value.role && fittingRole(method, purpose, value.role, rule.params.categories),
    batch: is_secret ? undefined : value.batch,
    results: is_secret ? 'hidden' : value.results,
    shuffle: is_number ? undefined : options && value.shuffle,
    // Categories need cards. A saved vote that has categories without them stays as it is.
    as: options ? undefined : rule.params.categories && !value.params?.categories ? 'cards' : value.as,
    chart: chartsFor(method).includes(value.chart) ? value.chart : undefined,
    then: value.seconds && (value.then ?? 'warn'),
  };
}

/** @param {Draft} draft @param {Definition} option @param {import('../../shared/typed_figure.js').FigureField} figures @param {Wrong[]} wrong */
function costOf(draft, { id, text }, figures, wrong) {
  const { costs, origin, languages } = draft;
  const amount = (costs[id] ?? '').trim(),
    saved = origin.params?.costs?.[id];
  if (saved !== undefined && String(saved) === amount) return saved;
  const { figure, why } = editorFigure(amount, figures),
    key = amount === '' ? 'wrong_cost' : 'wrong_amount';
  if (figure && Number(figure) >= 0) return wireCost(figure);
  wrong.push({
    at: `cost-${id}`,
    key: why?.key ?? key,
    args: { option: pickIn(languages)(text), amount, ...why?.args },
  });
  return 0;
}
