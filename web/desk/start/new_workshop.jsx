// The form that creates a workshop: choose a template, adjust it, then Create. What is typed survives a reload.

import { useMemo, useState } from 'preact/hooks';
import { Icon } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { Checkbox, Disclosure, TextField } from '../components/fields.jsx';
import { ErrorText } from '../components/text.jsx';
import { createBegun } from '../editor/begun.js';
import { headOf, newHead, withFirst } from '../editor/head_draft.js';
import { withStockTranslations } from '../editor/stock_texts.js';
import { withWordLanguages } from '../editor/word_languages.js';
import { withAnotherLanguage } from '../settings/language_list.js';
import { WorkshopFields } from '../settings/workshop_fields.jsx';
import { openWorkshop, prepareWorkshop } from './admin_api.js';
import { PlannedField, WorkspaceField } from './details_dialogs.jsx';
import { fillTemplate } from './fill_template.js';
import { TEMPLATES } from './templates.js';

/** @typedef {import('./templates.js').Template} Template */
/** @typedef {ReturnType<typeof emptyDraft>} Draft */

/** The server's limit. A larger file is not even read. */
const AGENDA_BYTES_MAX = 1024 * 1024;

const emptyDraft = () => ({
  ...newHead(),
  template: 'quick-poll',
  question: '',
  options: '',
  eligible: '',
  cards: false,
  planned: '',
});

/** @param {I18n} i18n @param {Template} template */
const nameOf = (i18n, { agenda }) => (agenda.title ? i18n.pick(agenda.title).text : i18n.t('start_blank'));

/** @param {I18n} i18n @param {Template} template @param {Draft} draft */
function agendaOf(i18n, template, draft) {
  const { agenda, wrong } = fillTemplate(template, draft);
  const keeps_title = agenda.title !== undefined && draft.title.trim() === '';
  const head = headOf(keeps_title ? { ...draft, title: nameOf(i18n, template) } : draft, null, i18n.pick);
  const kept = {
    ...(keeps_title && { title: agenda.title }),
    ...(agenda.settings && { settings: Object.assign({}, head.what.settings, agenda.settings) }),
  };
  const { languages } = withAnotherLanguage(draft) ?? draft,
    items = agenda.items.map((item) => withWordLanguages(item, languages));
  return { agenda: { ...agenda, ...head.what, ...kept, languages, items }, mistake: wrong ?? head.wrong[0] };
}

/** @param {HTMLElement | null} field */
function reveal(field) {
  for (let at = field?.closest('details'); at; at = at.parentElement?.closest('details')) at.open = true;
  field?.focus();
}

/** @param {{page: StartPage, is_first: boolean}} props `is_first`: no workshop exists yet */
export function NewWorkshop({ page, is_first }) {
  const { api, i18n } = page,
    { workspaces, place } = page.state;
  const [chosen_workspace, setWorkspace] = useState(workspaces[0].id);
  const saved = useMemo(() => createBegun('workshop', emptyDraft()), []);
  const [typed, setTyped] = useState(saved.draft);
  const [has_groups] = useState(typed.groups.some(({ name }) => name !== ''));
  const [problem, setProblem] = useState('');
  const [busy, setBusy] = useState(false);
  const draft = typed.chosen ? typed : { ...typed, languages: withFirst(i18n.lang, typed.languages) };
  const template = TEMPLATES.find(({ id }) => id === draft.template) ?? TEMPLATES[0];
  const placement = { planned: draft.planned, workspace: place.workspace || chosen_workspace };

  /** @param {Partial<Draft>} part */
  function change(part) {
    saved.keep({ ...draft, ...part });
    setTyped({ ...draft, ...part });
    setProblem('');
  }
  /** @param {Promise<import('./admin_api.js').Access>} created @param {typeof prepareWorkshop} open */
  async function openCreated(created, open) {
    setBusy(true);
    setProblem('');
    try {
      const workshop = await created;
      saved.forget();
      addEventListener('pageshow', () => (setBusy(false), setTyped(emptyDraft())), { once: true });
      open(workshop);
    } catch (error) {
      setProblem(/** @type {Error} */ (error).message);
      setBusy(false);
    }
  }
  /** @param {import('preact').TargetedEvent<HTMLFormElement>} event */
  function submit(event) {
    event.preventDefault();
    if (busy) return;
    const { agenda, mistake } = agendaOf(i18n, template, draft);
    if (mistake) {
      setProblem(i18n.t(mistake.key));
      reveal(event.currentTarget.querySelector(`[data-field="${mistake.at}"]`));
    } else {
      // A quick poll is complete, and its next step is to open the vote.
      void openCreated(
        withStockTranslations(agenda, agenda.languages).then((whole) => api.create(JSON.stringify(whole), placement)),
        template.id === 'quick-poll' ? openWorkshop : prepareWorkshop,
      );
    }
  }
  /** @param {import('preact').TargetedEvent<HTMLInputElement>} event */
  async function importFile({ currentTarget: input }) {
    const file = input.files?.[0];
    if (!file || busy) return;
    const bytes = file.size > AGENDA_BYTES_MAX ? null : new Uint8Array(await file.arrayBuffer());
    input.value = ''; // so that the corrected file can be chosen again
    if (bytes) await openCreated(api.create(bytes, placement), prepareWorkshop);
    else setProblem(i18n.t('import_too_big'));
  }

  return (
    <form class="start-form card stack" id="new-workshop" noValidate onSubmit={submit}>
      <fieldset class="plain">
        <legend>
          <h2>{i18n.t('new_workshop')}</h2>
        </legend>
        <div class="start-templates">
          {TEMPLATES.map((one) => (
            <Tile key={one.id} act={one.id} icon={one.icon} name={nameOf(i18n, one)} about={i18n.t(one.description)}>
              <input
                type="radio"
                name="template"
                checked={one === template}
                onChange={() => change({ template: one.id })}
              />
            </Tile>
          ))}
          <Tile icon="save" name={i18n.t('start_import')} about={i18n.t('about_import')}>
            <input
              type="file"
              id="agenda-file"
              accept=".json,application/json"
              data-act="agenda-file"
              onChange={importFile}
            />
          </Tile>
        </div>
      </fieldset>
      {template.fields.length > 0 && <TemplateFields template={template} draft={draft} onChange={change} />}
      <div class="start-create row">
        <TextField
          label={i18n.t('start_name')}
          name="title"
          placeholder={template.agenda.title ? nameOf(i18n, template) : i18n.t('new_workshop_hint')}
          value={draft.title}
          onChange={(title) => change({ title })}
        />
        <PlannedField value={draft.planned} onChange={(planned) => change({ planned })} />
        {!place.workspace && <WorkspaceField page={page} value={chosen_workspace} onChange={setWorkspace} />}
        <button class="button button-act" type="submit" data-act="new-workshop" aria-busy={busy || undefined}>
          {i18n.t('new_workshop_make')}
        </button>
      </div>
      <ErrorText>{problem}</ErrorText>
      <Disclosure
        act="workshop-settings"
        label={i18n.t('head_fields')}
        open={has_groups || (is_first && !template.agenda.title)}
      >
        <WorkshopFields draft={draft} onChange={change} />
      </Disclosure>
    </form>
  );
}

/** @param {{act?: string, icon: Template['icon'], name: string, about: string, children: Children}} props */
const Tile = ({ act, icon, name, about, children }) => (
  <label class="start-template" data-act={act}>
    {children}
    <Icon name={icon} />
    <b>{name}</b>
    <span class="small soft">{about}</span>
  </label>
);

/** @param {{template: Template, draft: Draft, onChange: (part: Partial<Draft>) => void}} props */
function TemplateFields({ template: { agenda, fields }, draft, onChange }) {
  const i18n = useI18n(),
    [item] = agenda.items;
  const attributes = {
    question: { placeholder: i18n.pick(item.title).text },
    options: { rows: 3, placeholder: (item.options ?? []).map(({ text }) => i18n.pick(text).text).join('\n') },
    eligible: { inputMode: 'numeric', dir: undefined },
  };
  return (
    <div class="start-fields">
      {fields
        .filter((name) => name !== 'eligible' || !draft.cards)
        .map((name) => (
          <TextField
            key={name}
            label={i18n.t(`start_${name}`)}
            name={name}
            value={draft[name]}
            onChange={(value) => onChange({ [name]: value })}
            {...attributes[name]}
          />
        ))}
      {fields.includes('eligible') && (
        <Checkbox
          label={i18n.t('start_cards')}
          data-field="cards"
          checked={draft.cards}
          onChange={(cards) => onChange({ cards })}
        />
      )}
    </div>
  );
}
