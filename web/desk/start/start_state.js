// What the start page knows of the server. It is the host of the page's components and dialogs.

import { createAdminApi } from './admin_api.js';
import { rememberHome } from './home.js';
import { watchServer } from './server_watch.js';

/** @typedef {{view: string, workspace: string, workshop: string}} Place what the page shows, as in its address; "" for the list of workshops, or for all */
/**
 * @typedef {object} StartState
 * @property {Listed[] | null} workshops null without a key that works
 * @property {import('./admin_api.js').Workspace[]} workspaces
 * @property {import('./admin_api.js').Overview['role']} role
 * @property {string} label of the access link
 * @property {Place} place
 * @property {import('./admin_api.js').AppStatus | null} app
 * @property {boolean} can_back_up
 * @property {import('./admin_api.js').Connection | null} connection
 * @property {import('./admin_api.js').Online | null} online null on a server with a public address of its own
 * @property {string} problem
 * @property {boolean} is_gone the server does not answer
 * @property {boolean} has_quit
 */
/** @typedef {ReturnType<typeof createStartPage>} StartPage */

/** @returns {Place} */
function placeInAddress() {
  const query = new URLSearchParams(location.search);
  return {
    view: query.get('view') ?? '',
    workspace: query.get('workspace') ?? '',
    workshop: query.get('workshop') ?? '',
  };
}

/** The address of a place on this page. @param {Partial<Place>} place */
export function addressOf(place) {
  const query = String(new URLSearchParams(Object.entries(place).filter(([, value]) => value)));
  return location.pathname + (query && `?${query}`) + location.hash;
}

/** @param {I18n} i18n @param {string} key */
export function createStartPage(i18n, key) {
  const api = createAdminApi(i18n, key);
  /** @type {StartState} */
  const state = {
    workshops: null,
    workspaces: [],
    role: 'viewer',
    label: '',
    place: placeInAddress(),
    app: null,
    can_back_up: false,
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

  /** @param {boolean} is_quiet a server that does not answer leaves the page as it is */
  async function read(is_quiet) {
    if (key === '')
      return change({ problem: i18n.t(location.pathname.startsWith('/desk') ? 'lobby_key' : 'link_invalid') });
    try {
      const {
        workshops,
        workspaces,
        role,
        label = '',
        desktop_app,
        backup: can_back_up = false,
        connection_check,
        online_access,
      } = await api.overview();
      const [app, connection, online] = await Promise.all([
        desktop_app ? api.app.status() : null,
        connection_check ? api.connection() : null,
        online_access ? api.online() : null,
      ]);
      if (connection) stopWatching ??= watchServer(api, { onStatus, onGone });
      if (role !== 'viewer') rememberHome();
      const is_known = workspaces.some(({ id }) => id === state.place.workspace),
        place = is_known ? state.place : { ...state.place, workspace: '' };
      return change({ workshops, workspaces, role, label, place, app, can_back_up, connection, online, problem: '' });
    } catch (error) {
      const { message, reason } = /** @type {import('./admin_api.js').ApiError} */ (error);
      if (reason === 'wrong-key') return change({ problem: message, workshops: null });
      return is_quiet ? undefined : change({ problem: message });
    }
  }
  const load = () => read(false);

  addEventListener('popstate', () => change({ place: placeInAddress() }));

  return {
    ...{ i18n, t: i18n.t, api, state, change, load },
    /** Others may have changed the list, or revoked the link. */
    refresh: () => state.workshops && !state.has_quit && read(true),
    /** @param {Partial<Place>} place */
    go(place) {
      history.pushState(null, '', addressOf(place));
      change({ place: placeInAddress() });
    },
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
