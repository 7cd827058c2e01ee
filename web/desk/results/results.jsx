// The Results mode: the files to take away, and each vote's result.

import { useState } from 'preact/hooks';
import { createDownloads, documentLanguages } from '../../records/downloads.js';
import { offeredLanguages, wordingNote } from '../../records/wording_note.js';
import { nearby } from '../../shared/page_keys.js';
import { isByTables } from '../../shared/projects.js';
import { fileKeyOf, hasCheckCodes, hasStrategy } from '../../shared/purpose.js';
import { isCards } from '../../shared/stacks.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { Button, ExternalLink } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { DocumentLanguage, useDocumentLanguage } from '../components/document_language.jsx';
import { Checkbox } from '../components/fields.jsx';
import { ProjectorPreview } from '../prepare/preview.jsx';
import { AgendaList } from '../present/agenda_list.jsx';
import { currentItem, viewedRound } from '../state/ui.js';
import { ChartButtons } from './chart_buttons.jsx';
import { HeadCount } from './head_count.jsx';
import { ItemHeading } from './item_heading.jsx';
import { RoleField } from './role_field.jsx';
import { VoteResult } from './vote_result.jsx';

const FORMATS = /** @type {const} */ (['plan', 'minutes', 'slides', 'pdf', 'xlsx']);

/** @param {Item} item */
const hasResult = ({ kind, status, round }) => kind === 'vote' && (status !== 'waiting' || round > 1);

export function Results() {
  const { t, state, ui } = useDesk(),
    current = currentItem(state, ui),
    item = current && hasResult(current) ? current : itemsInOrder(state).find(hasResult);
  const round = item ? viewedRound(item, ui) : 1,
    by_group = ui.cut === 'groups' && !!item?.options?.length && !!tallyOf(state, item.id, round)?.groups?.length,
    shown = { item: /** @type {Item} */ (item), round, by_group };
  return (
    <main class="results">
      <AgendaList only={hasResult} current={item} />
      <section
        class="results-main now-body stack gap-2"
        aria-label={t('mode_results')}
        data-item-now={item?.id}
        tabindex={0}
      >
        {item ? (
          <>
            <ItemHeading item={item} round={round} />
            {!ui.hidden && <ProjectorPreview {...shown} />}
            {!ui.hidden && !isCards(item) && !isByTables(item) && <ChartButtons {...shown} />}
            <VoteResult key={item.id} item={item} />
            <RoleField item={item} />
          </>
        ) : (
          <p class="blank soft">{t('results_none')}</p>
        )}
      </section>
      <Downloads />
    </main>
  );
}

function Downloads() {
  const desk = useDesk(),
    { t, state } = desk;
  const [busy, setBusy] = useState('');
  const [has_annex, setAnnex] = useState(true);
  const [chosen, setChosen] = useDocumentLanguage(desk.code);
  const own = state.workshop?.languages ?? [],
    languages = own.includes(chosen) ? offeredLanguages(own) : documentLanguages(state, desk.i18n),
    lang = languages.includes(chosen) ? chosen : languages[0],
    note = wordingNote(desk.i18n, languages, lang);
  /** @param {import('../../records/downloads.js').Format} format */
  async function save(format) {
    setBusy(format);
    const problem = await createDownloads(desk).save(format, state, undefined, {
      has_annex: has_annex && hasCheckCodes(state),
      lang,
    });
    setBusy('');
    if (problem) desk.notices.refuse(problem);
  }
  return (
    <section class="downloads" aria-labelledby="downloads">
      <h2 id="downloads" class="side-title">
        {t('take_home')}
      </h2>
      {languages.length > 1 && <DocumentLanguage languages={languages} value={lang} onChange={setChosen} />}
      {note && <p class="small soft">{note}</p>}
      <HeadCount />
      {FORMATS.filter((format) => format !== 'minutes' || hasStrategy(state)).map((format) => (
        <Button
          key={format}
          act={`download-${format}`}
          label={t(fileKeyOf(format, state))}
          detail={t(busy === format ? 'download_preparing' : `${fileKeyOf(format, state)}_is`)}
          icon="save"
          off={busy !== ''}
          run={() => save(format)}
        />
      ))}
      {hasCheckCodes(state) && (
        <Checkbox act="with-annex" label={t('file_with_annex')} checked={has_annex} onChange={setAnnex} />
      )}
      <ExternalLink act="all-results" class="head-link" label={t('page_records')} href={nearby(state.pages?.records)} />
    </section>
  );
}
