// Everything that was set up for a workshop. Snapshots are compared whole, so a new setting needs no change here.

import { cardCodes } from '../room/audience.mjs';

/** @param {import('./workshop.mjs').Workshop} workshop */
export async function settingsOf(workshop) {
  const agenda = JSON.parse(await workshop.get('agenda.json?as=repeat')),
    state = await workshop.state(),
    images = {};
  for (const hash of new Set(JSON.stringify(agenda).match(/\b[\da-f]{64}\b/g)))
    images[hash] = await workshop.get(`images/${hash}`).then(
      (bytes) => bytes.length,
      () => 'missing',
    );
  return {
    agenda,
    state,
    images,
    cards: await cardCodes(workshop.running),
    roster: JSON.parse(await workshop.get('roster')).rows,
  };
}

/** A copy of the snapshot without the values at these paths. */
function except(snapshot, paths) {
  const copy = structuredClone(snapshot);
  for (const path of paths) {
    const keys = path.split('.'),
      last = keys.pop();
    delete keys.reduce((value, key) => value?.[key], copy)?.[last];
  }
  return copy;
}

/** Runs `change`, and reports each setting that is different afterwards. @param {string[]} [may_differ] paths */
export async function keepsSettings(workshop, what, change, may_differ = []) {
  const before = except(await settingsOf(workshop), may_differ);
  await change();
  workshop.faults.compare('settings', `after ${what}, `, except(await settingsOf(workshop), may_differ), before);
}
