// What the start page knows of the server. It is the host of the page's components and dialogs.

import { createAdminApi } from './admin_api.js';
import { watchServer } from './server_watch.js';

/**
 * @typedef {object} StartState
 * @property {Listed[] | null} workshops null without the admin key
 * @property {import('./admin_api.js').AppStatus | null} app
 * @property {import('./admin_api.js').Connection | null} connection
 * @property {import('./admin_api.js').Online | null} online null on a server with a public address of its own
 * @property {string} problem
 * @property {boolean} is_gone the server does not answer
 * @property {boolean} has_quit
 */
/** @typedef {ReturnType<typeof createStartPage>} StartPage */

/** @param {I18n} i18n @param {string} key */
export function createStartPage(i18n, key) {
  const api = createAdminApi(i18n, key);
  /** @type {StartState} */
  const state = {
    workshops: null,
    app: null,
    connection: null,
    online: null,
    problem: '',
    is_gone: false,
    has_quit: false,
  };
  /** @type {Set<() => void>} */
  const listeners = new Set();
  /** @type {(() => void) | undefined} */
  let stopWatching;

  /** @param {Partial<StartState>} part */
  function change(part) {
    Object.assign(state, part);
    for (const listener of listeners) listener();
  }

  /** @param {boolean} is_gone */
  function onGone(is_gone) {
    change({ is_gone });
    if (!is_gone) void load();
  }

  /** @param {import('./admin_api.js').Connection} connection */
  async function onStatus(connection) {
    change({ connection });
    const before = state.online;
    if (!before || before.state === 'off') return;
    const online = await api.online().catch(() => before);
    if (state.online === before) change({ online }); // else a change has answered meanwhile
  }

  async function load() {
    if (key === '') return change({ problem: i18n.t('lobby_key') });
    try {
      const { workshops, desktop_app, connection_check, online_access } = await api.overview();
      const [app, connection, online] = await Promise.all([
        desktop_app ? api.app.status() : null,
        connection_check ? api.connection() : null,
        online_access ? api.online() : null,
      ]);
      if (connection) stopWatching ??= watchServer(api, { onStatus, onGone });
      return change({ workshops, app, connection, online, problem: '' });
    } catch (error) {
      return change({ problem: /** @type {Error} */ (error).message });
    }
  }

  return {
    ...{ i18n, t: i18n.t, api, state, change, load },
    /** @param {() => void} listener */
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    async quit() {
      await api.app.quit();
      stopWatching?.();
      change({ has_quit: true });
    },
  };
}
