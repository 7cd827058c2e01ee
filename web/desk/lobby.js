// The list of workshops on this server, and a new one in one field. It speaks with the server by plain requests, which
// show the admin key.

import cluster_day from '../../server/agendas/cluster-day.json';
import { languageSelect } from '../shared/controls.js';
import { el, setAttr, setText } from '../shared/dom.js';
import { icon } from '../shared/icons.js';
import { markElement } from '../shared/mark.js';
import { inDigits } from '../shared/numbers.js';
import { nearby } from '../shared/page_keys.js';
import { callWalls } from '../shared/remote.js';
import { fetchWith, unveiled } from '../shared/shown_key.js';
import { nameTab } from '../shared/tab.js';
import { createBegun } from './begun.js';
import { headOf, newHead, withFirst } from './head_draft.js';
import { createHeadFields, createTitleField } from './head_fields.js';

/** @typedef {{code: string, title: import('../shared/wire.js').T, sample: boolean, keys: Record<string, string>}} Listed */

/**
 * @param {object} place
 * @param {HTMLElement} place.root
 * @param {string} place.key
 * @param {import('../shared/i18n.js').I18n} place.i18n
 * @param {ReturnType<typeof import('../shared/theme.js').createTheme>} place.theme
 */
export function openLobby({ root, key, i18n, theme }) {
  /** @type {Listed[] | null} */
  let workshops = null;
  let problem = '';

  /** @param {RequestInit} [init] */
  async function request(init) {
    try {
      const answer = await fetchWith(key, '/api/workshops', {
        ...init,
        headers: { 'Accept-Language': i18n.lang, ...init?.headers },
      });
      const content = unveiled(key, await answer.json());
      if (answer.ok) return content;
      problem = content.error?.text ?? String(answer.status);
      if (answer.status === 401 || answer.status === 403) problem = i18n.t('lobby_key');
    } catch {
      problem = i18n.t('no_answer');
    }
    return null;
  }

  async function load() {
    problem = key === '' ? i18n.t('lobby_key') : '';
    const answer = key === '' ? null : await request();
    if (answer) workshops = answer.workshops;
    draw();
  }

  /** @param {string} agenda as JSON */
  async function make(agenda) {
    problem = '';
    const answer = await request({ method: 'POST', body: agenda, headers: { 'Content-Type': 'application/json' } });
    if (!answer) return draw();
    begunHead().forget();
    callWalls(addressOf('stage', answer.code, answer.keys.stage));
    location.assign(addressOf('desk', answer.code, answer.keys.facilitator));
  }

  const begunHead = () => createBegun('workshop', newHead());

  function draw() {
    setAttr(document.body, 'data-view', 'lobby');
    nameTab(i18n.t('lobby'));
    const begun = begunHead(),
      { draft } = begun;
    if (!draft.chosen) draft.languages = withFirst(i18n.lang, draft.languages);
    const keep = () => begun.keep(draft),
      fields = createHeadFields(i18n, draft, () => false, keep),
      title = createTitleField(draft, keep, i18n.t('new_workshop_hint'));
    const wrong = el('p', { class: 'wrong', role: 'alert' }, problem);
    const file = el('input', {
      type: 'file',
      accept: '.json,application/json',
      class: 'visually-hidden',
      id: 'agenda-file',
      'data-act': 'agenda-file',
      onchange: async () => {
        if (file.files?.[0]) make(await file.files[0].text());
      },
    });
    const form = el(
      'form',
      {
        class: 'lobby-new card',
        onsubmit: (/** @type {Event} */ event) => {
          event.preventDefault();
          begin(/** @type {object} */ ({ sawt: 1, items: [] }));
        },
      },
      el('label', { for: title.id }, el('h2', null, i18n.t('new_workshop'))),
      title,
      workshops?.length === 0
        ? fields
        : el(
            'details',
            { class: 'rule-more', open: draft.groups.some(({ name }) => name !== '') },
            el('summary', null, i18n.t('head_fields')),
            fields,
          ),
      el(
        'div',
        { class: 'lobby-make' },
        el(
          'p',
          { class: 'soft small lobby-file' },
          i18n.t('agenda_file_or'),
          ' ',
          file,
          el('label', { for: file.id, class: 'as-link' }, i18n.t('agenda_file')),
        ),
        el(
          'button',
          { class: 'button', type: 'button', 'data-act': 'cluster-day', onclick: () => begin(cluster_day) },
          el(
            'span',
            { class: 'button-words' },
            el('span', { class: 'button-label' }, i18n.pick(cluster_day.title).text),
            el('span', { class: 'button-detail' }, i18n.t('cluster_day_is')),
          ),
        ),
        el(
          'button',
          { class: 'button button-act', type: 'submit', 'data-act': 'new-workshop' },
          i18n.t('new_workshop_make'),
        ),
      ),
    );

    /** With the head as it was typed; a day that has a name needs no other. @param {{title?: import('../shared/wire.js').T}} agenda */
    function begin(agenda) {
      const is_named = agenda.title !== undefined && draft.title.trim() === '';
      const {
        what,
        wrong: [mistake],
      } = headOf(is_named ? { ...draft, title: i18n.pick(agenda.title).text } : draft, null, i18n.pick);
      setText(wrong, mistake ? i18n.t(mistake.key) : '');
      if (mistake) /** @type {HTMLElement | null} */ (form.querySelector(`[data-field="${mistake.at}"]`))?.focus();
      else make(JSON.stringify({ ...agenda, ...what, ...(is_named ? { title: agenda.title } : {}) }));
    }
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
        el('main', { class: 'lobby-main' }, wrong, workshops === null ? unlock() : form, ...list()),
      ),
    );
    if (workshops?.length === 0) title.focus();
  }

  function list() {
    if (workshops === null) return [];
    if (workshops.length === 0) return [el('p', { class: 'soft' }, i18n.t('lobby_empty'))];
    return [
      el('h2', { class: 'side-title' }, i18n.t('lobby_list')),
      el(
        'ul',
        { class: 'lobby-list' },
        ...workshops.map((workshop) => {
          const words = i18n.pick(workshop.title);
          return el(
            'li',
            { class: 'card lobby-workshop', 'data-code': workshop.code },
            el(
              'h3',
              null,
              el(
                'a',
                {
                  href: addressOf('desk', workshop.code, workshop.keys.facilitator),
                  lang: words.lang || null,
                  dir: words.dir,
                  'data-act': 'enter',
                },
                words.text,
              ),
            ),
            el(
              'p',
              { class: 'row' },
              el(
                'bdi',
                { class: 'code' },
                inDigits(workshop.code.replace(/(\d{3})(\d{3})/, '$1\u00a0$2'), i18n.digits),
              ),
              workshop.sample && el('span', { class: 'chip chip-sample' }, i18n.t('sample')),
              pageLink('stage', workshop.code, workshop.keys.stage),
              pageLink('records', workshop.code, workshop.keys.organiser),
            ),
          );
        }),
      ),
    ];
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
          location.hash = `key=${field.value.trim()}`;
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

  /** @param {string} page @param {string} code @param {string} page_key */
  function pageLink(page, code, page_key) {
    return el(
      'a',
      {
        class: 'head-link',
        href: addressOf(page, code, page_key),
        target: '_blank',
        rel: 'noopener',
        'data-act': `open-${page}`,
      },
      i18n.t(`page_${page}`),
      icon('out'),
    );
  }

  // Drawn at once: an answer that came later would take the cursor from somebody who types.
  i18n.subscribe(() => (workshops === null ? load() : draw()));
  load();
}

/** @param {string} page @param {string} code @param {string} key */
function addressOf(page, code, key) {
  return nearby(`/${page}/${code}#key=${key}`) ?? '';
}
