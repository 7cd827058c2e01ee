// Leads the sample workshop with nothing but the Space key.

import { until } from '../../support/until.mjs';

/** What a press can change. */
function progress() {
  const main = document.querySelector('[data-pane="now"] .button-act'),
    is_merging = !!document.querySelector('[data-dialog="sort"][open]');
  return JSON.stringify({
    act: is_merging ? 'merging' : main?.dataset.act,
    label: main?.textContent,
    item: document.querySelector('[data-item-now]')?.dataset.itemNow,
    is_busy: !!main?.matches('[aria-busy="true"]'),
  });
}

const WRITERS = { 'sample-groups': 5 };

async function everyoneHasVoted(running, id) {
  const { ballots } = JSON.parse(await running.read(`round?item=${id}&round=1`));
  return ballots >= (WRITERS[id] ?? 40);
}

/**
 * Returns the number of presses until the projector shows the plan.
 * @param {(step: {act: string, item: string}) => Promise<unknown>} [beforePress]
 */
export async function leadSample(desk, stage, running, beforePress = async () => {}) {
  const now = async () => JSON.parse(await desk.page.eval(progress));
  for (let presses = 1; presses < 60; presses += 1) {
    const step = await now();
    if (step.act === 'close')
      await until(`everyone has voted in ${step.item}`, () => everyoneHasVoted(running, step.item));
    await beforePress(step);
    await desk.keyUntil({ key: ' ', code: 'Space', stays: true }, async () => {
      const next = await now();
      return !next.is_busy && next.label + next.act + next.item !== step.label + step.act + step.item;
    });
    if (step.act === 'to-plan') {
      await stage.shows({ view: 'plan' });
      return presses;
    }
  }
  return Infinity;
}
