// The numbers of "87 of 142 have voted". Pure.

import { awaitedPapers } from '../shared/awaited_papers.js';
import { electorateOf } from '../shared/electorate.js';
import { countsEveryone } from '../shared/outage.js';
import { turnoutKey, turnoutOf } from './scene.js';

/** @typedef {import('./scene.js').Scene} Scene */

/**
 * The two numbers, and the key of their sentence. A vote with a fixed electorate has the same total while it is open and after the close.
 * @param {Scene} scene @param {import('../shared/store.js').State} state
 */
export function shownTurnout(scene, state) {
  const { voted, voters } = turnoutOf(scene, state.room),
    entitled = scene.item && scene.status === 'open' ? electorateOf(state, scene.item) : null;
  const papers = scene.item && scene.status === 'open' ? awaitedPapers(state, scene.item) : 0;
  const is_outage = scene.status === 'open' && countsEveryone(state, scene.item),
    present = is_outage ? Math.max(voted, state.room.people ?? state.room.voters) : voters + papers;
  if (entitled === null) return { voted, voters: present, key: turnoutKey(scene) };
  return { voted, voters: entitled, key: turnoutKey({ ...scene, status: 'closed' }) };
}
