// The start page: the workshops on this server, and the form that creates one. It needs the admin key.

import { languageSelect } from '../shared/controls.js';
import { el, setAttr } from '../shared/dom.js';
import { icon } from '../shared/icons.js';
import { markElement } from '../shared/mark.js';
import { nameTab } from '../shared/tab.js';
import { cleanPasted } from '../shared/text_input.js';
import { createAdminApi } from './start/admin_api.js';
import { createNewWorkshopForm } from './start/new_workshop.js';
import { createWorkshopList } from './start/workshop_list.js';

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
  let problem = '';

  async function load() {
    problem = key === '' ? i18n.t('lobby_key') : '';
    try {
      if (key !== '') workshops = await api.list();
    } catch (error) {
      problem = /** @type {Error} */ (error).message;
    }
    draw();
  }

  function draw() {
    setAttr(document.body, 'data-view', 'lobby');
    nameTab(i18n.t('lobby'));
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
          workshops === null && unlock(),
          !!workshops?.length && createWorkshopList({ i18n, api, reload: load }, workshops, shows_archived),
          workshops && createNewWorkshopForm(i18n, api, workshops.length === 0),
        ),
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
    );
  }

  // Drawn at once: an answer that came later would take the cursor from somebody who types.
  i18n.subscribe(() => (workshops === null ? load() : draw()));
  // The Back button restores the page as it was before a workshop was created.
  addEventListener('pageshow', ({ persisted }) => void (persisted && load()));
  load();
}
