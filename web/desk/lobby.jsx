// The start page: the workshops on this server, the form that creates one, the connection check and the desktop app's
// controls. It needs the admin key.

import { languageSelect } from '../shared/controls.js';
import { el, setAttr, setShown, setText } from '../shared/dom.js';
import { icon } from '../shared/icons.js';
import { markElement } from '../shared/mark.js';
import { nameTab } from '../shared/tab.js';
import { cleanPasted } from '../shared/text_input.js';
import { createAdminApi } from './start/admin_api.js';
import { createConnectionBar } from './start/connection_bar.jsx';
import { createAppButtons, createAppFooter, createStoppedPage } from './start/desktop_app.jsx';
import { createNewWorkshopForm } from './start/new_workshop.jsx';
import { watchServer } from './start/server_watch.js';
import { createWorkshopList } from './start/workshop_list.jsx';

/**
 * @param {object} place
 * @param {HTMLElement} place.root
 * @param {string} place.key
 * @param {import('../shared/i18n.js').I18n} place.i18n
 * @param {ReturnType<typeof import('../shared/theme.js').createTheme>} place.theme
 */
export function openLobby({ root, key, i18n, theme }) {
  const api = createAdminApi(i18n, key);
  /** @type {import('./start/admin_api.js').Listed[] | null} */
  let workshops = null;
  /** @type {import('./start/admin_api.js').AppStatus | null} */
  let app = null;
  /** @type {import('./start/admin_api.js').Connection | null} */
  let connection = null;
  /** @type {ReturnType<typeof createConnectionBar> | null} */
  let connection_bar = null;
  /** @type {(() => void) | null} */
  let stopWatching = null;
  let problem = '';
  let is_gone = false;
  let has_quit = false;
  const gone = el('p', { class: 'wrong', role: 'alert', 'data-part': 'server-gone' });

  async function load() {
    problem = key === '' ? i18n.t('lobby_key') : '';
    try {
      if (key !== '') await fetchAll();
    } catch (error) {
      problem = /** @type {Error} */ (error).message;
    }
    draw();
  }

  async function fetchAll() {
    const overview = await api.overview();
    [app, connection] = await Promise.all([
      overview.desktop_app ? api.app.status() : null,
      overview.connection_check ? api.connection() : null,
    ]);
    ({ workshops } = overview);
    if (connection) stopWatching ??= watchServer(api, { onStatus, onGone });
  }

  /** @param {import('./start/admin_api.js').Connection} status */
  function onStatus(status) {
    connection = status;
    connection_bar?.update(status);
  }

  /** @param {boolean} now */
  function onGone(now) {
    is_gone = now;
    // Nothing in this dialog is true any more, and it would cover the message.
    if (is_gone)
      /** @type {HTMLDialogElement | null} */ (document.querySelector('[data-dialog="connection"]'))?.close();
    showGone();
    if (!is_gone) void load();
  }

  function showGone() {
    setText(gone, is_gone ? i18n.t('server_gone') : '');
    if (connection_bar) setShown(connection_bar.root, !is_gone);
  }

  function onQuit() {
    has_quit = true;
    stopWatching?.();
    draw();
    // Once the dialog has closed, so that a screen reader announces the heading.
    setTimeout(() => root.querySelector('h1')?.focus());
  }

  function draw() {
    setAttr(document.body, 'data-view', has_quit ? 'stopped' : 'lobby');
    nameTab(i18n.t(has_quit ? 'app_stopped' : 'lobby'));
    if (has_quit) {
      root.replaceChildren(createStoppedPage(i18n));
      return;
    }
    connection_bar = connection && createConnectionBar(i18n, connection);
    showGone();
    const shows_archived = root.querySelector('[data-part="archived"][open]') !== null;
    root.replaceChildren(
      el(
        'div',
        { class: 'lobby' },
        el(
          'header',
          { class: 'lobby-head' },
          markElement(),
          el('h1', null, i18n.t('lobby')),
          app && createAppButtons(i18n, api, { onQuit, onRestored: load }),
          el(
            'div',
            { class: 'head-end' },
            languageSelect(i18n),
            el(
              'button',
              {
                type: 'button',
                class: 'icon-button',
                'data-act': 'theme',
                'aria-label': i18n.t(theme.current === 'dark' ? 'theme_light' : 'theme_dark'),
                onclick: () => {
                  theme.toggle();
                  draw();
                },
              },
              icon(theme.current === 'dark' ? 'sun' : 'moon'),
            ),
          ),
        ),
        el(
          'main',
          { class: 'lobby-main' },
          el('p', { class: 'wrong', role: 'alert' }, problem),
          gone,
          connection_bar?.root,
          app?.keeps_awake === false &&
            el('p', { class: 'start-warning small', 'data-part': 'may-sleep' }, i18n.t('app_may_sleep')),
          workshops === null && unlock(),
          !!workshops?.length && createWorkshopList({ i18n, api, reload: load }, workshops, shows_archived),
          workshops && createNewWorkshopForm(i18n, api, workshops.length === 0),
        ),
        app && createAppFooter(i18n, app),
      ),
    );
  }

  /** Without the right key in the address, it can be typed. */
  function unlock() {
    const field = el('input', {
      class: 'input',
      id: 'admin-key',
      dir: 'ltr',
      autocomplete: 'off',
      spellcheck: 'false',
      'data-field': 'key',
    });
    return el(
      'form',
      {
        class: 'lobby-new card',
        onsubmit: (/** @type {Event} */ event) => {
          event.preventDefault();
          // The whole link may be pasted too.
          location.hash = `key=${cleanPasted(field.value).replace(/^.*#key=/u, '')}`;
        },
      },
      el('label', { for: field.id }, el('h2', null, i18n.t('admin_key'))),
      el(
        'div',
        { class: 'lobby-field' },
        field,
        el('button', { class: 'button button-act', type: 'submit', 'data-act': 'unlock' }, i18n.t('unlock')),
      ),
      location.hostname === '127.0.0.1' && el('p', null, i18n.t('unlock_desktop')),
    );
  }

  // Drawn at once: an answer that came later would take the cursor from somebody who types.
  i18n.subscribe(() => (workshops === null ? load() : draw()));
  // The Back button restores the page as it was before a workshop was created.
  addEventListener('pageshow', ({ persisted }) => void (persisted && load()));
  load();
}
