// The list of workshops, a page at a time. Samples and archived ones are in collapsed sections.

import { useMemo, useState } from 'preact/hooks';
import { Button, Buttons } from '../components/button.jsx';
import { Disclosure } from '../components/fields.jsx';
import { Status, UserText } from '../components/text.jsx';
import { COMPARED, openCompareDialog } from './compare_dialog.jsx';
import { searchWorkshops } from './search.js';
import { inListOrder } from './workshop_order.js';
import { WorkshopRow } from './workshop_row.jsx';

const PAGE_ROWS = 20;

/** A rehearsal is the user's own. @param {Listed} workshop */
export const isSample = ({ sample, rehearsal_of }) => sample && !rehearsal_of;

function goToForm() {
  const form = document.getElementById('new-workshop');
  form?.scrollIntoView();
  form?.querySelector('input')?.focus({ preventScroll: true });
}

/** @param {StartPage} page @param {Listed[]} workshops @returns {ButtonProps | false} */
export function compareButton(page, workshops) {
  const comparable = workshops.filter((one) => !one.rehearsal_of && !one.review_of);
  return (
    page.state.role !== 'viewer' &&
    comparable.length >= COMPARED.least && {
      act: 'compare',
      label: page.t('compare_workshops'),
      run: () => openCompareDialog(page, comparable),
    }
  );
}

/** @param {{page: StartPage, workshops: Listed[], has_tools?: boolean}} props `has_tools`: search and comparison */
export function WorkshopList({ page, workshops, has_tools }) {
  const { t } = page,
    may_manage = page.state.role !== 'viewer';
  const [query, setQuery] = useState('');
  const found = useMemo(
      () => inListOrder(query.trim() ? searchWorkshops(workshops, query) : workshops),
      [workshops, query],
    ),
    samples = found.filter((one) => may_manage && isSample(one)),
    archived = found.filter((one) => one.archived && !samples.includes(one)),
    current = found.filter((one) => !one.archived && !samples.includes(one));
  return (
    <section class="start-list stack">
      {!has_tools && current.length > 0 && <h2>{t('lobby_list')}</h2>}
      {has_tools && (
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
          <Buttons list={[compareButton(page, workshops)]} />
          {may_manage && (
            <Button act="go-to-new-workshop" label={t('new_workshop')} icon="plus" tone="act" run={goToForm} />
          )}
        </div>
      )}
      <Status class="soft start-none" text={found.length === 0 && t('start_no_match')} />
      {current.length > 0 && <Rows page={page} workshops={current} />}
      {samples.length > 0 && (
        <Disclosure
          act="show-samples"
          value={<UserText text={samples[0].title} />}
          label={t('start_samples', { count: samples.length })}
          open={query.trim() !== ''}
        >
          <Rows page={page} workshops={samples} />
        </Disclosure>
      )}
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
