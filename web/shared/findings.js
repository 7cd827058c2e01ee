// Where the groups stand, in words. The server decides the findings, and every screen words them here. Pure.

import { SPECIAL_GROUP_NAMES } from './group_ids.js';
import { cellText } from './sheet.js';
import { joinedList } from './joined_list.js';

/** @import {I18n, Words} from './i18n.js' */
/** @import {Finding, Findings, FoundOption, Group, Item} from './wire.js' */
/**
 * @typedef {object} FindingCard
 * @property {'support' | 'difference' | 'first_choice'} kind
 * @property {string} label
 * @property {Words} [title] of its option; absent if it says that there is no large difference
 * @property {string} sentence
 * @property {{text: string, fill: number, is_named: boolean}[]} bars one for each group, all on one scale
 */

const KINDS = /** @type {const} */ (['support', 'difference', 'first_choice']);
const NAMES_LENGTH_MAX = 50; // in characters; the first name is always given

/** @param {I18n} i18n @param {string[]} names the first ones @param {number} count of all */
function listText(i18n, names, count) {
  const a = joinedList(i18n, names);
  return count > names.length ? i18n.t('finding_more', { a, b: count - names.length }) : a;
}

/**
 * @param {I18n} i18n @param {Item} item @param {Findings} findings @param {readonly Group[]} known the workshop's groups
 * @returns {{groups: Words[], cards: FindingCard[]}}
 */
export function describeFindings(i18n, item, findings, known) {
  const groups = findings.groups.map((id) =>
      i18n.pick(known.find((group) => group.id === id)?.name ?? i18n.t(SPECIAL_GROUP_NAMES.get(id) ?? 'no_group')),
    ),
    longest = Math.max(1, ...KINDS.flatMap((kind) => findings[kind]?.figures.map(([, fill]) => fill) ?? []));
  /** @param {FoundOption} option */
  const titleOf = ({ id }) => i18n.pick(item.options?.find((option) => option.id === id)?.text);
  /** @param {number[]} positions */
  function namesOf(positions) {
    const names = positions.map((at) => groups[at].text),
      named = names.filter((_, at) => at === 0 || names.slice(0, at + 1).join('').length <= NAMES_LENGTH_MAX);
    return listText(i18n, named, names.length);
  }

  /** @param {FindingCard['kind']} kind @param {Finding} finding */
  function mainSentence(kind, { options: [{ most, least, joint }], figures, people, ballots = 0 }) {
    const withFigure = (/** @type {number[]} */ positions) =>
      `${namesOf(positions)} (${cellText(i18n, item, figures[positions[0]][0])})`;
    if (kind === 'difference') return i18n.t('finding_gap', { a: withFigure(most), b: withFigure(least) });
    if (kind === 'first_choice')
      return i18n.t(joint ? 'finding_joint_first_of' : 'finding_first_of', { a: namesOf(most) });
    if (!people) return i18n.t('finding_least', { a: withFigure(least) });
    return i18n.t('agreed_sentence', { a: i18n.t('plan_gave_points', { n: people, a: ballots }) });
  }

  /** @param {FindingCard['kind']} kind @param {Finding} finding */
  function othersSentence(kind, { options: [, ...others], count }) {
    if (others.length === 0) return '';
    const is_tie = kind !== 'first_choice',
      names = others.map(
        (one) => i18n.t('quoted_title', { a: titleOf(one).text }) + (is_tie ? '' : ` (${namesOf(one.most)})`),
      );
    return i18n.t(is_tie ? 'finding_tied' : 'finding_also', { a: listText(i18n, names, count - 1) });
  }

  /** @param {FindingCard['kind']} kind @returns {FindingCard[]} */
  function cardOf(kind) {
    const finding = findings[kind],
      label = i18n.t(kind === 'support' && !finding?.people ? 'finding_shared' : `finding_${kind}`);
    if (!finding) {
      const is_level = kind === 'difference' && !findings.incomplete;
      return is_level ? [{ kind, label, sentence: i18n.t('finding_no_difference'), bars: [] }] : [];
    }
    const [first] = finding.options,
      bars = finding.figures.map(([value, fill], at) => ({
        text: cellText(i18n, item, value),
        fill: fill / longest,
        is_named: kind === 'support' || first.most.includes(at) || first.least.includes(at),
      })),
      sentence = `${mainSentence(kind, finding)} ${othersSentence(kind, finding)}`.trim();
    return [{ kind, label, title: titleOf(first), sentence, bars }];
  }

  return { groups, cards: KINDS.flatMap(cardOf) };
}
