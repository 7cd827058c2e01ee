// Compares the recount of a log with the results that the server shows, round by round. Each difference has both values. Pure.

import { officialRound } from './commands.js';
import { mismatches } from './differences.js';
import { METHODS } from '../shared/question_types.js';
import { termHash } from '../shared/term_of.js';
import { peopleOfGroups } from './list_groups.js';
import { decimalsFor, own } from './numbers.js';
import { describeRound, votesOf } from './results.js';
import { ballotsOf } from './round.js';
import { isHidden } from './sealed.js';

/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Recount} Recount */
/** @typedef {import('./replay.js').Round} Round */
/** @typedef {import('../shared/wire.js').T} T */
/** @typedef {Record<string, any> & {round: number, status: string, ballots: number}} ShownRound */
/** @typedef {{id: string, title: T, method?: string, stands?: number, rounds: ShownRound[]}} ShownItem */
/** @typedef {{code: string, entry: number, items: ShownItem[]}} Results the answer of the results route */
/**
 * @typedef {object} Difference
 * @property {string} what its kind; the message `differs_WHAT` names it
 * @property {string} [option]
 * @property {string} [group]
 * @property {unknown} [column] the head of the table column, as a cell
 * @property {string} [field] the path of a field that has no name of its own
 * @property {unknown} log the recount's value
 * @property {unknown} shown
 */
/** @typedef {{item: string, title: T, method: string, round: number, status: string, ballots: number, superseded: number, has_edited_projects?: boolean, differences: Difference[]}} Verdict */
/** @typedef {(what: string, log: unknown, shown: unknown, place?: Partial<Difference>) => void} Check notes a difference, if there is one */

/** Fields of a result that are compared as a whole, with the kind of their difference. */
const NAMED_FIELDS = { winners: 'winners', ranking: 'ranking', tie: 'tie', passed: 'passed' };

/** The topics and unsorted terms of a whole result, in all and in these categories. @param {any} result @param {object} [listed] by category */
function countCards({ scores, merged = [], categories }, listed) {
  const absorbed = new Set(merged.flatMap((/** @type {string[]} */ terms) => terms.slice(1))),
    terms = Object.keys(scores).filter((term) => !absorbed.has(term)),
    countIn = (/** @type {string} */ id) => terms.filter((term) => own(categories, term)?.includes(id)).length;
  return {
    all: terms.length,
    categories: listed && Object.fromEntries(Object.keys(listed).map((id) => [id, countIn(id)])),
  };
}

/** The server sends only the leading terms of each category of a long list, and says how many it left out. @param {any} result @param {any} shown */
function leadingTerms(result, shown) {
  if (!result.spellings || !shown.untold) return result;
  const all = result.ranking.flat(),
    categoryOf = (/** @type {string} */ term) => own(result.categories, term)?.[0],
    shown_categories = Object.keys(shown.scores ?? {}).map(categoryOf);
  const kept = new Set(
    [...new Set(shown_categories)].flatMap((category) =>
      all
        .filter((/** @type {string} */ term) => categoryOf(term) === category)
        .slice(0, shown_categories.filter((one) => one === category).length),
    ),
  );
  if (kept.size === all.length) return result;
  const filter = (/** @type {string[] | undefined} */ terms) => terms?.filter((term) => kept.has(term)) ?? [],
    pick = (/** @type {object} */ byTerm) =>
      byTerm && Object.fromEntries([...kept].map((term) => [term, own(byTerm, term)])),
    { decision, tie } = result;
  return {
    ...result,
    ...{ scores: pick(result.scores), spellings: pick(result.spellings), categories: pick(result.categories) },
    flip_chart: Object.fromEntries(Object.entries(result.flip_chart ?? {}).filter(([term]) => kept.has(term))),
    topics: result.topics
      ?.slice(0, shown.topics?.length)
      .map((/** @type {{terms: string[]}} */ topic, /** @type {number} */ at) => ({
        ...topic,
        terms: filter(topic.terms),
        first: kept.has(topic.terms[0]) ? undefined : topic.terms[0],
        omitted:
          shown.topics?.[at].omitted &&
          topic.terms
            .filter((term) => !kept.has(term))
            .map(termHash)
            .join(''),
      })),
    untold: all.length - kept.size,
    cards: shown.cards && countCards(result, shown.cards.categories), // the results of groups have none
    winners: filter(result.winners),
    tie: tie && { ...tie, options: filter(tie.options) },
    decision: decision && { ...decision, options: filter(decision.options), open: filter(decision.open) },
    merged: result.merged?.map(filter).filter((/** @type {string[]} */ list) => list.length > 1),
    ranking: result.ranking
      .map((/** @type {string | string[]} */ tier) => filter([tier].flat()))
      .flatMap((/** @type {string[]} */ tier) => (tier.length > 1 ? [tier] : tier)),
  };
}

/** Projects that the facilitator edited are not compared, and annulled ones must not be shown. @param {Round} round @param {any} projects @param {boolean} [is_shown] */
function uneditedProjects(round, projects, is_shown) {
  const isAnnulled = (/** @type {string} */ id) => round.void !== undefined || round.void_options.has(id.slice(0, -2));
  return Object.fromEntries(
    Object.entries(projects ?? {}).filter(([id]) => (isAnnulled(id) ? is_shown : !round.corrected.has(id))),
  );
}

/** @param {any} mine @param {any} shown @param {Check} check */
function compareDecisionDetails(mine, shown, check) {
  check('tie', mine.open, shown.open);
  for (const name of ['places', 'needed', 'best', 'of', 'excluded']) check(name, mine[name], shown[name]);
  check('tie_break', mine.tie_break?.options, shown.tie_break?.options);
  for (const name of ['among', 'places'])
    check('detail', mine.tie_break?.[name], shown.tie_break?.[name], { field: `tie_break.${name}` });
  /** @param {import('./decision.js').Decision} decision */
  const runoffsOf = ({ runoffs }) =>
    runoffs?.map(({ item, options, among, places }) => `${item}: ${options} / ${among} / ${places}`).join('; ');
  check('detail', runoffsOf(mine), runoffsOf(shown), { field: 'runoffs' });
}

/** @param {Round} round @param {any} whole @param {any} shown @param {Check} check */
function compareResult(round, whole, shown, check) {
  const { scores, base, turnout, decision, sheets, ...mine } = leadingTerms(whole, shown);
  check('decision', decision?.is, shown.decision?.is);
  check('adopted', decision?.options, shown.decision?.options);
  for (const option of new Set([...Object.keys(scores), ...Object.keys(shown.scores ?? {})]))
    check('score', own(scores, option), own(shown.scores, option), { option });
  for (const [name, what] of Object.entries(NAMED_FIELDS)) check(what, mine[name], shown[name]);
  compareDecisionDetails(decision ?? {}, shown.decision ?? {}, check);
  check('base', base.value, shown.base?.value);
  check('base', base.of, shown.base?.of);
  for (const name of ['ballots', 'empty', 'invalid', 'counted', 'weight'])
    check(`turnout-${name}`, turnout[name], shown.turnout?.[name]);
  check('quorum', turnout.quorum_met, shown.turnout?.quorum_met);
  for (const field of ['turnout', 'superseded', 'spoiled'])
    check('detail', turnout[field], shown.turnout?.[field], { field });
  if (round.corrected.size === 0) check('detail', undefined, shown.translations, { field: 'translations' });

  const compared = ['scores', 'base', 'turnout', 'decision', 'translations', 'universes', ...Object.keys(NAMED_FIELDS)],
    details = (/** @type {object} */ result) =>
      Object.fromEntries(Object.entries(result).filter(([name]) => !compared.includes(name))),
    // A committee's approvals may be sent in the lines of its sheet instead.
    approvals = shown.approvals && mine.approvals;
  for (const { path, expected, found } of mismatches(
    details({ ...mine, approvals, sheets: uneditedProjects(round, sheets) }),
    details({ ...shown, sheets: uneditedProjects(round, shown.sheets, true) }),
  )) {
    const is_unused_rating = path[2] === 'distribution' && expected === undefined && found === 0,
      option = own(scores, path[1]) === undefined ? undefined : path[1];
    if (!is_unused_rating)
      check('detail', expected, found, { option, field: path.filter((_, at) => !option || at !== 1).join('.') });
  }
}

/** A bar may be longer or shorter by the thousandth to which it is rounded. @param {Item} item @param {any[]} mine @param {any[]} shown @param {Check} check */
function compareGroupFigures(item, mine, shown, check) {
  for (let at = 0; at < Math.max(mine.length, shown.length); at++) {
    const [[value, length] = [], [shown_value, shown_length] = []] = [mine[at], shown[at]],
      place = { option: item.options[at]?.id };
    check('figure', value, shown_value, place);
    if (!(Math.abs(length - shown_length) <= 1)) check('bar', length, shown_length, place);
  }
}

/** @param {any} mine @param {any} shown @param {boolean} is_cut only the leading rows are shown @param {Check} check */
function compareTable(mine, shown, is_cut, check) {
  const rows = is_cut ? mine.rows.slice(0, shown.rows?.length) : mine.rows,
    idsOf = (/** @type {unknown[][]} */ all = []) => all.map(([id]) => id);
  check('table', [mine.caption, ...mine.heads], [shown.caption, ...(shown.heads ?? [])]);
  check('order', idsOf(rows), idsOf(shown.rows));
  const shown_rows = new Map((shown.rows ?? []).map((/** @type {unknown[]} */ [id, ...cells]) => [id, cells]));
  for (const [id, ...cells] of rows) {
    const shown_cells = shown_rows.get(id) ?? cells;
    for (let at = 0; at < Math.max(cells.length, shown_cells.length); at++)
      check('figure', cells[at], shown_cells[at], { option: id || undefined, column: mine.heads[at] });
  }
  check('figure', mine.remarks, shown.remarks);
}

/** @param {Item} item @param {any} mine @param {any} shown @param {boolean} is_cut @param {Check} check */
function compareSheet(item, mine, shown, is_cut, check) {
  check('headline', mine.says, shown.says);
  const values = mine.lines.map((/** @type {{value: unknown}} */ { value }) => value);
  check('detail', decimalsFor(values), shown.decimals ?? 2, { field: 'decimals' });
  /** @type {Map<string, any>} */
  const lines = new Map((shown.lines ?? []).map((/** @type {any} */ line) => [line.id, line])),
    // Where a line would only repeat the score, it is not sent.
    is_optional = ['sums', 'words', 'sheets'].includes(METHODS[item.method].form),
    expected = mine.lines.filter((/** @type {any} */ { id }) => !is_optional || lines.has(id));
  check(
    'order',
    expected.map((/** @type {any} */ { id }) => id),
    [...lines.keys()],
  );
  for (const { id: option, place, value, notes } of expected) {
    const line = lines.get(option);
    if (!line) continue;
    const shown_notes = line.notes?.filter((/** @type {any} */ note) => !/^tied_(order|backward)$/.test(note.say));
    check('figure', place, line.place, { option, column: { say: 'place' } });
    check('figure', value, line.value, { option });
    check('figure', notes, shown_notes, { option });
  }
  for (let at = 0; at < Math.max(mine.tables.length, shown.tables?.length ?? 0); at++)
    compareTable(mine.tables[at] ?? { heads: [], rows: [] }, shown.tables?.[at] ?? {}, is_cut, check);
  compareGroupFigures(item, mine.figures ?? [], shown.figures ?? [], check);
}

/** @param {{id: string, merged?: string[]}[]} [groups] @returns {string[][]} the ids that each one counts */
const listsOf = (groups = []) => groups.map(({ id, merged }) => merged ?? [id === 'none' ? '' : id]);

/**
 * Results without `attendance` may be of a release before notices. The order of the notices is not compared.
 * @param {ReturnType<typeof describeRound>} mine @param {ShownRound} shown @param {Check} check
 */
function compareNotices(mine, shown, check) {
  const unmatched = [...(shown.notices ?? [])];
  if (!shown.is_displayed && !shown.attendance && unmatched.length === 0) return;
  for (const notice of mine.notices) {
    const at = unmatched.findIndex((other) => mismatches(notice, other).length === 0);
    if (at < 0) check('notice', notice, undefined);
    else unmatched.splice(at, 1);
  }
  for (const notice of unmatched) check('notice', undefined, notice);
}

/** @param {Item} item @param {Round} round @param {ReturnType<typeof describeRound>} mine @param {ShownRound} shown @param {Check} check */
function compareRound(item, round, mine, shown, check) {
  for (const name of /** @type {const} */ (['status', 'ballots', 'check'])) check(name, mine[name], shown[name]);
  if (!shown.is_displayed) check('voters', mine.voters, shown.voters); // a tally has only the attendance
  for (const name of /** @type {const} */ (['hands', 'tablet', 'paper']))
    check(name, mine.channels?.[name] ?? 0, shown.channels?.[name] ?? 0);
  for (const name of /** @type {const} */ (['excluded', 'refused'])) check(name, mine[name], shown[name] ?? 0);
  check('void', mine.void !== undefined, shown.void !== undefined);
  check('void_options', Object.keys(mine.void_options).sort(), Object.keys(shown.void_options ?? {}).sort());
  compareNotices(mine, shown, check);
  // Results of releases before 0.8 have no attendance.
  const has_attendance = mine.status !== 'waiting' && (!!shown.attendance || (!!shown.is_displayed && !!mine.check));
  if (has_attendance)
    for (const name of /** @type {const} */ (['voted', 'of', 'source', 'exceeded']))
      check('attendance', mine.attendance[name], shown.attendance?.[name]);
  // Participants are not sent these, and the log has no members for a round that closed before anyone joined.
  for (const name of /** @type {const} */ (['missing', 'members', 'quorum', 'quorum_met']))
    if (has_attendance && shown.attendance?.[name] !== undefined && mine.attendance[name] !== undefined)
      check('attendance', mine.attendance[name], shown.attendance[name]);
  if (round.status === 'open') return; // a live result holds ballots back, and the log has them sealed
  if (!mine.result || !shown.result) {
    if (round.status !== 'waiting') check('result', !!mine.result, !!shown.result);
    return;
  }
  compareResult(round, mine.result, shown.result, check);
  compareSheet(item, mine.sheet, shown.sheet ?? {}, !!mine.result.spellings && !!shown.result.untold, check);

  /** @type {any[]} */
  const shown_groups = shown.groups ?? [];
  check('groups', listsOf(mine.groups), listsOf(shown_groups));
  for (const [at, group] of (mine.groups ?? []).entries()) {
    const other = shown_groups[at];
    if (other) check('groups', [group.id], [other.id]);
    if (other?.id !== group.id) continue;
    /** @type {Check} */
    const checkGroup = (what, log, value, place) => check(what, log, value, { ...place, group: group.id });
    checkGroup('ballots', group.ballots, other.ballots);
    checkGroup('voters', group.voters, other.voters);
    const people = mine.status === 'closed' && !round.ungrouped ? mine.attendance.groups : undefined;
    if (has_attendance)
      checkGroup('attendance', people && peopleOfGroups(round, people, listsOf([group])[0]), other.of);
    compareResult(round, group.result, other.result ?? {}, checkGroup);
    compareGroupFigures(item, group.figures, other.figures ?? [], checkGroup);
  }
}

/**
 * @param {Recount} book @param {Item | undefined} item of the log @param {ShownItem | undefined} shown the same vote in the results, which may
 *   have several versions of a round
 * @returns {Verdict[]} one for each round that either side has opened
 */
export function compareVote(book, item, shown) {
  const rounds = item?.rounds ?? [],
    shown_rounds = shown?.rounds ?? [],
    { id = '', title = '', method = '' } = item ?? shown ?? {};
  /** @type {Verdict[]} */
  const verdicts = [];
  for (const number of new Set([...rounds, ...shown_rounds].map(({ round }) => round))) {
    const round = rounds[number - 1],
      others = shown_rounds.filter((one) => one.round === number),
      is_shown = others.some(({ status, ballots }) => status !== 'waiting' || ballots > 0);
    // The server lists no result of a round that has not opened, or whose ballots are still secret.
    if (!is_shown && (!item || !round || round.status === 'waiting' || isHidden(item, round))) continue;
    /** @type {Difference[]} */
    const differences = [];
    /** @type {Check} */
    const check = (what, log, value, place) => {
      if (mismatches(log, value).length > 0) differences.push({ what, log, shown: value, ...place });
    };
    if (item && round && is_shown) {
      const mine = describeRound(book, item, round);
      for (const other of others) compareRound(item, round, mine, other, check);
      if (shown?.method !== undefined) check('method', item.method, shown.method);
      check('official', officialRound(item) === round, shown?.stands === number);
    } else check('round', !!round, is_shown);
    verdicts.push({
      ...{ item: id, title, method, round: number, status: round?.status ?? others[0].status },
      ...{ ballots: round ? ballotsOf(round) : 0, superseded: round?.superseded ?? 0, differences },
      ...(!!round?.corrected.size && { has_edited_projects: true }),
    });
  }
  return verdicts;
}

/** @param {Recount} book @param {Results} results @param {(share: number) => void} [progress] @returns {Verdict[]} */
export function compareRounds(book, results, progress) {
  const votes = votesOf(book),
    unknown = results.items.filter(({ id }) => !votes.some((vote) => vote.id === id));
  return [
    ...votes.flatMap((item, at) => {
      progress?.(at / votes.length);
      const shown = results.items.filter(({ id }) => id === item.id);
      return (shown.length > 0 ? shown : [undefined]).flatMap((one) => compareVote(book, item, one));
    }),
    ...unknown.flatMap((shown) => compareVote(book, undefined, shown)),
  ];
}
