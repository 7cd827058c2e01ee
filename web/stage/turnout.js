// "87 of 142 have voted": the number large, its sentence beside it, a meter under both. Made twice: as the heart of the
// wall while results are hidden, and small at the side while bars are shown.

import { channelWords } from '../shared/channels.js';
import { el, setAttr, setShown, setText, setVar } from '../shared/dom.js';
import { electorateOf } from '../shared/electorate.js';
import { percentOf } from './pictures/told.js';
import { turnoutKey, turnoutOf } from './scene.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */

/**
 * The two numbers, and the key of their sentence. A vote with a fixed electorate has the same total while it is open and after the close.
 * @param {Scene} scene @param {import('../shared/store.js').State} state
 */
export function shownTurnout(scene, state) {
  const { voted, voters } = turnoutOf(scene, state.room),
    entitled = scene.item && scene.status === 'open' ? electorateOf(state, scene.item) : null;
  if (entitled === null) return { voted, voters, key: turnoutKey(scene) };
  return { voted, voters: Math.max(voted, entitled), key: turnoutKey({ ...scene, status: 'closed' }) };
}

/** @param {Wall} wall @param {'hero'|'side'} size */
export function createTurnout({ i18n }, size) {
  const number = el('b', { class: 'turnout-number num' });
  const rest = el('span', { class: 'turnout-rest' });
  const fill = el('span', { class: 'meter-fill' });
  const channels = el('p', { class: 'turnout-channels' });
  const since = el('p', { class: 'turnout-since' });
  const since_number = el('b', { class: 'num', dir: 'ltr' });
  const since_rest = el('span');
  since.append(since_number, ' ', since_rest);
  const line = el('p', { class: 'turnout-line' }, number, ' ', rest);
  const root = el(
    'div',
    { class: `turnout turnout-${size}` },
    line,
    el('div', { class: 'meter', 'aria-hidden': 'true' }, fill),
    channels,
    since,
  );
  return {
    root,
    /** @param {Scene} scene @param {import('../shared/store.js').State} state @param {number} came ballots since the freeze */
    update(scene, state, came) {
      const { voted, voters, key } = shownTurnout(scene, state);
      const is_open = scene.status === 'open',
        nobody = is_open && voters === 0;
      setText(number, nobody ? '' : i18n.number(voted));
      const final = scene.view === 'closed' && voters > 0;
      const says = nobody ? i18n.t('nobody_here') : i18n.t(key, { n: voted, voters });
      setText(rest, final ? `${says} (${percentOf(i18n, voted, voters)})` : says);
      setAttr(root, 'data-fact', final ? 'turnout' : null);
      setAttr(root, 'data-voted', voted);
      setAttr(root, 'data-voters', voters);
      setText(channels, channelWords(i18n, scene.tally?.channels));
      setShown(channels, scene.tally?.channels !== undefined);
      setVar(fill, '--v', voters > 0 ? (voted / voters).toFixed(4) : '0');
      setShown(since, scene.frozen);
      if (!scene.frozen) return;
      setText(since_number, came > 0 ? `+${i18n.number(came)}` : '');
      setText(since_rest, came > 0 ? i18n.t('since', { n: came }) : i18n.t('frozen'));
      setAttr(since, 'data-since', came);
    },
  };
}
