// Shows who else is still at work, so that the facilitator does not move on without them.

import { useDesk } from '../components/context.js';

export function Colleagues() {
  const { t, i18n, state, colleagues } = useDesk();
  // Whoever has a board open without an idea in hand has finished.
  const lines = colleagues()
    .filter(({ task, detail }) => task !== 'sorting' || detail)
    .map(({ role, task, item = '' }) =>
      t(`at_work_${task}`, { who: t(`at_work_${role}`), title: i18n.pick(state.items[item]?.title).text }),
    );
  if (lines.length === 0) return null;
  return (
    <ul class="colleagues small" data-part="colleagues">
      {lines.map((line, at) => (
        <li key={at}>{line}</li>
      ))}
    </ul>
  );
}
