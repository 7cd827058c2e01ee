// What the votes say, for the facilitator's eyes: what was decided, bars or tables of the whole room, or a table by group, of the round that
// stands or another one, and why. A switch keeps the numbers off this screen, because a laptop is often mirrored to the wall by mistake.

import { asItStands, createAnnulledNote } from '../../shared/annulled.js';
import { createBars } from '../../shared/bars.js';
import { categoriesOf } from '../../shared/categories.js';
import { createDecision, hasVerdict } from '../../shared/decision.js';
import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { createExplainedList } from '../../shared/explained_list.js';
import { createGroupTable } from '../../shared/group_table.js';
import { barsOf } from '../../shared/in_words.js';
import { isBars } from '../../shared/outcome.js';
import { createOutcomeTables } from '../../shared/outcome_table.js';
import { isByTables } from '../../shared/projects.js';
import { remarksOf } from '../../shared/remarks.js';
import { isWithheld } from '../../shared/result_status.js';
import { isSealed } from '../../shared/secrecy.js';
import { tallyOf } from '../../shared/store.js';
import { roundActs } from './actions.js';
import { setButtons } from '../widgets/button.js';
import { createCategoryBoard } from '../ideas/category_board.jsx';
import { createCovers } from '../ideas/covers.jsx';
import { createIdeas } from '../ideas/ideas.jsx';
import { createMenu } from '../widgets/menu.js';
import { createProjectGrid } from '../projects/grid.jsx';
import { currentItem, roundOf, viewedRound } from '../state/ui.js';

/** @typedef {import('../widgets/button.js').Button} Button */
/** @typedef {import('../../shared/wire.js').Item} Item */

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createLive(desk) {
  const { i18n } = desk;
  const heading = el('h3', { class: 'side-title' }),
    rounds = el('div', { class: 'segments', role: 'group', 'aria-label': i18n.t('rounds') });
  const cuts = el('div', { class: 'segments', role: 'group', 'aria-label': i18n.t('cut') }),
    tools = el('div', { class: 'row' }),
    menu = createMenu();
  const decision = createDecision(i18n),
    bars = createBars(i18n),
    table = createGroupTable(i18n),
    outcome = createOutcomeTables(i18n),
    why = createExplainedList(i18n),
    ideas = createIdeas(desk),
    board = createCategoryBoard(desk),
    covers = createCovers(desk),
    grid = createProjectGrid(desk);
  const remarks = el('ul', { class: 'remarks' }),
    code = el('p', { class: 'check-code' }, el('span'), ' ', el('bdi', { class: 'code' })),
    untold = el('p', { class: 'sealed', 'data-part': 'untold' }),
    annulled = createAnnulledNote(i18n),
    hidden = el('p', { class: 'soft small' }),
    sealed = el('p', { class: 'sealed', 'data-part': 'sealed' }, i18n.t('secret_waits'));
  const common_ground = el('div', { class: 'sealed common-ground', 'data-part': 'common-ground' });
  const why_details = el('details', { class: 'rule-more' }, el('summary', null, i18n.t('how_counted')), why.root);
  const root = el(
    'section',
    { class: 'live', 'aria-label': i18n.t('result') },
    el(
      'header',
      { class: 'live-head' },
      heading,
      rounds,
      cuts,
      el('div', { class: 'row live-tools' }, tools, menu.root),
    ),
    annulled.root,
    sealed,
    hidden,
    decision.root,
    common_ground,
    untold,
    bars.root,
    grid.root,
    ideas.root,
    board.root,
    covers.root,
    outcome.root,
    table.root,
    el('footer', { class: 'live-foot' }, remarks, code, why_details),
  );

  function update() {
    const { state, ui } = desk;
    const plan = currentItem(state, ui);
    setShown(root, plan?.kind === 'vote');
    if (plan?.kind !== 'vote') return grid.update(null, 0);
    const round = viewedRound(plan, ui),
      item = asItStands(plan, round),
      tally = tallyOf(state, item.id, round),
      facts = roundOf(item, round);
    const result = tally?.result ?? null,
      counted = (result?.turnout.ballots ?? 0) > 0 && !isWithheld(tally);
    const status = facts?.status ?? (round === item.round ? item.status : 'closed'),
      final = status === 'closed';
    const by_tables = isByTables(item),
      has_grid = by_tables && status !== 'waiting';
    const shown = counted && !ui.hidden && !by_tables,
      by_group =
        !by_tables && ui.cut === 'groups' && (tally?.groups?.length ?? 0) > 0 && (item.options ?? []).length > 0;
    const has_categories = categoriesOf(item).length > 0;
    annulled.update(item, round);
    grid.update(has_grid && !ui.hidden ? item : null, round);
    setText(
      heading,
      i18n.t(
        by_tables
          ? 'working_groups'
          : status === 'waiting' || (status === 'open' && isSealed(item))
            ? 'the_options'
            : status === 'open'
              ? 'so_far'
              : 'result',
      ),
    );
    setShown(heading, (item.options ?? []).length > 0 || counted);
    drawRounds(item, round);
    drawTools(item, tally, counted);
    menu.update(i18n.t('round_menu', { n: round }), roundActs(desk, plan, round));
    setText(hidden, i18n.t(by_tables ? 'hidden_here_tables' : 'hidden_here'));
    setShown(hidden, ui.hidden && (counted || has_grid));
    setShown(sealed, isSealed(item) && round === item.round);
    setAttr(root, 'data-many', (item.options ?? []).length > 12);
    decision.update(item, ui.hidden || by_tables || !hasVerdict(item, tally) ? null : tally);
    // What is told by tables shows its options as bare rows until there is something to tell.
    const told = shown && !by_group && !has_categories && !isBars(item) && !(tally?.short && !tally.sheet?.tables);
    setShown(bars.root, !has_grid && !by_group && !told && (item.options ?? []).length > 0);
    setShown(outcome.root, told);
    if (told) outcome.update(item, tally, final);
    else bars.update(barsOf(i18n, item, tally, { final, sorted: ui.sorted && shown, shown: shown && isBars(item) }));
    setAttr(bars.root, 'data-waiting', status === 'waiting');
    setShown(table.root, by_group);
    if (by_group)
      table.update({
        item,
        groups: tally?.groups ?? [],
        known: state.workshop?.groups ?? [],
        caption: `${i18n.pick(item.title).text}: ${i18n.t('by_group')}`,
        shown,
      });
    const coming = final && !!tally?.short;
    setText(
      untold,
      coming
        ? i18n.t('whole_coming')
        : result?.untold
          ? i18n.t('untold', { more: result.untold })
          : i18n.t('short_tally'),
    );
    setShown(untold, (shown && !!result?.untold) || (status !== 'waiting' && !by_tables && !!tally?.short));
    ideas.update(item, tally, !ui.hidden && !has_categories);
    board.update(item, tally, !ui.hidden);
    covers.update(item, tally, !ui.hidden);
    const { common, divides, ...explained } = tally?.explained ?? { how: '' };
    const sentences = shown ? [common, divides].flatMap((text) => (text ? [i18n.pick(text)] : [])) : [];
    keyed(
      common_ground,
      sentences,
      ({ text }) => text,
      () => el('p'),
      setWords,
    );
    setShown(common_ground, sentences.length > 0);
    why.update(shown && !by_group && tally?.explained ? explained : null);
    setShown(why_details, !why.root.hidden);
    keyed(
      remarks,
      shown && result ? remarksOf(i18n, item, result) : [],
      (remark) => remark.key,
      () => el('li', { class: 'remark' }),
      (node, remark) => {
        setAttr(node, 'data-tone', remark.tone);
        setText(node, remark.text);
      },
    );
    const check = facts?.check ?? (round === item.round ? item.check : undefined);
    setText(code.children[0], i18n.t('check'));
    setText(code.children[1], check ?? '');
    setShown(code, check !== undefined);
  }

  /** @param {Item} item @param {number} viewed */
  function drawRounds(item, viewed) {
    const known = item.rounds ?? [];
    setShown(rounds, known.length > 1);
    setButtons(
      rounds,
      known.length < 2
        ? []
        : known.map((each) => ({
            act: `round-${each.round}`,
            label: i18n.t(each.round === item.stands ? 'round_stands' : 'round', { n: each.round }),
            on: each.round === viewed,
            run: () => desk.change({ round: each.round }),
          })),
    );
  }

  /** @param {Item} item @param {import('../../shared/wire.js').Tally | null} tally @param {boolean} counted */
  function drawTools(item, tally, counted) {
    const { ui } = desk;
    const has_groups = !isByTables(item) && (tally?.groups?.length ?? 0) > 0 && (item.options ?? []).length > 0;
    setShown(cuts, has_groups);
    setButtons(
      cuts,
      has_groups
        ? [
            { act: 'cut-all', label: i18n.t('cut_all'), on: ui.cut === 'all', run: () => desk.change({ cut: 'all' }) },
            {
              act: 'cut-groups',
              label: i18n.t('by_group'),
              on: ui.cut === 'groups',
              run: () => desk.change({ cut: 'groups' }),
            },
          ]
        : [],
    );
    /** @type {Button[]} */
    const row = [];
    if (counted && ui.cut === 'all' && isBars(item) && !isByTables(item) && !ui.hidden)
      row.push({
        act: 'sort',
        label: i18n.t('sorted'),
        icon: 'list',
        tone: 'quiet',
        on: ui.sorted,
        run: () => desk.change({ sorted: !ui.sorted }),
      });
    if (item.status !== 'waiting')
      row.push({
        act: 'privacy',
        label: i18n.t('privacy'),
        icon: ui.hidden ? 'hidden' : 'eye',
        tone: 'quiet',
        on: ui.hidden,
        run: () => desk.change({ hidden: !ui.hidden }),
      });
    setButtons(tools, row);
  }

  return { root, update };
}
