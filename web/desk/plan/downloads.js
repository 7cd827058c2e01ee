// The console's downloads. People sign a printed strategy first and record that later, so its state is remembered.

import { createDownloads } from '../../records/downloads.js';
import { hasStrategy } from '../../shared/purpose.js';
import { planStoreOf } from './context.js';
import { unchangedVersion } from './register.js';

const KEY = 'download';

/** @param {import('./store.js').PlanStore} store @returns {{entry: number, content: string, day: string} | null} */
export const lastDownload = ({ storage }) => storage.get(KEY);

/** @param {Desk} desk @returns {ReturnType<typeof createDownloads>} */
export function consoleDownloads(desk) {
  const downloads = createDownloads(desk);
  return {
    ...downloads,
    async save(format, state, report, choices) {
      if (!['plan', 'strategy-slides'].includes(format) || !hasStrategy(state))
        return downloads.save(format, state, report, choices);
      const store = planStoreOf(desk);
      await store.flush();
      const plan = store.register(),
        version = choices?.as_adopted ? undefined : await unchangedVersion(store),
        problem = await downloads.save(format, state, report, { ...choices, version });
      if (format === 'plan' && plan && !problem && !(choices?.as_adopted && plan.version))
        store.storage.set(KEY, { entry: plan.plan_entry, content: plan.content, day: plan.today });
      return problem;
    },
  };
}
