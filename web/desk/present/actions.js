// Which buttons stand under the question, in which order, with which key: the one natural step first, large, and the few
// others that make sense now. Pure: descriptions out, the page draws them.

import { isNumberQuestion } from '../../shared/histogram.js';
import { isByTables } from '../../shared/projects.js';
import { asksForReasons } from '../../shared/reasons.js';
import { currentRound, describeRound } from '../../shared/current_round.js';
import { isWithheld } from '../../shared/result_status.js';
import { hasAnonymousBallots, isSealed } from '../../shared/secrecy.js';
import { tallyOf } from '../../shared/store.js';
import { joinedList } from '../../shared/joined_list.js';
import { discussionButtons, faceAppearance } from '../agreement/steps.js';
import {
  TIE_BREAK_ONLY,
  ballotOf,
  ballotsFor,
  beginCarry,
  changesIn,
  isCut,
  needsCosts,
  rowsOf,
} from '../ideas/carry.js';
import { isCarryPending } from '../ideas/carry_commands.js';
import { canRepeat, reopensForNewGroup, updateMethod } from '../ideas/item_update.js';
import { outcomesOf } from '../ideas/outcomes.js';
import { hasTieBreak, tiedIn } from '../ideas/runoff.js';
import { sourceOf } from '../ideas/source_changes.js';
import { opensOnPaper } from '../paper/rounds.js';
import { paperStep } from '../paper/steps.js';
import { hasProgress } from '../projects/progress.js';
import { takesReasons } from '../reasons/request.js';
import { sampleStep } from '../sample/steps.js';
import { isSurvey } from '../survey/survey.js';
import { surveyStep } from '../survey/survey_step.js';
import { pollLeftBehind } from '../state/closing.js';
import { missingWords } from '../state/turnout.js';
import { collectsIdeas, hasBoard } from '../board/rules.js';
import { closingWarning } from '../state/closing.js';
import { canReopen, isArmed, isCarrying, isLocked, isWritten, roundOf, takesHands } from '../state/ui.js';
import { verbOf } from '../state/verbs.js';
import { hasTooFewToClose } from '../state/warnings.js';
import { stepPastPoll, upcomingStep } from './next_step.js';
import { voteAgainChoices, voteAgainLabel } from './vote_again.js';

/** The natural step. @param {Desk} desk @param {Item | null} item @returns {ButtonProps | null} */
export function primary(desk, item) {
  const { state, ui, commands } = desk;
  const special = surveyStep(desk) ?? sampleStep(desk) ?? paperStep(desk);
  if (special) return special;
  if (ui.carry?.meant && isCarrying(state, ui)) return { ...taking(desk, ui.carry), id: 'primary', cap: 'Space' };
  const next = upcomingStep(state, ui, item);
  if (!next) return null;
  const busy = desk.sorting.isBehind() || (next.do !== 'turn' && desk.pending(next.do, next.item)),
    run = () => commands.run('step');
  const appearance = appearanceOf(desk, item, next),
    count = item?.questions ? (state.questions?.pending ?? 0) : 0;
  if (count > 0) appearance.detail ??= desk.i18n.t('qa_awaiting_approval', { count });
  return { id: 'primary', cap: 'Space', tone: 'act', icon: 'next', busy, ...appearance, run };
}

/** @param {Desk} desk @param {Item | null} item @param {import('../state/steps.js').Step} next @returns {Omit<ButtonProps, 'run'>} */
function appearanceOf(desk, item, next) {
  const { i18n, state, ui } = desk,
    { t } = i18n,
    target = state.items[next.item];
  if (next.do === 'open') {
    const key = describeRound(target, target.round).is_numbered ? 'act_open_round' : verbOf(target, 'act_open'),
      label = t(key, { n: target.round }),
      detail = target.seconds ? t('with_countdown', { time: i18n.clock(target.seconds * 1000) }) : undefined;
    return { act: 'open', icon: 'play', label, detail: opensOnPaper(state, target) ? t('paper_opens') : detail };
  }
  if (next.do === 'reveal') return { act: 'reveal', icon: 'eye', label: t(verbOf(target, 'act_reveal')) };
  if (next.do === 'close') return { act: 'close', icon: 'stop', ...closing(desk, target) };
  if (next.face) return faceAppearance(i18n, next.face);
  if (next.do === 'agree') return { act: 'agree', icon: 'list', label: t('agree_title') };
  if (next.do === 'merge') return { act: 'sort-ideas', icon: 'stack', label: t('act_sort') };
  if (next.do === 'update') {
    const source = sourceOf(state, target),
      is_tied = source && tiedIn(state, source).length > 0,
      detail = i18n.pick((is_tied ? source : target).title).text;
    return { act: 'review-changes', icon: 'warn', label: t(is_tied ? 'act_settle_tie' : 'act_review'), detail };
  }
  if (next.do === 'carry' && tiedIn(state, target).length > 0)
    return { act: 'carry', label: t('act_settle_tie'), detail: i18n.pick(target.title).text };
  if (next.is_ready && target.form?.ballot !== 'texts') return taking(desk, beginCarry(state, target));
  if (next.is_ready)
    return {
      act: 'carry-topics',
      icon: 'vote',
      label: t('carry_topics'),
      detail: i18n.pick(ballotsFor(state, target)[0].title).text,
    };
  if (next.do === 'carry') {
    const detail = t(leadsToTables(state, target) ? 'carry_title_tables' : 'carry_title');
    return { act: 'carry', label: carryLabel(desk, target), detail };
  }
  if (next.do === 'question') {
    const text = state.questions?.list.find(({ question }) => question === next.question)?.text;
    const label = t(text === undefined ? 'qa_finish' : 'qa_next');
    return { act: 'next-question', label, ...(text && { detail: `\u2068${text}\u2069` }) };
  }
  if (next.do === 'plan') return { act: 'to-plan', label: t('act_plan') };
  if (next.do === 'repeat')
    return { act: 'vote-again', icon: 'round', label: t('act_vote_again'), detail: i18n.pick(target.title).text };
  if (next.option !== undefined)
    return { act: 'turn', label: t(asksForReasons(target) ? 'act_next_option' : 'act_poster') };
  if (next.do === 'turn') {
    const detail = t(ui.seen.story ? 'step' : 'page', { page: next.page ?? 0, pages: ui.seen.pages });
    return { act: 'turn', label: t(ui.seen.story ? 'act_turn_step' : 'act_turn'), detail };
  }
  if (target === item) return { act: 'show', icon: 'wall', label: t('act_show') };
  const key = next.why ? `act_next_${next.why}` : target.deck ? 'deck_next' : 'act_next';
  return {
    act: 'next',
    label: t(pollLeftBehind(state, target.id) ? 'act_close_next' : key),
    detail: i18n.pick(target.title).text,
  };
}

/** @param {State} state @param {Item} item */
const leadsToTables = (state, item) => isByTables(ballotsFor(state, item)[0]);

/** @param {Desk} desk @param {Item} item */
const carryLabel = ({ i18n, state }, item) =>
  i18n.t(
    tiedIn(state, item).length > 0 ? 'act_settle_tie' : leadsToTables(state, item) ? 'act_carry_tables' : 'act_carry',
  );

/** The agenda is done: the way goes on to what the room takes home. @param {Desk} desk @returns {ButtonProps} */
export const toRecords = ({ i18n, change }) => ({
  id: 'primary',
  act: 'to-records',
  icon: 'next',
  tone: 'act',
  label: i18n.t('to_records'),
  detail: i18n.t('agenda_done'),
  run: () => change({ mode: 'results', selected: null, round: null }),
});

/** @param {Desk} desk @param {Item} item @returns {Pick<ButtonProps, 'label' | 'detail' | 'tone'>} */
function closing({ i18n, state, ui, clock }, item) {
  const detail = missingWords(i18n, state, item);
  if (!isArmed(ui, item, clock())) return { label: i18n.t(verbOf(item, 'act_close')), detail };
  if (hasTooFewToClose(state, item))
    return { tone: 'warn', label: i18n.t('close_anyway'), detail: i18n.t('too_few_yet') };
  return { tone: 'warn', label: i18n.t('act_close_sure'), detail: closingWarning(i18n, state, item) };
}

/** How many options a vote does not have yet. @param {Item | undefined} target @param {{options: {id?: string}[]}} what */
const addedTo = (target, { options }) =>
  options.filter(({ id }) => !target?.options?.some((one) => one.id === id)).length;

/** @param {State} state @param {import('../ideas/carry.js').Carry} carry @param {import('../ideas/item_update.js').Definition} what */
function takingKey(state, { into, runoff, updating }, what) {
  const target = state.items[into];
  if (runoff !== undefined) return 'carry_take_runoff';
  if (into === TIE_BREAK_ONLY) return 'carry_take_tie_break';
  if (!updating && isByTables(target)) return 'carry_take_tables';
  if (!updating || !target)
    return addedTo(target, what) > 0 || !target?.options?.length ? 'carry_take' : 'update_options';
  const method = updateMethod(state, target);
  if (method === 'repeat') return 'update_repeat';
  if (method === 'extend' && reopensForNewGroup(state, target, what)) return 'update_reopen';
  return isByTables(target) ? 'update_tables' : 'update_options';
}

/** What was ticked goes on a ballot. @param {Desk} desk @param {import('../ideas/carry.js').Carry} carry @returns {ButtonProps} */
function taking(desk, carry) {
  const { i18n, state } = desk,
    { what, wrong } = ballotOf(state, carry, '', i18n.pick),
    key = takingKey(state, carry, what),
    left_out = rowsOf(state, carry, i18n.pick)
      .rows.filter(({ proposed, ticked, is }) => proposed && !ticked && is === 'out')
      .map(({ text }) => i18n.t('quoted', { text: i18n.pick(text).text }));
  return {
    act: 'carry-take',
    icon: 'vote',
    tone: 'act',
    label: i18n.t(key, { n: key === 'carry_take' ? addedTo(state.items[carry.into], what) : what.options.length }),
    detail: needsCosts(state, carry) ? i18n.t('carry_costs') : i18n.pick(what.title).text,
    busy: isCarryPending(desk),
    run: desk.commands.takeCarry,
    ...(left_out.length > 0 && { detail: i18n.t('carry_without', { titles: joinedList(i18n, left_out) }) }),
    ...(key === 'update_repeat' && { detail: undefined, off: !canRepeat(state.items[carry.into], what) }),
    ...(wrong[0]?.at === 'tied' && { label: i18n.t('tie_comes_first'), detail: undefined }),
    ...(isCut(state, carry) && { busy: true, detail: i18n.t('whole_coming') }),
  };
}

/** The other steps of a vote. @param {Desk} desk @param {Item | null} item @returns {ButtonProps[]} */
export function others(desk, item) {
  const { i18n, state, ui, commands, change } = desk;
  if (item?.kind !== 'vote' || item.replaced_by || surveyStep(desk)) return [];
  /** @type {ButtonProps[]} */
  const row = [];
  /** @param {string} act @param {string} label @param {ButtonProps['icon']} icon @param {ButtonProps['run']} run @param {Partial<ButtonProps>} [more] */
  const add = (act, label, icon, run, more) => row.push({ act, label, icon, run, ...more });
  if (ui.carry && isCarrying(state, ui)) {
    if (!ui.carry.meant) row.push({ ...taking(desk, ui.carry), tone: 'plain' });
    const outdated = ui.carry.runoff === undefined && changesIn(state, ui.carry) && state.items[ui.carry.into];
    if (outdated) add('keep-item', i18n.t('update_keep'), 'check', () => commands.keepAsItIs(outdated));
    add('carry-pass', i18n.t('carry_not_now'), 'cross', commands.passCarry);
    return row;
  }
  if (isArmed(ui, item, desk.clock()))
    return [{ act: 'cancel-close', label: i18n.t('act_keep_open'), run: () => change({ armed: null }) }];
  const { is_public } = describeRound(item);
  if (item.status === 'open' || is_public) {
    const act = is_public ? 'hide' : 'reveal';
    add(act, i18n.t(verbOf(item, `act_${act}`)), is_public ? 'hidden' : 'eye', () => commands.reveal(item), {
      id: 'reveal',
      cap: 'R',
      busy: desk.pending(act, item.id),
      ...(!is_public && isSealed(item) && { off: true, detail: i18n.t('after_closing') }),
    });
  }
  // The next step is on the main button and is not repeated here.
  const next = primary(desk, item)?.act,
    past = stepPastPoll(state, ui, item);
  if (past) add('leave-open', i18n.t('act_leave_open'), 'next', () => commands.showLeavingOpen(state.items[past.item]));
  if (item.status === 'open') {
    if (next !== 'close')
      add('close', i18n.t(verbOf(item, 'act_close')), 'stop', () => commands.close(item), {
        cap: 'C',
        busy: desk.pending('close', item.id),
      });
    const left = (item.ends ?? 0) - desk.clock(),
      label = left > 0 ? i18n.t('countdown_runs', { left: i18n.clock(left) }) : i18n.t('act_countdown');
    add('countdown', label, 'clock', () => change({ timing: !ui.timing }), { expanded: ui.timing });
  }
  if (takesHands(item))
    add('hands', i18n.t('act_hands'), 'hand', () => change({ counting: !ui.counting }), { expanded: ui.counting });
  if (next === 'sort-ideas') add('merge-skip', i18n.t('merge_skip'), 'next', () => commands.skipMerge(item));
  else if (
    hasBoard(item) &&
    (item.status === 'closed' || collectsIdeas(item)) &&
    !isWithheld(tallyOf(state, item.id, currentRound(item)))
  )
    add('sort-ideas', i18n.t('act_sort'), 'stack', () => commands.run('sort'), { cap: 'J' });
  if (voteAgainChoices(state, item).length > 0)
    add('round', i18n.t(voteAgainLabel(state, item)), 'round', () => desk.dialogs.round(item));
  if (item.status === 'waiting' && item.round > 1)
    add('discard-round', i18n.t('act_discard_round', { n: item.round }), 'cross', () => commands.discardRound(item));
  if (item.status !== 'closed' || isSurvey(state)) return row;
  const busy = desk.pending('open', item.id);
  row.unshift(...discussionButtons(desk, item).filter(({ act }) => act !== next));
  if (canReopen(item) && !hasProgress(state, item))
    row.splice(wasClosedEarly(state, item) ? 0 : row.length, 0, {
      act: 'open-again',
      label: i18n.t(verbOf(item, 'open_again')),
      icon: 'play',
      run: () => reopen(desk, item),
      busy,
    });
  if (next !== 'carry' && !item.runoff_of && outcomesOf(state, item, currentRound(item)).outcomes.length > 1)
    row.splice(tiedIn(state, item).length > 0 ? 0 : row.length, 0, {
      act: 'carry',
      label: next === 'carry-take' ? i18n.t('carry_title') : carryLabel(desk, item),
      icon: 'vote',
      run: () => commands.carry(item),
    });
  return row;
}

/** At least a fifth have not voted, and the room has not built on the result. @param {State} state @param {Item} item */
function wasClosedEarly(state, item) {
  const { missing = 0, of = Infinity } = tallyOf(state, item.id)?.attendance ?? {};
  return 5 * missing >= of && !item.agreement?.list;
}

/** @param {Desk} desk @param {Item} item @returns {ButtonProps[]} */
export function reasonsActs({ t, state, dialogs }, item) {
  if (!takesReasons(item) || !item.options?.length || isSurvey(state)) return [];
  return [{ act: 'ask-reasons', label: t('reasons_ask'), icon: 'people', run: () => dialogs.reasons(item) }];
}

/** Only a vote asks first: people could change their votes after seeing the result. @param {Desk} desk @param {Item} item */
export function reopen({ commands, dialogs, state }, item) {
  if (roundOf(item, item.round)?.limits || hasTieBreak(state, item)) return dialogs.reopen(item);
  if (isByTables(item) || !roundOf(item, item.round)?.seen) return commands.open(item);
  // The room has seen no result that could sway it.
  const tally = tallyOf(state, item.id);
  if (tally?.ballots === 0 || isWithheld(tally)) return commands.reopen(item);
  return isWritten(item) ? commands.reopen(item) : dialogs.reopen(item);
}

/** @param {Desk} desk @returns {ButtonProps} */
export function lockButton({ i18n, state, pending, commands }) {
  const { locked } = state.room;
  return {
    id: 'lock',
    act: locked ? 'door-unlock' : 'door-lock',
    label: i18n.t(locked ? 'door_unlock' : 'door_lock'),
    icon: 'lock',
    cap: 'L',
    busy: pending(locked ? 'unlock' : 'lock'),
    run: () => commands.run('lock'),
  };
}

/** What is rarely done with a round that people have voted in, each with a sentence of what it does. @param {Desk} desk @param {Item} item @param {number} round @returns {ButtonProps[]} */
export function roundActs(desk, item, round) {
  const { i18n, commands, dialogs } = desk,
    record = roundOf(item, round);
  /** @param {string} act @param {ButtonProps['icon']} icon @param {ButtonProps['run']} run @returns {ButtonProps} */
  function explained(act, icon, run) {
    return { act, icon, run, label: i18n.t(`act_${act}`, { n: round }), detail: i18n.t(`act_${act}_is`) };
  }
  /** @type {ButtonProps} */
  const change = isLocked(desk.state, item)
    ? explained('amend', 'list', () => dialogs.amend(item))
    : { act: 'edit', label: i18n.t('act_edit'), icon: 'pencil', run: () => dialogs.edit(item) };
  if (!record || record.status === 'waiting') return [change];
  /** @type {ButtonProps[]} */
  const acts = [];
  if (item.replaced_by) return [];
  // An earlier round can be projected during a discussion, until the next one opens.
  if (round !== currentRound(item) && item.status !== 'open') {
    const run = () => commands.show(item, 'item', round);
    acts.push({ act: 'show-round', label: i18n.t('show_round', { n: round }), icon: 'wall', run });
  }
  acts.push(change);
  if (isNumberQuestion(item) && record.status === 'closed' && record.ballots > 0)
    acts.push(explained('limit', 'warn', () => dialogs.typingErrors(item)));
  const is_anonymous = hasAnonymousBallots(item),
    // The server does not say when card holders joined, because that would link them to anonymous ballots.
    can_lock_out = round === item.round && desk.state.workshop?.admission !== 'cards',
    has_late_joiners = record.excluded || (record.ballots > 0 && (!is_anonymous || can_lock_out));
  // Whose the ballots of a secret vote are, nobody knows after its close.
  if (record.status === (item.secrecy === 'secret' ? 'open' : 'closed') && has_late_joiners)
    acts.push({
      ...explained(is_anonymous ? 'lock_out' : 'late', 'lock', () => dialogs.latecomers(item)),
      act: 'late',
    });
  return [...acts, explained('void', 'cross', () => dialogs.annul(item))];
}
