// Shows the first rows of a sheet that was not recognised, and asks where its questions and options are.

import { useState } from 'preact/hooks';
import { Button } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { Checkbox, SelectField } from '../components/fields.jsx';
import { ErrorText } from '../components/text.jsx';
import { IN_HEADINGS, suggestedLayout, textOfLayout } from './sheets.js';

const ROWS_SHOWN = 6;
const HEADER_ROWS_MAX = 20;
const COLUMNS_MAX = 100;

/** @param {string} text */
const beginning = (text) => (text.length > 40 ? `${text.slice(0, 40)}…` : text);

/** @param {{sheet: import('./sheets.js').PlainSheet, onAnswer: (text: string) => void}} props the text is '' if the sheet is skipped */
export function SheetQuestion({ sheet: { name, rows }, onAnswer }) {
  const { t, number } = useI18n();
  const [layout, setLayout] = useState(() => suggestedLayout(rows));
  const { header, question, columns } = layout,
    all = [...rows[0].keys()].slice(0, COLUMNS_MAX),
    first = Math.max(0, header - 1),
    is_by_column = question === IN_HEADINGS;
  /** @param {string[]} row @param {number} at @returns {[string, string]} */
  const rowChoice = (row, at) => [String(at), `${number(at + 1)}: ${beginning(row.filter(Boolean).join(' · '))}`];
  /** @param {number} at @returns {[string, string]} */
  const columnChoice = (at) => [String(at), `${number(at + 1)}: ${beginning(rows[Math.max(0, header)][at])}`];
  /** @param {number} at @param {boolean} is_on */
  const tick = (at, is_on) =>
    setLayout({ ...layout, columns: all.filter((one) => (one === at ? is_on : columns.includes(one))) });
  return (
    <section class="stack" data-part="sheet-question">
      <ErrorText>{name ? t('sheet_unclear_named', { name }) : t('sheet_unclear')}</ErrorText>
      <div class="field-grid">
        <SelectField
          name="sheet-header"
          label={t('sheet_header')}
          value={String(header)}
          options={[['-1', t('sheet_no_header')], ...rows.slice(0, HEADER_ROWS_MAX).map(rowChoice)]}
          onChange={(value) => setLayout({ ...layout, header: Number(value) })}
        />
        <SelectField
          name="sheet-question"
          label={t('sheet_question')}
          value={String(question)}
          options={[[String(IN_HEADINGS), t('sheet_in_headings')], ...all.map(columnChoice)]}
          onChange={(value) => setLayout({ ...layout, question: Number(value) })}
        />
      </div>
      <p>{t(is_by_column ? 'sheet_tick_questions' : 'sheet_tick_options')}</p>
      <div class="sheet-rows" tabIndex={0} role="group" aria-label={t('sheet_first_rows')}>
        <table>
          <thead>
            <tr>
              <td />
              {all.map((at) => (
                <th key={at} scope="col">
                  {at === question ? (
                    t('sheet_is_question')
                  ) : (
                    <Checkbox
                      act="sheet-column"
                      label={number(at + 1)}
                      checked={columns.includes(at)}
                      onChange={(is_on) => tick(at, is_on)}
                    />
                  )}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.slice(first, first + ROWS_SHOWN).map((row, at) => (
              <tr key={first + at} class={first + at === header ? 'sheet-headings' : undefined}>
                <th scope="row">{number(first + at + 1)}</th>
                {all.map((column) => (
                  <td key={column}>
                    <bdi>{beginning(row[column])}</bdi>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <div class="row">
        <Button
          act="sheet-read"
          tone="act"
          label={t('sheet_read')}
          off={is_by_column && (header < 0 || columns.length === 0)}
          run={() => onAnswer(textOfLayout(rows, layout))}
        />
        <Button act="sheet-skip" label={t('sheet_skip')} run={() => onAnswer('')} />
      </div>
    </section>
  );
}
