// One round of one vote on paper: the question, what was decided, what was cast, the result as tables, why it is so, the cut by group, its
// code.

import { asItStands } from '../shared/annulled.js';
import { channelWords } from '../shared/channels.js';
import { createDecision, hasVerdict } from '../shared/decision.js';
import { el, keyed, setAttr, setShown, setText, setWords } from '../shared/dom.js';
import { createExplainedList } from '../shared/explained_list.js';
import { createGroupTable } from '../shared/group_table.js';
import { createNoticeList } from '../shared/notice_list.js';
import { createOutcomeTables } from '../shared/outcome_table.js';
import { abstentionsIn } from '../shared/paper.js';
import { showsCheckCode } from '../shared/purpose.js';
import { remarksOf } from '../shared/remarks.js';
import { heldBackText } from '../shared/result_status.js';
import { shares } from '../shared/numbers.js';
import { ruleParts } from '../shared/rules.js';
import { badgeText, isSealed, secrecyOf } from '../shared/secrecy.js';
import { isCards } from '../shared/stacks.js';
import { tallyOf } from '../shared/store.js';
import { createWritten, isGroupWork, isWritten } from './written.js';

/** @typedef {import('../shared/i18n.js').I18n} I18n */
/** @typedef {import('../shared/wire.js').Item} Item */

/**
 * @param {I18n} i18n
 * @param {ReturnType<typeof import('./ballot_files.js').createBallotFiles>} [files] absent on a page without a server
 * @param {ReturnType<typeof import('./chart_figure.js').createChartFigure>} [chart] likewise
 */
export function createRoundCard(i18n, files, chart) {
  const title = el('bdi'),
    status = el('span', { class: 'chip' }),
    number = el('span', { class: 'chip' }),
    stands = el('span', { class: 'chip', 'data-part': 'official' }),
    seen = el('span', { class: 'chip' }),
    secrecy = el('span', { class: 'chip chip-secrecy' }),
    rule = el('p', { class: 'soft small' });
  const facts = el('dl', { class: 'round-facts' }),
    verdict = el('p', { class: 'round-verdict' });
  const decision = createDecision(i18n),
    outcome = createOutcomeTables(i18n),
    why = createExplainedList(i18n),
    written = createWritten(i18n);
  const remarks = el('ul', { class: 'remarks' }),
    groups = createGroupTable(i18n),
    by_group = el('details', { class: 'by-group', open: true }, el('summary', null, i18n.t('by_group')), groups.root);
  const uncut = el('p', { class: 'soft small' }, i18n.t('secret_no_groups'));
  const note = el('p', { 'data-part': 'note' });
  const none = el('p', { class: 'soft' }),
    notices = createNoticeList(i18n);
  const root = el(
    'article',
    { class: 'card round' },
    el(
      'header',
      { class: 'round-head' },
      el('h3', null, title),
      el('p', { class: 'row' }, status, secrecy, number, stands, seen),
      rule,
    ),
    note,
    chart?.root ?? null,
    decision.root,
    notices.root,
    facts,
    none,
    outcome.root,
    written.root,
    remarks,
    why.root,
    by_group,
    uncut,
    verdict,
    files?.root ?? null,
  );

  /** @param {import('../shared/store.js').State} state @param {Item} plan @param {number} round @param {import('./checker.js').Check} check */
  function update(state, plan, round, check) {
    const item = asItStands(plan, round);
    const facts_of = (item.rounds ?? []).find((each) => each.round === round);
    const state_of = facts_of?.status ?? item.status;
    const tally = state_of === 'waiting' ? null : tallyOf(state, item.id, round),
      result = tally?.result ?? null;
    const cast = tally?.ballots ?? facts_of?.ballots ?? 0;
    const group_work = isGroupWork(item);
    setAttr(root, 'data-item', item.id);
    setAttr(root, 'data-round', round);
    setAttr(root, 'data-status', state_of);
    setWords(title, i18n.pick(item.title));
    setWords(note, i18n.pick(item.note));
    setShown(note, !!item.note);
    notices.update(state_of === 'waiting' ? null : item, round);
    setText(status, i18n.t(`status_${state_of}`));
    setAttr(status, 'data-status', state_of);
    setText(secrecy, badgeText(i18n, item));
    setShown(secrecy, secrecy.textContent !== '' && !group_work);
    setAttr(secrecy, 'data-secrecy', secrecyOf(item));
    const sealed = isSealed({ ...item, status: state_of });
    // A secret round that was withheld, or annulled while open, has ballots that nobody has read.
    const is_unread = state_of === 'closed' && !!result && result.turnout.ballots < cast;
    setText(number, i18n.t('round', { n: round }));
    setShown(number, (item.rounds ?? []).length > 1);
    setText(stands, i18n.t('stands'));
    setShown(stands, (item.rounds ?? []).length > 1 && item.stands === round);
    setText(seen, i18n.t(item.revealed ? 'seen' : 'unseen'));
    setShown(seen, !group_work && round === item.round && state_of !== 'waiting');
    setText(rule, ruleParts(i18n, item).join(' · '));
    setShown(rule, !group_work);
    drawFacts(
      state_of === 'waiting'
        ? []
        : [
            ['ballots', i18n.t('cast'), i18n.number(cast)],
            ['turnout', i18n.t('turnout'), turnoutFacts(i18n, tally, plan.rounds?.[round - 1])],
            [
              'abstained',
              i18n.t('abstained_term'),
              sealed || is_unread || !result || (state_of === 'open' && tally?.needs && cast > 0)
                ? '–'
                : i18n.number(abstentionsIn(result.turnout)),
            ],
            [
              'check',
              i18n.t('check'),
              facts_of?.check ?? (round === item.round ? item.check : undefined) ?? i18n.t('check_at_close'),
            ],
          ],
      group_work,
      // A poll shows its code once the reader verifies.
      showsCheckCode(item) || check.status !== 'none',
    );
    const counted = (result?.turnout.counted ?? 0) > 0;
    const coming = state_of === 'closed' && !!tally?.short;
    const is_pending = state_of === 'open' && !sealed && !result && cast > 0,
      held_back = is_pending ? i18n.t('results_at_close') : cast > 0 && heldBackText(i18n, item, tally);
    setText(
      none,
      held_back ||
        i18n.t(sealed ? 'secret_waits' : coming ? 'whole_coming' : group_work ? 'plan_no_project' : 'no_ballots'),
    );
    setShown(none, coming || !!held_back || (!counted && !is_unread && state_of !== 'waiting'));
    const voted = counted && !isWritten(item);
    decision.update(item, hasVerdict(item, tally) && !group_work ? tally : null);
    setShown(outcome.root, voted);
    if (voted) outcome.update(item, tally, state_of === 'closed');
    written.update(item, result, round, state.items[item.params?.reasons?.vote ?? '']);
    why.update(voted ? tally?.explained : null);
    setShown(remarks, voted);
    keyed(
      remarks,
      result ? remarksOf(i18n, item, result).filter((remark) => remark.key !== 'abstained') : [],
      (remark) => remark.key,
      () => el('li', { class: 'remark' }),
      (node, remark) => {
        setAttr(node, 'data-tone', remark.tone);
        setText(node, remark.text);
      },
    );
    // Words have no options to set beside each other.
    const cut = ((item.options ?? []).length === 0 || group_work ? [] : (tally?.groups ?? [])).filter(
      (group) => group.result && group.ballots > 0,
    );
    setShown(by_group, counted && cut.length > 1);
    setShown(uncut, counted && secrecyOf(item) === 'secret' && (state.workshop?.groups ?? []).length > 0);
    if (counted && cut.length > 1)
      groups.update({
        item,
        groups: cut,
        known: state.workshop?.groups ?? [],
        caption: `${i18n.pick(item.title).text}: ${i18n.t('by_group')}`,
      });
    files?.update(item, round, state_of === 'closed' && counted);
    const has_chart = counted && state_of === 'closed' && !coming && !group_work && !isCards(item);
    chart?.update(has_chart ? { state, item: plan, round } : null, cut.length > 1);
    drawVerdict(check, item.id, round, cast);
    if (group_work && verdict.dataset.verdict !== 'wrong') setShown(verdict, false);
  }

  /** @param {[string, string, string][]} rows @param {boolean} group_work has no turnout @param {boolean} shows_code */
  function drawFacts(rows, group_work, shows_code) {
    keyed(
      facts,
      rows.filter(([name]) => !group_work || name === 'check'),
      ([name]) => name,
      ([name]) => el('div', { 'data-fact': name }, el('dt'), el('dd', { class: 'num' })),
      (node, [name, term, value]) => {
        setShown(node, name !== 'check' || shows_code);
        setText(node.children[0], term);
        setText(node.children[1], value);
        setAttr(node.children[1], 'class', name === 'check' && /^[0-9A-Z]{4}-/.test(value) ? 'code' : 'num');
      },
    );
  }

  /** The line stands as long as nothing came in since. @param {import('./checker.js').Check} check @param {string} item @param {number} round @param {number} cast */
  function drawVerdict({ status, verdicts }, item, round, cast) {
    const mine = verdicts.find((each) => each.item === item && each.round === round);
    const known =
      mine && (status === 'right' || status === 'wrong') && (mine.ballots === cast || mine.differences.length > 0);
    setShown(verdict, !!known);
    if (!mine || !known) return;
    const kind = mine.differences.length > 0 ? 'wrong' : 'right';
    setAttr(verdict, 'data-verdict', kind);
    const is_live = !!files && kind === 'right' && mine.status === 'open';
    setText(verdict, i18n.t(is_live ? 'verdict_open' : `verdict_${kind}`, { n: mine.ballots }));
  }

  return { root, update };
}

/** @type {Record<string, string>} */
const BASES = { 'head-count': 'present', 'checked-in': 'present', 'working-groups': 'groups' };

/**
 * @param {import('../shared/i18n.js').I18n} i18n @param {import('../shared/wire.js').Tally | null} tally
 * @param {Parameters<typeof channelWords>[2]} record
 */
function turnoutFacts(i18n, tally, record) {
  const { voted = 0, of, source = '', exceeded } = tally?.attendance ?? {};
  const facts = [
    of && i18n.percent(shares([voted], of)[0]),
    of && i18n.t('n_of_m', { a: voted, b: of }),
    of && i18n.t(`basis_${BASES[source] ?? source}`),
    exceeded !== undefined && i18n.t('basis_exceeded', { a: exceeded }),
    channelWords(i18n, tally?.channels, record),
  ];
  return facts.filter(Boolean).join(' · ') || '–';
}
