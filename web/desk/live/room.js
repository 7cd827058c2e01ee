// The room at the end side: how many have voted, who is still missing by group, whether everything is saved.

import { channelWords } from '../../shared/channels.js';
import { el, keyed, setAttr, setShown, setText, setVar, setWords } from '../../shared/dom.js';
import { groupName } from '../../shared/group_table.js';
import { isByTables } from '../../shared/projects.js';
import { secrecyOf } from '../../shared/secrecy.js';
import { tallyOf } from '../../shared/store.js';
import { createDoor } from '../access/door.js';
import { missingWords, turnoutOf } from '../state/turnout.js';
import { currentItem, viewedRound } from '../state/ui.js';
import { verbOf } from '../state/verbs.js';

/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {{id: string, name: import('../../shared/dom.js').Words, voted: number, of: number}} Group */

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createRoom(desk) {
  const { i18n } = desk;
  const voted = el('b', { class: 'big-number num' }),
    of = el('span'),
    meter = el('span', { class: 'meter' }, el('span', { class: 'meter-fill' }));
  const missing = el('p', { class: 'soft small' }),
    channels = el('p', { class: 'small', 'data-part': 'channels' }),
    cards = el('p', { class: 'small', 'data-part': 'cards' }),
    late = el('p', { class: 'small late' });
  const groups = el('ul', { class: 'group-list' });
  const unrecorded = el('p', { class: 'soft small', 'data-part': 'unrecorded' }, i18n.t('secret_groups'));
  const by_group = el(
    'section',
    { class: 'room-part' },
    el('h2', { class: 'visually-hidden' }, i18n.t('by_group')),
    unrecorded,
    groups,
  );
  const facts = el('dl', { class: 'facts' }),
    alone = el('p', { class: 'small late', role: 'alert', 'data-part': 'alone' });
  const door = createDoor(desk);
  const root = el(
    'section',
    { class: 'room', 'aria-label': i18n.t('room'), 'data-pane': 'room', tabindex: 0 },
    el(
      'section',
      { class: 'room-part', 'data-part': 'turnout' },
      el('h2', { class: 'side-title' }, i18n.t('have_voted')),
      el('p', { class: 'big' }, voted, ' ', of),
      meter,
      channels,
      missing,
      late,
      cards,
    ),
    by_group,
    el(
      'section',
      { class: 'room-part room-health' },
      el('h2', { class: 'visually-hidden' }, i18n.t('room')),
      alone,
      door.root,
      facts,
    ),
  );

  function update() {
    const { state } = desk;
    const { room, stage } = state;
    const item = currentItem(state, desk.ui);
    const vote = item?.kind === 'vote' ? item : null;
    const turnout = vote && turnoutOf(state, vote, viewedRound(vote, desk.ui));
    setText(voted, i18n.number(turnout?.voted ?? room.connected));
    setText(of, turnout ? i18n.t(turnout.here ? 'of_here' : 'of_voters', { n: turnout.of }) : '');
    setText(root.querySelector('.side-title') ?? voted, i18n.t(vote ? verbOf(vote, 'have_voted') : 'connected'));
    setShown(meter, vote !== null);
    setVar(
      /** @type {HTMLElement} */ (meter.firstElementChild),
      '--v',
      turnout ? ratioOf(turnout.voted, turnout.of) : '0',
    );
    setText(channels, channelWords(i18n, turnout?.channels));
    setShown(channels, turnout?.channels !== undefined);
    setText(missing, vote && turnout ? missingWords(i18n, vote, turnout) : '');
    setShown(missing, vote?.status === 'open');
    const frozen = stage.frozen && vote !== null && stage.item === vote.id && stage.round === vote.round,
      since = (vote && tallyOf(state, vote.id)?.since) ?? 0;
    setText(
      late,
      frozen ? `${i18n.t('frozen_now')} · ${since > 0 ? i18n.t('since', { n: since }) : i18n.t('since_none')}` : '',
    );
    setAttr(late, 'data-since', frozen ? since : null);
    setShown(late, frozen);
    setText(cards, room.cards ? i18n.t('cards_in_use', room.cards) : '');
    setShown(cards, room.cards !== undefined);
    const secret = secrecyOf(vote) === 'secret';
    setShown(unrecorded, secret);
    drawGroups(secret || isByTables(vote) || vote?.status === 'waiting' ? null : vote); // how many are there of each group is all that is known then
    drawFacts(vote !== null);
    door.update();
    setText(alone, state.join?.alone ? i18n.t('alone') : '');
    setShown(alone, state.join?.alone === true);
  }

  /** @param {Item | null} vote */
  function drawGroups(vote) {
    const rows = groupsOf(desk, vote);
    setShown(by_group, rows.length > 0);
    keyed(
      groups,
      rows,
      (row) => row.id,
      () =>
        el(
          'li',
          { class: 'group' },
          el('bdi', { class: 'group-name' }),
          el('span', { class: 'group-count small num' }, el('span'), el('b', { class: 'group-left' })),
          el('span', { class: 'meter' }, el('span', { class: 'meter-fill' })),
        ),
      (node, row) => {
        const [name, facts, bar] = node.children,
          [count, left] = facts.children;
        setAttr(node, 'data-group', row.id);
        setWords(name, row.name);
        setText(count, vote ? i18n.t('n_of_m', { a: row.voted, b: row.of }) : i18n.number(row.of));
        setShown(bar, vote !== null);
        setVar(/** @type {HTMLElement} */ (bar.firstElementChild), '--v', ratioOf(row.voted, row.of));
        const open = vote?.status === 'open' && row.of > 0;
        setText(left, open ? (row.voted >= row.of ? '✓' : i18n.t('n_left', { n: row.of - row.voted })) : '');
        setAttr(left, 'aria-label', open && row.voted >= row.of ? i18n.t('all_voted') : null);
        setShown(left, open);
        setAttr(node, 'data-all', open && row.voted >= row.of);
      },
    );
  }

  /** Saving is always shown, the connection only when it is in trouble. @param {boolean} voting else the large number is that of the connected */
  function drawFacts(voting) {
    const { room } = desk.state;
    const delay = desk.latency();
    const linked = desk.ui.link.phase === 'open';
    /** @type {{id: string, term: string, value: string, tone: string}[]} */
    const rows = [
      { id: 'connected', term: i18n.t('connected'), value: i18n.number(room.connected), tone: '' },
      {
        id: 'behind',
        term: i18n.t('behind'),
        value: i18n.number(room.behind ?? 0),
        tone: (room.behind ?? 0) * 20 > room.connected ? 'wait' : '',
      },
      {
        id: 'saving',
        term: i18n.t('log'),
        value: i18n.t(room.saving ? 'saved' : 'unsaved'),
        tone: room.saving ? 'good' : 'bad',
      },
      {
        id: 'link',
        term: i18n.t('link'),
        value: i18n.t(linked ? 'linked' : 'unlinked'),
        tone: linked ? 'good' : 'wait',
      },
      {
        id: 'latency',
        term: i18n.t('latency'),
        value: delay === null ? '–' : i18n.t('ms', { n: delay }),
        tone: delay !== null && delay > 800 ? 'wait' : '',
      },
    ];
    keyed(
      facts,
      rows.filter(({ id, tone }) => (id === 'connected' ? voting : id === 'saving' || tone === 'wait')),
      (row) => row.id,
      () => el('div', null, el('dt'), el('dd', { class: 'num' })),
      (node, row) => {
        setAttr(node, 'data-fact', row.id);
        setAttr(node, 'data-tone', row.tone || null);
        setText(node.children[0], row.term);
        setText(node.children[1], row.value);
      },
    );
  }

  return { root, update };
}

/**
 * By group, how many have voted: while voting is open of those who are here, afterwards of those who could vote then. Small groups that
 * stand together are one row.
 * @param {import('../state/context.js').Desk} desk @param {Item | null} vote @returns {Group[]}
 */
function groupsOf({ i18n, state, ui }, vote) {
  const { room, workshop } = state,
    known = workshop?.groups ?? [],
    of_room = room.groups ?? [];
  const nameOf = (/** @type {string} */ id) => i18n.pick(known.find((group) => group.id === id)?.name ?? id);
  if (!vote) return of_room.map(({ id, connected }) => ({ id, name: nameOf(id), voted: 0, of: connected }));
  if (vote.status === 'open' && room.item === vote.id)
    return of_room.map(({ id, voters, voted = 0, here = voters }) => ({
      id,
      name: nameOf(id),
      voted,
      of: Math.max(voted, workshop?.self_paced ? voters : here),
    }));
  const parts = tallyOf(state, vote.id, viewedRound(vote, ui))?.groups ?? [],
    told = new Set(parts.flatMap(({ id, merged = [] }) => [id, ...merged]));
  if (parts.length === 0) return [];
  return [
    ...parts.map((part) => ({
      id: part.id,
      name: { text: groupName(i18n, part, known).name, lang: '', dir: 'auto' },
      voted: part.ballots,
      of: part.voters,
    })),
    ...known
      .filter(({ id }) => !told.has(id))
      .map(({ id }) => ({ id, name: nameOf(id), voted: 0, of: of_room.find((group) => group.id === id)?.voters ?? 0 })),
  ];
}

/** @param {number} part @param {number} whole */
function ratioOf(part, whole) {
  return whole > 0 ? Math.min(1, part / whole).toFixed(4) : '0';
}
