// The workshops on this server, each with its state, links and actions. Archived ones are in a collapsed section.

import { useMemo, useState } from 'preact/hooks';
import { formatDate } from '../../shared/dates.js';
import { randomId } from '../../shared/random_id.js';
import { Button, Buttons, ExternalLink } from '../components/button.jsx';
import { Disclosure } from '../components/fields.jsx';
import { joinCode } from '../components/format.js';
import { Chip, ErrorText, Status, UserText } from '../components/text.jsx';
import { endButtons } from '../rehearsal/dialogs.jsx';
import { openWorkshop, pageAddress } from './admin_api.js';
import { COMPARED, openCompareDialog } from './compare_dialog.jsx';
import { openAgendaDialog, openDeleteDialog, openDuplicateDialog } from './lifecycle_dialogs.jsx';
import { OnlineChip, openOnlineDialog } from './online_dialog.jsx';
import { openSaveDialog, openTemplateDialog } from './save_file.jsx';
import { searchWorkshops } from './search.js';

/** @typedef {[act: string, label: string, run: () => unknown]} Action */

const STATE_CLASS = { draft: '', running: 'chip-kept', held: 'chip-counted' };
const PAGES = /** @type {const} */ (['stage', 'records']);

/** @param {{page: StartPage, workshops: Listed[]}} props */
export function WorkshopList({ page, workshops }) {
  const { t } = page;
  const [query, setQuery] = useState('');
  const found = searchWorkshops(workshops, query),
    archived = found.filter((one) => one.archived),
    comparable = workshops.filter((one) => !one.rehearsal_of);
  /** @param {Listed[]} some */
  const list = (some) => (
    <ul class="start-list stack">
      {some.map((one) => (
        <WorkshopRow key={one.code} page={page} workshop={one} />
      ))}
    </ul>
  );
  return (
    <section class="start-list stack">
      <div class="row start-list-head">
        <h2>{t('lobby_list')}</h2>
        <input
          type="search"
          class="input"
          dir="auto"
          data-field="search"
          aria-label={t('start_search')}
          placeholder={t('start_search')}
          value={query}
          onInput={({ currentTarget }) => setQuery(currentTarget.value)}
        />
        {comparable.length >= COMPARED.least && (
          <Button act="compare" label={t('compare_workshops')} run={() => openCompareDialog(page, comparable)} />
        )}
      </div>
      <Status class="soft start-none" text={found.length === 0 && t('start_no_match')} />
      {found.length > archived.length && list(found.filter((one) => !one.archived))}
      {archived.length > 0 && (
        <Disclosure
          act="show-archived"
          label={t('archived_list', { count: archived.length })}
          open={query.trim() !== ''}
        >
          {list(archived)}
        </Disclosure>
      )}
    </section>
  );
}

/** @param {StartPage} page @param {Listed} workshop @param {string} id of the rehearsal that would be created @returns {Action[]} */
function actionsFor(page, workshop, id) {
  const { t, i18n, api, load } = page,
    { code, archived, sample } = workshop;
  if (workshop.rehearsal_of) return endButtons(i18n, api, code, load).map(({ act, label, run }) => [act, label, run]);
  /** @type {Action[]} */
  const actions = [
    ['rehearse', t('rehearse'), () => api.copy({ copy: code, id, rehearsal: true }).then(openWorkshop)],
    ['duplicate', t('duplicate'), () => openDuplicateDialog(page, workshop)],
    ['download-agenda', t('agenda_download'), () => openAgendaDialog(page, workshop)],
    ['save-file', t('file_save'), () => openSaveDialog(page, workshop)],
    ['share-template', t('file_template'), () => openTemplateDialog(page, workshop)],
    archived
      ? ['unarchive', t('unarchive'), () => api.setArchived(workshop, false).then(load)]
      : ['archive', t('archive'), () => api.setArchived(workshop, true).then(load)],
  ];
  if (page.state.online) actions.push(['online', t('online_access'), () => openOnlineDialog(page, workshop)]);
  if (archived || sample) actions.push(['delete', t('delete'), () => openDeleteDialog(page, workshop)]);
  return actions;
}

/** @param {{page: StartPage, workshop: Listed}} props */
function WorkshopRow({ page, workshop }) {
  const { t, i18n } = page,
    { code, state, held, participants } = workshop;
  const [problem, setProblem] = useState('');
  // One for each version of the list, so that a double click creates one rehearsal.
  const id = useMemo(() => workshop && randomId(), [workshop]);
  const date = formatDate(i18n, held ?? workshop.created, { dateStyle: 'long', timeStyle: held ? undefined : 'short' });
  /** @param {Action} action @returns {ButtonProps} */
  const button = ([act, label, run]) => ({
    act,
    label,
    tone: 'quiet',
    run: () => (setProblem(''), Promise.resolve(run()).catch(({ message }) => setProblem(message))),
  });
  return (
    <li class="card start-workshop" data-code={code} data-state={state}>
      <div class="row">
        <h3>
          <a href={pageAddress('desk', workshop)} data-act="enter">
            <UserText text={workshop.title} />
          </a>
        </h3>
        <Chip class={STATE_CLASS[state]} text={t(`start_state_${state}`)} />
        {workshop.sample && <Chip class="chip-sample" text={t(workshop.rehearsal_of ? 'rehearsal' : 'sample')} />}
        <OnlineChip online={page.state.online} code={code} />
        <span class="start-code">
          <bdi class="code">{joinCode({ code, i18n })}</bdi>
        </span>
      </div>
      <p class="small soft" data-fact="summary">
        {held ? date : t('start_created', { date })}
        {participants > 0 && ` · ${t('start_participants', { n: participants })}`}
      </p>
      <div class="row start-actions">
        <Buttons list={actionsFor(page, workshop, id).map(button)} />
        {PAGES.map((name) => (
          <ExternalLink
            key={name}
            class="button button-quiet"
            act={`open-${name}`}
            label={t(`page_${name}`)}
            href={pageAddress(name, workshop)}
          />
        ))}
      </div>
      <ErrorText>{problem}</ErrorText>
    </li>
  );
}
