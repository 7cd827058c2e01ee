// What can be turned on the wall: which view, how a result is told, the page, and the switches. Each names what it wants, so a second
// desk or a repeated message does no harm.

import { chartsFor } from '../editor/chart_types.js';
import { secrecyOf } from '../../shared/secrecy.js';
import { isByTables } from '../../shared/projects.js';
import { isCards } from '../../shared/stacks.js';
import { isShown } from '../state/steps.js';
import { hasPlan, viewedRound } from '../state/ui.js';

/** @typedef {import('../components/button.jsx').ButtonProps} Button */
/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('../../shared/wire.js').Item} Item */

/** @param {Desk} desk @param {Item | null} item @returns {Button[]} */
export function viewButtons(desk, item) {
  const { i18n, state, commands } = desk,
    { stage } = state;
  const shown = item !== null && isShown(item, stage),
    secret = secrecyOf(item) === 'secret';
  /** @type {Button[]} */
  const by_group =
    item?.kind === 'vote' && !secret && !isCards(item) && !isByTables(item) && (state.workshop?.groups.length ?? 0) > 0
      ? [
          {
            act: 'show-groups',
            label: i18n.t('by_group'),
            on: shown && stage.view === 'groups',
            run: () => commands.show(item, 'groups', viewedRound(item, desk.ui)),
          },
        ]
      : [];
  return [
    {
      act: 'show-item',
      label: i18n.t('view_item'),
      on: shown && stage.view === 'item',
      off: !item,
      run: () => item && commands.show(item, 'item', viewedRound(item, desk.ui)),
    },
    ...by_group,
    {
      act: 'show-join',
      label: i18n.t('view_join'),
      on: stage.view === 'join',
      run: () => desk.perform({ do: 'show', view: 'join' }),
    },
    ...(hasPlan(state)
      ? [
          {
            act: 'show-plan',
            label: i18n.t('view_plan'),
            cap: 'P',
            on: stage.view === 'plan',
            run: () => commands.run('plan'),
          },
        ]
      : []),
    {
      act: 'show-black',
      label: i18n.t('view_black'),
      cap: 'B',
      on: stage.view === 'black',
      run: () => commands.run('black'),
    },
  ];
}

/** How a result is told, and the switches of the wall. Each is offered only while it applies. @param {Desk} desk @returns {{faces: Button[], switches: Button[]}} */
export function lookButtons(desk) {
  const { i18n, state, commands } = desk,
    { stage } = state,
    { working, explained, cards, sorted } = desk.ui.seen,
    results = desk.ui.seen.results && !cards;
  /** @type {[NonNullable<import('../../shared/wire.js').Stage['face']>, string, boolean][]} */
  const known = [
    ['picture', 'wall_picture', true],
    ['table', 'tool_table', true],
    ['working', 'tool_working', working],
    ['explained', 'wall_explained', explained],
  ];
  const there = known.filter(([, , has]) => results && has),
    face = there.find(([name]) => name === stage.face)?.[0] ?? 'picture';
  const item = state.items[stage.item ?? ''],
    charts = chartsFor(item?.method ?? '');
  /** @type {Button[]} */
  const switches = [
    {
      act: 'wall-chart',
      label: i18n.t('wall_chart', { chart: i18n.t(`chart_${item?.chart ?? 'automatic'}`) }),
      icon: 'vote',
      off: !results || charts.length === 0,
      run: () => desk.perform({ do: 'chart', item: item.id, chart: charts[charts.indexOf(item.chart ?? '') + 1] }),
    },
    {
      act: 'wall-sorted',
      label: i18n.t('sorted'),
      icon: 'list',
      on: sorted,
      off: !results,
      run: () => desk.perform({ do: 'show', order: sorted ? 'paper' : 'ranked' }),
    },
    {
      act: 'qr',
      label: i18n.t('stage_qr'),
      icon: 'qr',
      cap: 'Q',
      on: stage.qr,
      run: () => commands.run('qr'),
    },
    {
      act: 'freeze',
      label: i18n.t('stage_freeze'),
      icon: 'freeze',
      cap: 'Z',
      on: stage.frozen,
      off: item?.kind !== 'vote',
      run: () => commands.run('freeze'),
    },
    {
      act: 'wall-corner',
      label: i18n.t('wall_corner'),
      icon: 'corner',
      on: stage.corner !== false,
      run: () => desk.perform({ do: 'show', corner: stage.corner === false }),
    },
    {
      act: 'wall-theme',
      label: i18n.t('wall_dark'),
      icon: 'moon',
      on: stage.theme === 'dark',
      run: () => desk.perform({ do: 'show', theme: stage.theme === 'dark' ? 'light' : 'dark' }),
    },
    {
      act: 'wall-contrast',
      label: i18n.t('wall_contrast'),
      icon: 'sun',
      on: stage.theme === 'contrast',
      run: () => desk.perform({ do: 'show', theme: stage.theme === 'contrast' ? 'light' : 'contrast' }),
    },
  ];
  return {
    faces: there.map(([name, label]) => ({
      act: `face-${name}`,
      label: i18n.t(label),
      on: face === name,
      run: () => desk.perform({ do: 'show', face: name }),
    })),
    switches: switches.filter(({ off }) => !off).map((button) => ({ ...button, tone: 'quiet' })),
  };
}

/** Through the pages of what is on the wall, while it has several; else through the agenda. @param {Desk} desk @returns {Button[]} */
export function pageButtons(desk) {
  const { i18n, commands } = desk,
    { page, pages, story } = desk.ui.seen;
  if (pages < 2)
    return [
      {
        id: 'back',
        act: 'previous',
        label: i18n.t('nav_previous'),
        icon: 'back',
        tone: 'quiet',
        run: () => commands.run('previous'),
      },
      {
        id: 'on',
        act: 'forward',
        label: i18n.t('nav_next'),
        icon: 'next',
        tone: 'quiet',
        run: () => commands.run('next'),
      },
    ];
  const turn = (/** @type {number} */ to) => () => desk.perform({ do: 'show', page: to });
  return [
    {
      id: 'back',
      act: 'page-back',
      label: i18n.t(story ? 'tool_back' : 'tool_page_back'),
      icon: 'back',
      tone: 'quiet',
      off: page === 1,
      run: turn(page - 1),
    },
    {
      id: 'on',
      act: 'page-next',
      label: i18n.t(story ? 'tool_next' : 'tool_page_next'),
      icon: 'next',
      tone: 'quiet',
      off: page === pages,
      run: turn(page + 1),
    },
  ];
}
