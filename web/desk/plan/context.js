// Gives the components of the Plan mode their store.

import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { openStorage } from '../../shared/storage.js';
import { createAdminApi } from '../start/admin_api.js';
import { createPlanStore } from './store.js';

/** @typedef {{store: import('./store.js').PlanStore, outline: import('./outline.js').Outline, values: import('./outline.js').Values}} Plan */

export const PlanContext = createContext(/** @type {Plan} */ (/** @type {unknown} */ (null)));
export const usePlan = () => useContext(PlanContext);

/** @type {WeakMap<Desk, import('./store.js').PlanStore>} */
const stores = new WeakMap();

/** It goes on saving after the user has left the mode. @param {Desk} desk */
export function planStoreOf(desk) {
  const { strategy } = createAdminApi(desk.i18n, desk.key),
    store =
      stores.get(desk) ??
      createPlanStore(
        { load: () => strategy.read(desk.code), save: (base, set) => strategy.update(desk.code, { base, set }) },
        openStorage(`sawt.desk.plan.${desk.code}.`),
      );
  stores.set(desk, store);
  return store;
}

/** Rows are in the order of their ids. */
export const newRowId = () => Date.now().toString(36) + Math.random().toString(36).slice(2, 6);
