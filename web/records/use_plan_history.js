import { useEffect, useState } from 'preact/hooks';
import { hasStrategy } from '../shared/purpose.js';
import { openVotes } from '../shared/store.js';

/** @typedef {'approved' | 'tracked' | null} PlanHistory */

/** @param {import('../shared/register_types.d.ts').Register} register @returns {PlanHistory} */
function historyOf({ version, objectives }) {
  if (version) return 'approved';
  return objectives.some(({ projects }) => projects.some(({ updates }) => updates.length > 0)) ? 'tracked' : null;
}

/**
 * Whether the plan has an approved version, or only progress. It is not read again while a vote is open.
 * @param {State} state @param {(route: string) => Promise<File | string>} loadRoute only the first is used
 */
export function usePlanHistory(state, loadRoute) {
  const [load] = useState(() => loadRoute);
  const [history, setHistory] = useState(/** @type {PlanHistory} */ (null));
  const has_strategy = hasStrategy(state),
    entry = openVotes(state).length > 0 ? 0 : state.entry;
  useEffect(() => {
    let is_current = true;
    async function read() {
      const file = await load('register'),
        text = typeof file === 'string' ? '' : await file.text();
      if (text && is_current) setHistory(historyOf(JSON.parse(text)));
    }
    if (has_strategy) void read();
    return () => void (is_current = false);
  }, [has_strategy, entry, load]);
  return history;
}
