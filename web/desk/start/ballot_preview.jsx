// The ballot that the start page made of the typed question and list, so that a misreading shows before Present.

import { useI18n } from '../components/context.js';
import { TextField } from '../components/fields.jsx';
import { Chip, UserText } from '../components/text.jsx';
import { ListChoices, ListOptions } from '../paste/list/list_preview.jsx';

/** @typedef {import('./fill_template.js').Typed} Typed */
/**
 * @typedef {object} Props
 * @property {import('./templates.js').TemplateItem} vote
 * @property {import('../paste/list/read_list.js').List} list
 * @property {Typed} typed
 * @property {(part: Partial<Typed>) => void} onChange
 * @property {Children} children the vote's rules
 */

/** @param {Props} props */
export function BallotPreview({ vote, list, typed, onChange, children }) {
  const { t } = useI18n(),
    seats = vote.params?.seats,
    left_out = list.skipped.filter(({ reason, is_included }) => reason !== 'question' && !is_included).length;
  return (
    <section class="start-ballot stack gap-2" data-part="ballot" aria-labelledby="ballot-title">
      <div class="row" role="status">
        <h2 id="ballot-title">{t('start_ballot', { count: list.options.length })}</h2>
        <Chip class="chip-kept" text={left_out > 0 && t('start_left_out', { count: left_out })} />
      </div>
      <p data-part="ballot-question">
        <UserText class="strong" text={vote.title} />{' '}
        <Chip text={typeof vote.title !== 'string' && t('start_example')} />
      </p>
      <ListOptions options={list.options} />
      <ListChoices
        list={list}
        choices={typed.choices}
        onChange={(part) => onChange({ choices: { ...typed.choices, ...part } })}
      />
      {typeof seats === 'number' && list.options.length > 1 && (
        <div class="start-seats">
          <TextField
            label={t('start_seats')}
            name="seats"
            inputMode="numeric"
            dir={undefined}
            placeholder={String(seats)}
            value={typed.seats ?? String(seats)}
            onChange={(value) => onChange({ seats: value })}
          />
        </div>
      )}
      {children}
    </section>
  );
}
