// Which buttons stand under the question, in which order, with which key: the one natural step first, large, and the few
// others that make sense now. Pure: descriptions out, the page draws them.

import { isVoid } from '../../shared/annulled.js';
import { isByTables } from '../../shared/projects.js';
import { standingRound } from '../../shared/result.js';
import { isWithheld } from '../../shared/result_status.js';
import { isSealed } from '../../shared/secrecy.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { ballotOf, ballotsFor, carriesNext, isCut, needsCosts, outcomesOf } from '../ideas/carry.js';
import { mergesNext } from '../ideas/merge_step.js';
import { hasProgress } from '../projects/progress.js';
import { isSurvey } from '../survey/survey.js';
import { surveyStep } from '../survey/survey_step.js';
import { missingWords, turnoutOf } from '../state/turnout.js';
import { nextStep } from '../state/steps.js';
import { canReopen, canSort, hasBallots, isArmed, isCarrying, isWritten, roundOf, takesHands } from '../state/ui.js';
import { verbOf } from '../state/verbs.js';
import { hasTooFewToClose, hasTooFewToOpen } from '../state/warnings.js';

/** @typedef {import('../components/button.jsx').ButtonProps} Button */
/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('../../shared/wire.js').Item} Item */

/** The natural step. @param {Desk} desk @param {Item | null} item @returns {Button | null} */
export function primary(desk, item) {
  const { i18n, state, ui, commands } = desk;
  const of_survey = surveyStep(desk);
  if (of_survey) return of_survey;
  if (ui.carry?.meant && isCarrying(state, ui)) return { ...taking(desk, ui.carry), id: 'primary', cap: 'Space' };
  const next = nextStep(
    item,
    state.stage,
    itemsInOrder(state),
    ui.seen,
    carriesNext(state, ui),
    mergesNext(state, ui),
    state.questions?.list,
  );
  if (!next) return null;
  const target = state.items[next.item];
  /** @type {Pick<Button, 'id'|'cap'|'tone'|'run'|'busy'>} */
  const common = {
    id: 'primary',
    cap: 'Space',
    tone: 'act',
    run: () => commands.run('step'),
    busy: desk.pending(next.do, next.item),
  };
  if (next.do === 'open')
    return {
      ...common,
      act: 'open',
      icon: 'play',
      label: i18n.t(target.round > 1 ? 'act_open_round' : verbOf(target, 'act_open'), { n: target.round }),
      ...(target.seconds ? { detail: i18n.t('with_countdown', { time: i18n.clock(target.seconds * 1000) }) } : {}),
      ...(hasTooFewToOpen(state, target) ? { label: i18n.t('open_anyway') } : {}),
    };
  if (next.do === 'reveal')
    return { ...common, act: 'reveal', icon: 'eye', label: i18n.t(verbOf(target, 'act_reveal')) };
  if (next.do === 'close') return closing(desk, target, common);
  if (next.do === 'merge') return { ...common, act: 'sort-ideas', icon: 'stack', label: i18n.t('act_sort') };
  if (next.do === 'carry') {
    const detail = i18n.t(leadsToTables(state, target) ? 'carry_title_tables' : 'carry_title');
    return { ...common, act: 'carry', icon: 'next', label: carryLabel(desk, target), detail };
  }
  if (next.do === 'question') {
    const text = state.questions?.list.find(({ question }) => question === next.question)?.text;
    const label = i18n.t(text === undefined ? 'qa_finish' : 'qa_next');
    return { ...common, act: 'next-question', icon: 'next', label, ...(text && { detail: `\u2068${text}\u2069` }) };
  }
  if (next.do === 'plan') return { ...common, act: 'to-plan', icon: 'next', label: i18n.t('act_plan') };
  if (next.option !== undefined)
    return { ...common, busy: false, act: 'turn', icon: 'next', label: i18n.t('act_poster') };
  if (next.do === 'turn')
    return {
      ...common,
      busy: false,
      act: 'turn',
      icon: 'next',
      label: i18n.t(ui.seen.story ? 'act_turn_step' : 'act_turn'),
      detail: i18n.t(ui.seen.story ? 'step' : 'page', { page: next.page ?? 0, pages: ui.seen.pages }),
    };
  if (target === item) return { ...common, act: 'show', icon: 'wall', label: i18n.t('act_show') };
  return {
    ...common,
    act: 'next',
    icon: 'next',
    label: i18n.t(target.deck ? 'deck_next' : 'act_next'),
    detail: i18n.pick(target.title).text,
  };
}

/** @param {import('../../shared/store.js').State} state @param {Item} item */
const leadsToTables = (state, item) => isByTables(ballotsFor(state, item)[0]);

/** @param {Desk} desk @param {Item} item */
const carryLabel = ({ i18n, state }, item) => i18n.t(leadsToTables(state, item) ? 'act_carry_tables' : 'act_carry');

/** The agenda is done: the way goes on to what the room takes home. @param {Desk} desk @returns {Button} */
export const toRecords = ({ i18n, change }) => ({
  id: 'primary',
  act: 'to-records',
  icon: 'next',
  tone: 'act',
  label: i18n.t('agenda_done'),
  detail: i18n.t('to_records'),
  run: () => change({ mode: 'results', selected: null }),
});

/** @param {Desk} desk @param {Item} item @param {Pick<Button, 'id'|'cap'|'tone'|'run'|'busy'>} common @returns {Button} */
function closing(desk, item, common) {
  const { i18n, state } = desk;
  if (!isArmed(desk.ui, item, desk.clock()))
    return { ...common, act: 'close', icon: 'stop', label: i18n.t(verbOf(item, 'act_close')) };
  return {
    ...common,
    act: 'close',
    icon: 'stop',
    tone: 'warn',
    label: i18n.t('act_close_sure'),
    detail: missingWords(i18n, item, turnoutOf(state, item)),
    ...(hasTooFewToClose(state, item) ? { label: i18n.t('close_anyway'), detail: i18n.t('stays_hidden') } : {}),
  };
}

/** What was ticked goes on a ballot. @param {Desk} desk @param {import('../ideas/carry.js').Carry} carry @returns {Button} */
function taking(desk, carry) {
  const { i18n, state } = desk,
    { what } = ballotOf(state, carry, '', i18n.pick);
  return {
    act: 'carry-take',
    icon: 'vote',
    tone: 'act',
    label: i18n.t(isByTables(state.items[carry.into]) ? 'carry_take_tables' : 'carry_take', { n: what.options.length }),
    detail: needsCosts(state, carry) ? i18n.t('carry_costs') : i18n.pick(/** @type {any} */ (what.title)).text,
    busy: desk.pending('replace') || desk.pending('add'),
    run: desk.commands.takeCarry,
    ...(isCut(state, carry) && { busy: true, detail: i18n.t('whole_coming') }),
  };
}

/** The other steps of a vote. @param {Desk} desk @param {Item | null} item @returns {Button[]} */
export function others(desk, item) {
  const { i18n, ui, commands } = desk;
  if (item?.kind !== 'vote' || surveyStep(desk)) return [];
  /** @type {Button[]} */
  const row = [];
  if (ui.carry && isCarrying(desk.state, ui))
    return [
      ...(ui.carry.meant ? [] : [{ ...taking(desk, ui.carry), tone: /** @type {const} */ ('plain') }]),
      { act: 'carry-pass', label: i18n.t('carry_not_now'), icon: 'cross', run: commands.passCarry },
    ];
  if (isArmed(ui, item, desk.clock()))
    return [{ act: 'cancel-close', label: i18n.t('act_keep_open'), run: () => desk.change({ armed: null }) }];
  if (item.status === 'open' || (item.status === 'closed' && item.revealed)) {
    row.push(
      item.revealed
        ? {
            id: 'reveal',
            act: 'hide',
            label: i18n.t(verbOf(item, 'act_hide')),
            icon: 'hidden',
            cap: 'R',
            busy: desk.pending('hide', item.id),
            run: () => commands.reveal(item),
          }
        : {
            id: 'reveal',
            act: 'reveal',
            label: i18n.t(verbOf(item, 'act_reveal')),
            icon: 'eye',
            cap: 'R',
            busy: desk.pending('reveal', item.id),
            ...(isSealed(item) ? { off: true, detail: i18n.t('secret_reveal') } : {}),
            run: () => commands.reveal(item),
          },
    );
  }
  if (item.status === 'open')
    row.push({
      act: 'countdown',
      label:
        item.ends !== undefined && item.ends > desk.clock()
          ? i18n.t('countdown_runs', { left: i18n.clock(item.ends - desk.clock()) })
          : i18n.t('act_countdown'),
      icon: 'clock',
      expanded: ui.timing,
      run: () => desk.change({ timing: !ui.timing }),
    });
  if (takesHands(desk.state, item))
    row.push({
      act: 'hands',
      label: i18n.t('act_hands'),
      icon: 'hand',
      expanded: ui.counting,
      run: () => desk.change({ counting: !ui.counting }),
    });
  // The next step is on the main button and is not repeated here.
  const next = primary(desk, item)?.act;
  if (next === 'sort-ideas')
    row.push({ act: 'merge-skip', label: i18n.t('merge_skip'), icon: 'next', run: () => commands.skipMerge(item) });
  else if (canSort(item) && !isWithheld(tallyOf(desk.state, item.id, standingRound(item))))
    row.push({
      act: 'sort-ideas',
      label: i18n.t('act_sort'),
      icon: 'stack',
      cap: 'J',
      run: () => commands.run('sort'),
    });
  if (item.status === 'closed' && !isSurvey(desk.state)) {
    const is_tracked = hasProgress(desk.state, item);
    if (canReopen(item) && !is_tracked)
      row.push({
        act: 'open-again',
        label: i18n.t(verbOf(item, 'open_again')),
        icon: 'play',
        busy: desk.pending('open', item.id),
        run: () => reopen(desk, item),
      });
    // A new round starts with empty sheets, so group work has it only when it cannot be continued.
    if (!is_tracked && (!isByTables(item) || !canReopen(item)))
      row.push({ act: 'round', label: i18n.t('act_round'), icon: 'round', run: () => desk.dialogs.round(item) });
    if (next !== 'carry' && outcomesOf(desk.state, item, standingRound(item)).outcomes.length > 1)
      row.push({ act: 'carry', label: carryLabel(desk, item), icon: 'vote', run: () => commands.carry(item) });
  }
  return row;
}

/** Only a vote asks first: people could change their votes after seeing the result. @param {Desk} desk @param {Item} item */
export function reopen({ commands, dialogs }, item) {
  if (isByTables(item) || !roundOf(item, item.round)?.seen) return commands.open(item);
  if (!isWritten(item)) return dialogs.reopen(item);
  return item.results === 'live' ? commands.open(item) : commands.reopen(item);
}

/** @param {Desk} desk @param {Item} item @returns {Button} */
const editButton = ({ i18n, dialogs }, item) => ({
  act: 'edit',
  label: i18n.t('act_edit'),
  icon: 'pencil',
  run: () => dialogs.edit(item),
});

/** @param {Desk} desk @param {Item} item @returns {Button} */
const amendButton = ({ i18n, dialogs }, item) => ({
  act: 'amend',
  label: i18n.t('act_amend'),
  detail: i18n.t('act_amend_is'),
  icon: 'list',
  run: () => dialogs.amend(item),
});

/** @param {Desk} desk @returns {Button} */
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

/** What is rarely done with a round that people have voted in, each with a sentence of what it does. @param {Desk} desk @param {Item} item @param {number} round @returns {Button[]} */
export function roundActs(desk, item, round) {
  const { i18n, commands } = desk,
    record = roundOf(item, round),
    change = item.status === 'open' || hasBallots(desk.state, item) ? amendButton(desk, item) : editButton(desk, item);
  if (!record || record.status === 'waiting') return [change];
  /** @type {Button[]} */
  const acts = [];
  if (round !== standingRound(item))
    acts.push({
      act: 'show-round',
      label: i18n.t('show_round'),
      icon: 'wall',
      run: () => commands.show(item, 'item', round),
    });
  if (record.status === 'closed' && record.ballots > 0 && !isVoid(item, round) && item.stands !== round)
    acts.push({
      act: 'stands',
      label: i18n.t('act_stands', { n: round }),
      detail: i18n.t('act_stands_is'),
      icon: 'check',
      busy: desk.pending('stands', item.id),
      run: () => desk.perform({ do: 'stands', item: item.id, round }),
    });
  acts.push(change);
  // Whose the ballots of a secret vote are, nobody knows after its close.
  if (record.status === (item.secrecy === 'secret' ? 'open' : 'closed') && (record.ballots > 0 || record.excluded))
    acts.push({
      act: 'late',
      label: i18n.t('act_late'),
      detail: i18n.t('act_late_is'),
      icon: 'lock',
      run: () => desk.dialogs.latecomers(item),
    });
  acts.push({
    act: 'void',
    label: i18n.t('act_void'),
    detail: i18n.t('act_void_is'),
    icon: 'cross',
    run: () => desk.dialogs.annul(item),
  });
  return acts;
}
