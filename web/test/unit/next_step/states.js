// The next step in a state that a test spells out.

import { upcomingStep } from '../../../desk/present/next_step.js';
import { firstUi } from '../../../desk/state/ui.js';
import { NOTHING_SEEN } from '../../../shared/seen.js';
import { empty } from '../../../shared/store.js';

export const stateOf = (items, stage, more) => ({
  ...{ ...empty, stage, ...more },
  items: Object.fromEntries(items.map((item) => [item.id, item])),
  order: items.map(({ id }) => id),
});

export const nextStep = (item, stage, items, seen = NOTHING_SEEN, list = []) =>
  upcomingStep(stateOf(items, stage, { questions: { list } }), { ...firstUi({ get: () => undefined }), seen }, item);
