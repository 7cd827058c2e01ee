// Ideas before they are opened: the question, one closed envelope for each ballot, and under them how many have written and when the
// last one came. Also before voting opens, and between closing and reveal.

import { el, keyed, setAttr, setShown, setText, setVar, svg } from '../shared/dom.js';
import { staysHidden } from '../shared/result_status.js';
import { unit } from './fit.js';
import { createHeading } from './heading.js';
import { turnoutOf } from './scene.js';
import { isStill } from './slide.js';
import { createTurnout } from './turnout.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/store.js').State} State */

const TALL = 2 / 3; // of its width
const GAP = 0.2;
const WIDEST = 15; // in hundredths of the wall's height
const WAVES = 6; // more than so many land several at once: each start and each end of a landing has the wall painted anew
const MOST = 600; // beyond, nobody sees one more; the number tells it
/** The place is parted for so many, so that it is parted anew seldom and the envelopes stay where they came. */
const ROOM = [12, 20, 30, 42, 60, 80, 110, 150, 200, 260, 330, 450, MOST];
const LANDING_MS = 900; // those that came together land one after another within this time

/** For how many envelopes the place is parted. @param {number} people who have written, or could */
export const roomFor = (people) => ROOM.find((most) => most >= people) ?? MOST;

/**
 * In how many columns so many envelopes are largest, and how wide they are then.
 * @param {{wide: number, high: number}} place @param {number} count @param {number} widest @returns {{columns: number, width: number}}
 */
export function partedFor({ wide, high }, count, widest) {
  let best = { columns: 1, width: 0 };
  for (let columns = 1; columns <= count; columns += 1) {
    const rows = Math.ceil(count / columns);
    const across = wide / (columns + GAP * (columns - 1)),
      down = high / (rows * TALL + GAP * (rows - 1));
    const width = Math.min(across, down, widest);
    if (width > best.width) best = { columns, width };
  }
  // Where there is room for more beside each other, the lines are filled.
  const { width } = best;
  return { columns: Math.max(best.columns, Math.floor((wide + GAP * width) / (width * (1 + GAP)))), width };
}

/**
 * When the last one came, in steps that do not hurry anybody.
 * @param {import('../shared/i18n.js').I18n} i18n @param {number} ms ago
 */
export function lastText(i18n, ms) {
  const seconds = Math.floor(ms / 5000) * 5;
  if (seconds < 5) return i18n.t('last_now');
  return seconds < 60
    ? i18n.t('last_seconds', { n: seconds })
    : i18n.t('last_minutes', { n: Math.floor(seconds / 60) });
}

/** @param {Wall} wall */
export function createEnvelopesView(wall) {
  const { i18n, pager } = wall;
  const heading = createHeading(wall);
  const list = el('ol', { class: 'envelopes', 'aria-hidden': 'true' });
  const place = el('div', { class: 'envelopes-place' }, list);
  const turnout = createTurnout(wall, 'hero');
  const last = el('p', { class: 'standing num' }),
    standing = el('p', { class: 'standing' });
  const root = el(
    'article',
    { class: 'vote vote-ideas' },
    heading.root,
    place,
    el('footer', { class: 'vote-foot' }, turnout.root, el('div', { class: 'standing-lines' }, last, standing)),
  );
  let drawn = -1, // none yet: those that are there when the view comes do not land
    parted = 0;

  /** @param {number} room */
  function part(room) {
    parted = room;
    const { columns, width } = partedFor({ wide: place.clientWidth, high: place.clientHeight }, room, WIDEST * unit());
    setVar(list, '--columns', columns);
    setVar(list, '--envelope', `${width.toFixed(2)}px`);
  }

  /** @param {number} count */
  function draw(count) {
    const fresh = drawn < 0 ? 0 : count - drawn,
      together = Math.max(1, fresh / WAVES);
    keyed(
      list,
      Array.from({ length: count }, (_, index) => index),
      String,
      (index) => {
        const node = createEnvelope();
        setAttr(node, 'data-landing', drawn >= 0 && !isStill());
        setVar(node, '--late', `${Math.round((Math.floor((index - drawn) / together) * LANDING_MS) / WAVES)}ms`);
        return node;
      },
    );
    drawn = count;
  }

  return {
    root,
    /** @param {Scene} scene @param {State} state @param {boolean} refit @param {number} came */
    update(scene, state, refit, came) {
      const { room } = state,
        { voted, voters } = turnoutOf(scene, room);
      const is_open = scene.status === 'open',
        ago = room.item === scene.item?.id && room.last !== undefined ? wall.now() - room.last : null;
      pager.set(1);
      heading.update(scene, state, { note: true });
      setAttr(root, 'data-status', scene.status);
      setShown(turnout.root, scene.status !== 'waiting');
      turnout.update(scene, state, came);
      setShown(last, is_open && voted > 0 && ago !== null);
      setText(last, lastText(i18n, ago ?? 0));
      setShown(standing, scene.status === 'closed');
      setText(standing, i18n.t(staysHidden(state, scene.item, scene.tally) ? 'stays_hidden' : 'envelopes_wait'));
      // It is never parted for fewer: people go, and their envelopes stay.
      const needed = Math.max(parted, roomFor(Math.max(voted, is_open ? voters : 0)));
      if (refit || needed > parted) part(needed);
      draw(Math.min(voted, MOST));
    },
  };
}

function createEnvelope() {
  return el(
    'li',
    { class: 'envelope' },
    svg(
      'svg',
      { viewBox: '0 0 48 32' },
      svg('rect', { x: 1, y: 1, width: 46, height: 30, rx: 3 }),
      svg('path', { d: 'M2 3l20 15.5q2 1.500 4 0L46 3' }),
    ),
  );
}
