// The form that creates a workshop: choose a template, adjust it, then Create. What is typed survives a reload.

import { el, setAttr, setText } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';
import { createBegun } from '../editor/begun.js';
import { headOf, newHead, withFirst } from '../editor/head_draft.js';
import { createHeadFields, createTitleField } from '../editor/head_fields.jsx';
import { openWorkshop } from './admin_api.js';
import { fillTemplate } from './fill_template.js';
import { TEMPLATES } from './templates.js';

/** @typedef {import('./templates.js').Template} Template */
/** @typedef {import('./templates.js').Field} Field */

/** The server's limit. A larger file is not even read. */
const AGENDA_BYTES_MAX = 1024 * 1024;

/**
 * @param {import('../../shared/i18n.js').I18n} i18n @param {import('./admin_api.js').AdminApi} api
 * @param {boolean} is_first no workshop exists yet
 */
export function createNewWorkshopForm(i18n, api, is_first) {
  const saved = createBegun('workshop', {
    ...newHead(),
    template: 'quick-poll',
    question: '',
    options: '',
    eligible: '',
    cards: false,
  });
  const { draft } = saved;
  if (!draft.chosen) draft.languages = withFirst(i18n.lang, draft.languages);
  const save = () => saved.keep(draft);
  const template = () => TEMPLATES.find(({ id }) => id === draft.template) ?? TEMPLATES[0];
  /** @param {Template} one */
  const nameOf = ({ agenda }) => (agenda.title ? i18n.pick(agenda.title).text : i18n.t('start_blank'));

  const title = createTitleField(draft, save);
  const template_fields = el('div', { class: 'start-fields' });
  const settings = el(
    'details',
    { class: 'rule-more' },
    el('summary', null, i18n.t('head_fields')),
    createHeadFields(i18n, draft, () => false, save),
  );
  const problem = el('p', { class: 'wrong', role: 'alert' });
  const submit = el(
    'button',
    { class: 'button button-act', type: 'submit', 'data-act': 'new-workshop' },
    i18n.t('new_workshop_make'),
  );
  const root = el(
    'form',
    { class: 'lobby-new card', id: 'new-workshop', novalidate: true, onsubmit: onSubmit },
    el(
      'fieldset',
      { class: 'plain' },
      el('legend', null, el('h2', null, i18n.t('new_workshop'))),
      el('div', { class: 'start-templates' }, ...TEMPLATES.map(templateTile), importTile()),
    ),
    template_fields,
    el(
      'div',
      { class: 'start-create' },
      el('label', { class: 'field' }, el('span', null, i18n.t('start_name')), title),
      submit,
    ),
    problem,
    settings,
  );

  /** @param {Template} one */
  function templateTile(one) {
    const radio = el('input', {
      type: 'radio',
      name: 'template',
      checked: one === template(),
      onchange() {
        draft.template = one.id;
        save();
        showTemplate();
      },
    });
    return el(
      'label',
      { class: 'start-template', 'data-act': one.id },
      radio,
      icon(one.icon),
      el('b', null, nameOf(one)),
      el('span', { class: 'small soft' }, i18n.t(one.description)),
    );
  }

  function importTile() {
    const file = el('input', {
      type: 'file',
      id: 'agenda-file',
      accept: '.json,application/json',
      'data-act': 'agenda-file',
      async onchange() {
        const chosen = file.files?.[0];
        if (!chosen) return;
        if (chosen.size > AGENDA_BYTES_MAX) setText(problem, i18n.t('import_too_big'));
        else await create(async () => new Uint8Array(await chosen.arrayBuffer()));
        file.value = ''; // so that the corrected file can be chosen again
      },
    });
    return el(
      'label',
      { class: 'start-template start-import' },
      file,
      icon('save'),
      el('b', null, i18n.t('start_import')),
      el('span', { class: 'small soft' }, i18n.t('about_import')),
    );
  }

  /** @param {Field} name */
  function templateField(name) {
    const [item] = template().agenda.items;
    const examples = {
      question: i18n.pick(item.title).text,
      options: (item.options ?? []).map(({ text }) => i18n.pick(text).text).join('\n'),
      eligible: null,
    };
    const field = el(name === 'options' ? 'textarea' : 'input', {
      class: 'input',
      dir: name === 'eligible' ? null : 'auto',
      rows: name === 'options' ? 3 : null,
      inputmode: name === 'eligible' ? 'numeric' : null,
      autocomplete: 'off',
      placeholder: examples[name],
      'data-field': name,
      oninput() {
        draft[name] = field.value;
        save();
      },
    });
    field.value = draft[name];
    return el('label', { class: 'field' }, el('span', null, i18n.t(`start_${name}`)), field);
  }

  function cardsField() {
    const box = el('input', {
      type: 'checkbox',
      checked: draft.cards,
      'data-field': 'cards',
      onchange() {
        draft.cards = box.checked;
        save();
        showTemplate();
        /** @type {HTMLElement | null} */ (root.querySelector('[data-field="cards"]'))?.focus();
      },
    });
    return el('label', { class: 'check' }, box, el('span', null, i18n.t('start_cards')));
  }

  function showTemplate() {
    const { agenda, fields } = template();
    title.placeholder = agenda.title ? nameOf(template()) : i18n.t('new_workshop_hint');
    const has_cards = fields.includes('eligible') && draft.cards;
    template_fields.replaceChildren(
      ...fields.filter((name) => name !== 'eligible' || !has_cards).map(templateField),
      ...(fields.includes('eligible') ? [cardsField()] : []),
    );
    settings.open = (is_first && !agenda.title) || draft.groups.some(({ name }) => name !== '');
    setText(problem, '');
  }

  /** @param {Event} event */
  function onSubmit(event) {
    event.preventDefault();
    const { agenda, wrong } = fillTemplate(template(), draft);
    const keeps_title = agenda.title !== undefined && draft.title.trim() === '';
    const head = headOf(keeps_title ? { ...draft, title: nameOf(template()) } : draft, null, i18n.pick);
    const mistake = wrong ?? head.wrong[0];
    const kept = {
      ...(keeps_title && { title: agenda.title }),
      ...(agenda.settings && { settings: Object.assign({}, head.what.settings, agenda.settings) }),
    };
    if (!mistake) return create(() => JSON.stringify({ ...agenda, ...head.what, ...kept }));
    setText(problem, i18n.t(mistake.key));
    const field = /** @type {HTMLElement | null} */ (root.querySelector(`[data-field="${mistake.at}"]`));
    if (settings.contains(field)) settings.open = true;
    field?.closest('details')?.setAttribute('open', '');
    return field?.focus();
  }

  /** @param {() => string | Promise<Uint8Array<ArrayBuffer>>} agenda */
  async function create(agenda) {
    if (submit.hasAttribute('aria-busy')) return;
    setAttr(submit, 'aria-busy', 'true');
    setText(problem, '');
    try {
      const workshop = await api.create(await agenda());
      saved.forget();
      openWorkshop(workshop);
    } catch (error) {
      setText(problem, /** @type {Error} */ (error).message);
      setAttr(submit, 'aria-busy', null);
    }
  }

  showTemplate();
  return root;
}
