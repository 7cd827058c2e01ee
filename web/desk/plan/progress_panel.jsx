// The Progress form outside the console, for the projects page.

import { useEffect, useRef, useState } from 'preact/hooks';
import { useI18n } from '../components/context.js';
import { useRefresh } from '../components/hooks.js';
import { openPlanStore } from './context.js';
import { Heading } from './heading.jsx';
import { ProgressForm } from './progress.jsx';
import { PlanProvider } from './provider.jsx';
import { Recovered, UnsavedList } from './unsaved.jsx';

/**
 * @typedef {object} Props
 * @property {import('../start/admin_api.js').AdminApi} api
 * @property {import('../start/admin_api.js').Access} access
 * @property {boolean} [is_archived]
 * @property {string} [focus] the id of a project
 * @property {() => unknown} [onSaved]
 */

/** An archived workshop takes no changes, so it is restored for the moment of a save. @param {Props} props @param {() => Promise<unknown>} save */
async function whileRestored({ api, access, is_archived, onSaved }, save) {
  try {
    if (is_archived) await api.setArchived(access, false);
    await save();
  } finally {
    // If this fails, the workshop only shows among the current ones again.
    if (is_archived) await api.setArchived(access, true).catch(() => {});
    await onSaved?.();
  }
}

/** Each workshop needs its own `key`. @param {Props} props */
export function ProgressPanel(props) {
  const { t } = useI18n(),
    { api, access, focus } = props,
    latest = useRef(props),
    [store] = useState(() => openPlanStore(api, access.code, (save) => whileRestored(latest.current, save)));
  latest.current = props;
  useEffect(() => void store.flush(), [store]);
  useRefresh(store.refresh);
  return (
    <PlanProvider as="div" {...{ store, access }}>
      <div class="field-stack">
        <Heading title={t('strategy_section_progress')} />
        <Recovered />
        <ProgressForm focus={focus} />
        <UnsavedList />
      </div>
    </PlanProvider>
  );
}
