// The agenda of a review: for each objective a slide with its progress and a motion on each unfinished project, and then
// perhaps group work on new projects. Pure.

import { costText } from '../../shared/answers.js';
import { joinFacts } from '../components/format.js';
import { statusText } from '../projects/progress.js';
import { textIn } from './register.js';
import { isolated, readingText, targetText, titleOf, verdictText, versionText, whenText } from './wording.js';

/** @import {Cost, Indicator, Objective, Project, Register, Version} from '../../shared/register_types.d.ts' */
/** @typedef {{shows_money: boolean, has_groups: boolean}} Choices */
/** @typedef {(write: (i18n: I18n) => string) => Record<string, string>} Translate gives a text in each language of the workshop */

/** More would be too small on the projector, so an objective continues on another slide. */
const LINES_MAX = 7;
const LINE_LENGTH_MAX = 110;
const COST_RANGES = [10000, 50000, 250000];

/** @param {string} text */
const shortened = (text) =>
  [...text].length > LINE_LENGTH_MAX ? `${[...text].slice(0, LINE_LENGTH_MAX).join('')}…` : text;

/** @param {I18n} i18n @param {string} now @param {string} [approved] */
const besideApproved = (i18n, now, approved) =>
  approved && approved !== now ? `${now} (${i18n.t('strategy_approved', { value: approved })})` : now;

/** It has no baseline or distance covered, because a baseline can reveal a firm's answer. @param {I18n} i18n @param {Indicator} indicator */
function indicatorLine(i18n, indicator) {
  const { name, latest, assessment, approved } = indicator,
    unit = textIn(i18n, indicator.unit);
  /** @param {Pick<Indicator, 'assessment' | 'bound'>} terms */
  const targetOf = ({ assessment: { target }, bound }) =>
    target
      ? [targetText(i18n, { ...target, words: shortened(target.words) }, bound, unit), whenText(i18n, target.date)]
          .filter(Boolean)
          .join(' – ')
      : '';
  const reading = latest
    ? `${readingText(i18n, latest, unit)} (${whenText(i18n, latest.date.slice(0, 7))})`
    : i18n.t('strategy_verdict_not_measured');
  return joinFacts(
    `${isolated(shortened(textIn(i18n, name)))}: ${reading}`,
    assessment.target &&
      `${i18n.t('strategy_target')}: ${besideApproved(i18n, targetOf(indicator), approved && targetOf(approved))}`,
    latest && verdictText(i18n, indicator),
  );
}

/** @param {I18n} i18n @param {Project} project @param {string | null} money null if it is not shown */
function projectFacts(i18n, { planned, status, overdue, by, cost, spent, approved }, money) {
  const amount = (/** @type {Cost | undefined} */ one) => (one ? costText(i18n, one, money ?? '') : ''),
    is_open = planned && status !== 'done' && status !== 'dropped';
  return joinFacts(
    planned ? statusText(i18n, status) : i18n.t('strategy_review_waiting'),
    overdue && i18n.t('track_overdue'),
    is_open &&
      by &&
      `${i18n.t('plan_by')}: ${besideApproved(i18n, whenText(i18n, by), approved && whenText(i18n, approved.by))}`,
    money !== null &&
      cost &&
      i18n.t('strategy_cost', { amount: besideApproved(i18n, amount(cost), amount(approved?.cost)) }),
    money !== null && spent && i18n.t('strategy_review_spent', { amount: amount({ above: spent, upto: spent }) }),
  );
}

/** @param {{indicators: Indicator[]}} owner @returns {((i18n: I18n) => string)[]} */
const indicatorLines = ({ indicators }) =>
  indicators
    .filter(({ name, latest, targets }) => name[''] && (latest || targets.length > 0))
    .map((one) => (i18n) => `• ${indicatorLine(i18n, one)}`);

/** @param {Project} project */
const isVotedOn = ({ status, number }) => !!number && status !== 'done' && status !== 'dropped';

/** @param {Register} register */
export const projectsToReview = ({ objectives }) => objectives.flatMap(({ projects }) => projects.filter(isVotedOn));

/** @param {Project} project */
const motionId = ({ number }) => `project-${number.replace('.', '-')}`;

/**
 * @param {import('../../shared/wire.js').Workshop} workshop @param {Register & {version: Version}} register
 * @param {Choices} choices @param {Translate} text
 */
export function reviewAgenda(workshop, register, { shows_money, has_groups }, text) {
  const { version, strategy, objectives, today } = register,
    money = shows_money ? register.money : null,
    message = (/** @type {string} */ key) => text(({ t }) => t(key)),
    live = workshop.groups.some((group) => 'weight' in group) ? {} : { results: 'live' },
    adopted = objectives.filter(({ dropped_by_room }) => !dropped_by_room);

  /** @param {string} id @param {(i18n: I18n) => string} title @param {((i18n: I18n) => string)[]} lines */
  const slides = (id, title, lines) =>
    Array.from({ length: Math.ceil(lines.length / LINES_MAX) }, (_, page) => ({
      id: `${id}-${page + 1}`,
      kind: 'slide',
      title: text(title),
      note: text((i18n) =>
        lines
          .slice(page * LINES_MAX, (page + 1) * LINES_MAX)
          .map((line) => line(i18n))
          .join('\n'),
      ),
    }));

  /** @param {Project} project */
  const motion = (project) => ({
    ...{ id: motionId(project), kind: 'vote', method: 'plurality', role: 'motion', in_favour: 'yes', ...live },
    title: text((i18n) =>
      i18n.t(project.planned ? 'strategy_review_continue' : 'strategy_review_start', {
        project: titleOf(i18n, project),
      }),
    ),
    note: text((i18n) => projectFacts(i18n, project, money)),
    options: ['yes', 'no'].map((id) => ({ id, text: message(`quick_${id}`) })),
  });

  /** @param {Objective} objective */
  function itemsOf(objective) {
    const lines = [
      ...indicatorLines(objective),
      ...objective.projects
        .filter(({ planned }) => planned)
        .flatMap((project) => [
          (/** @type {I18n} */ i18n) => `${titleOf(i18n, project)}: ${projectFacts(i18n, project, money)}`,
          ...(project.status === 'dropped' ? [] : indicatorLines(project)),
        ]),
    ];
    if (lines.length === 0) lines.push(({ t }) => t('strategy_review_nothing'));
    return [
      ...slides(`objective-${objective.number}`, (i18n) => titleOf(i18n, objective), lines),
      ...objective.projects.filter(isVotedOn).map(motion),
    ];
  }

  const group_work = [
    {
      ...{ id: 'groups', kind: 'vote', method: 'sheets', title: message('strategy_review_groups_title') },
      params: { each: 3, costs: COST_RANGES, ...(register.money && { money: register.money }) },
      options: adopted.map((one) => ({ id: one.number, text: text((i18n) => textIn(i18n, one.text)) })),
    },
    {
      ...{ id: 'new-projects', kind: 'vote', method: 'approval', role: 'projects', carries: 'groups', ...live },
      title: message('strategy_review_select_title'),
      params: { seats: 3 },
    },
  ];
  /** @param {I18n} i18n */
  const title = (i18n) =>
    i18n.t('strategy_review_title', { plan: i18n.pick(workshop.title).text, date: whenText(i18n, today.slice(0, 7)) });
  return {
    sawt: 1,
    title: text(title),
    languages: workshop.languages,
    sample: workshop.sample,
    groups: workshop.groups,
    settings: { digits: workshop.digits, group_limit: workshop.group_limit, group_required: workshop.group_required },
    review_of: {
      code: workshop.code,
      version: version.number,
      check: version.check,
      projects: Object.fromEntries(projectsToReview(register).map((one) => [motionId(one), one.id])),
      objectives: Object.fromEntries(adopted.map(({ number, id }) => [number, id])),
    },
    items: [
      ...slides('plan', title, [(i18n) => versionText(i18n, version), ...indicatorLines(strategy)]),
      ...objectives.flatMap(itemsOf),
      ...(has_groups ? group_work : []),
    ],
  };
}
