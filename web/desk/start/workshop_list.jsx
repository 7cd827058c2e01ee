// The list of workshops, a page at a time. Archived ones are in a collapsed section.

import { useMemo, useState } from 'preact/hooks';
import { Button } from '../components/button.jsx';
import { Disclosure } from '../components/fields.jsx';
import { Status } from '../components/text.jsx';
import { COMPARED, openCompareDialog } from './compare_dialog.jsx';
import { searchWorkshops } from './search.js';
import { inListOrder } from './workshop_order.js';
import { WorkshopRow } from './workshop_row.jsx';

const PAGE_ROWS = 20;
/** With more, the form for a new workshop is out of sight. */
const ROWS_ABOVE_FORM = 3;

export function goToForm() {
  const form = document.getElementById('new-workshop');
  form?.scrollIntoView();
  /** @type {HTMLElement | null | undefined} */ (form?.querySelector(':checked'))?.focus({ preventScroll: true });
}

/** @param {{page: StartPage, workshops: Listed[]}} props */
export function WorkshopList({ page, workshops }) {
  const { t } = page,
    may_manage = page.state.role !== 'viewer';
  const [query, setQuery] = useState('');
  const found = useMemo(
      () => inListOrder(query.trim() ? searchWorkshops(workshops, query) : workshops),
      [workshops, query],
    ),
    archived = found.filter((one) => one.archived),
    comparable = workshops.filter((one) => !one.rehearsal_of);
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
        {may_manage && comparable.length >= COMPARED.least && (
          <Button act="compare" label={t('compare_workshops')} run={() => openCompareDialog(page, comparable)} />
        )}
        {may_manage && workshops.length > ROWS_ABOVE_FORM && (
          <Button act="go-to-new-workshop" label={t('new_workshop')} icon="plus" tone="act" run={goToForm} />
        )}
      </div>
      <Status class="soft start-none" text={found.length === 0 && t('start_no_match')} />
      {found.length > archived.length && <Rows page={page} workshops={found.filter((one) => !one.archived)} />}
      {archived.length > 0 && (
        <Disclosure
          act="show-archived"
          label={t('archived_list', { count: archived.length })}
          open={query.trim() !== ''}
        >
          <Rows page={page} workshops={archived} />
        </Disclosure>
      )}
    </section>
  );
}

/** @param {{page: StartPage, workshops: Listed[]}} props */
function Rows({ page, workshops }) {
  const [count, setCount] = useState(PAGE_ROWS);
  return (
    <>
      <ul class="start-list stack gap-2">
        {workshops.slice(0, count).map((one) => (
          <WorkshopRow key={one.code} page={page} workshop={one} />
        ))}
      </ul>
      {workshops.length > count && (
        <Button
          act="more-workshops"
          label={page.t('start_show_more', { count: workshops.length - count })}
          run={() => setCount(count + 5 * PAGE_ROWS)}
        />
      )}
    </>
  );
}
