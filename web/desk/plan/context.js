// Gives the plan's components their store.

import { createContext } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { openStorage } from '../../shared/storage.js';
import { useI18n } from '../components/context.js';
import { createAdminApi } from '../start/admin_api.js';
import { createPlanStore } from './store.js';

/**
 * @typedef {object} Plan
 * @property {import('./store.js').PlanStore} store
 * @property {import('../../shared/register_types.d.ts').Register} register
 * @property {import('../start/admin_api.js').Access} access
 * @property {string} lang of the documents
 * @property {(lang: string) => void} setLang
 * @property {(path: string, name: string) => Promise<Blob>} download a Word file in that language
 */

export const PlanContext = createContext(/** @type {Plan} */ (/** @type {unknown} */ (null)));

export function usePlan() {
  const i18n = useI18n();
  return { ...useContext(PlanContext), i18n, t: i18n.t };
}

/**
 * @param {import('../start/admin_api.js').AdminApi} api @param {string} code
 * @param {(save: () => Promise<unknown>) => Promise<unknown>} [around] runs each save
 */
export const openPlanStore = ({ register }, code, around = (save) => save()) =>
  createPlanStore(
    {
      load: (query) => register.read(code, query),
      save: (base, set) => around(() => register.update(code, { base, set })),
    },
    openStorage(`sawt.desk.plan.${code}.`),
  );

/** @type {WeakMap<Desk, import('./store.js').PlanStore>} */
const stores = new WeakMap();

/** It goes on saving after the user has left the mode. @param {Desk} desk */
export function planStoreOf(desk) {
  const store = stores.get(desk) ?? openPlanStore(createAdminApi(desk.i18n, desk.key), desk.code);
  stores.set(desk, store);
  return store;
}

/** Sends what an earlier visit could not, in whichever mode the console is. @param {Desk} desk */
export function sendPlanDrafts(desk) {
  const store = planStoreOf(desk);
  if (store.isSaving()) void store.flush();
}

/** Text in a small form, which survives a reload. @param {string} name @returns {[string, (text: string) => void]} */
export function useKeptText(name) {
  const { storage } = usePlan().store,
    [text, setText] = useState(() => String(storage.get('forms')?.[name] ?? ''));
  /** @param {string} typed */
  function keep(typed) {
    storage.set('forms', { ...storage.get('forms'), [name]: typed || undefined });
    setText(typed);
  }
  return [text, keep];
}

/** Runs one request at a time, and says why it failed. */
export function useTask() {
  const { t } = useI18n(),
    [state, setState] = useState({ busy: false, problem: '' });
  /** @param {() => unknown} task */
  async function run(task) {
    if (state.busy) return;
    setState({ busy: true, problem: '' });
    try {
      await task();
      setState({ busy: false, problem: '' });
    } catch (error) {
      const { reason, message } = /** @type {import('../start/admin_api.js').ApiError} */ (error);
      setState({ busy: false, problem: reason === 'overtaken' ? t('strategy_overtaken') : message });
    }
  }
  return { ...state, run };
}

/** Rows are in the order of their ids. */
export const newId = () => Date.now().toString(36) + Math.random().toString(36).slice(2, 6);
