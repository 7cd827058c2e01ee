// A request for reasons in Prepare.

import { itemsInOrder } from '../../shared/store.js';
import { useDesk } from '../components/context.js';
import { Checkbox, SelectField } from '../components/fields.jsx';
import { pickIn } from '../prepare/item_draft.js';
import { ItemText, useDraft } from '../prepare/text_field.jsx';
import { OptionChoice } from './ask.jsx';
import { takesReasons } from './request.js';

/** @param {{draft: import('../prepare/item_draft.js').Draft}} props */
export function ReasonsFields({ draft }) {
  const { t, set } = useDraft(draft),
    { state } = useDesk(),
    { params } = draft.value,
    /** @type {import('../../shared/wire.js').ReasonsRequest} */ request = params.reasons,
    votes = itemsInOrder(state).filter(takesReasons),
    vote = votes.find(({ id }) => id === request.vote),
    options = vote?.options ?? [];
  /** @param {Partial<import('../../shared/wire.js').ReasonsRequest>} changes */
  const change = (changes) =>
    set({ params: { ...params, reasons: JSON.parse(JSON.stringify({ ...request, ...changes })) } });
  /** @type {[string, string][]} */
  const choices = votes.map(({ id, title }) => [id, pickIn(draft.languages)(title)]);
  return (
    <>
      <p class="soft small">{t('reasons_how')}</p>
      <ItemText draft={draft} member="title" name="question" label={t('question')} />
      <SelectField
        label={t('reasons_vote')}
        name="reasons"
        value={vote?.id ?? ''}
        options={vote ? choices : [['', '–'], ...choices]}
        onChange={(id) => change({ vote: id, options: undefined, round: undefined })}
      />
      {options.length > 0 && (
        <OptionChoice
          options={options}
          chosen={request.options ?? options.map(({ id }) => id)}
          onChange={(ids) => ids.length > 0 && change({ options: ids.length < options.length ? ids : undefined })}
        />
      )}
      <Checkbox
        act="toggle-optional"
        label={t('reasons_optional')}
        checked={!!request.optional}
        onChange={(is_on) => change({ optional: is_on || undefined })}
      />
      <ItemText draft={draft} member="note" name="note" label={t('about_note')} />
    </>
  );
}
