// The dialog that imports a participant list. An on-demand bundle, because of its spreadsheet libraries.

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useDesk } from '../components/context.js';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { TextField } from '../components/fields.jsx';
import { FileButton } from '../components/file_button.jsx';
import { ErrorText } from '../components/text.jsx';
import { problemText } from '../files/file_problem.js';
import { openTable } from '../files/file_reader.js';
import { firstChoices, importPeople, planImport } from './import_plan.js';
import { ImportPreview } from './preview.jsx';
import { readText } from './table_file.js';

/** @typedef {import('./table_file.js').Table} Table */
/** @typedef {import('./table_file.js').TextChoices} TextChoices */
/** @typedef {{table: Table, choices: import('./import_plan.js').Choices, known: import('./people.js').Known}} Reading */

/** @param {Desk} desk @param {CardList} list */
export const openImport = (desk, list) => showDialog(desk, () => <ImportDialog list={list} />);

/** The others are explained as for any document. */
const OWN_PROBLEMS = ['too_big', 'not_xlsx', 'damaged', 'not_a_table', 'encoding', 'empty', 'quotes'];

/** @param {{list: CardList}} props */
function ImportDialog({ list }) {
  const { t, i18n, state } = useDesk();
  const [source, setSource] = useState(/** @type {File | string} */ (''));
  const [reading, setReading] = useState(/** @type {Reading | null} */ (null));
  const [problem, setProblem] = useState('');
  const current = useRef(new AbortController());
  useEffect(() => () => current.current.abort(), []);
  const plan = useMemo(
    () => reading && planImport(i18n, reading.table, reading.choices, reading.known),
    [i18n, reading],
  );

  /** @param {File | string | undefined} next @param {TextChoices} [format] */
  async function read(next, format = {}) {
    if (next === undefined) return;
    setSource(next);
    current.current.abort();
    const { signal } = (current.current = new AbortController()),
      table = typeof next === 'string' ? readText(next, format) : await openTable(next, format, signal);
    if (signal.aborted) return;
    const known = { groups: state.workshop?.groups ?? [], cards: list.cards, rows: list.rows };
    setReading('problem' in table ? null : { table, known, choices: firstChoices(table) });
    if (!('problem' in table)) return setProblem('');
    const { problem: kind, row = 0 } = table;
    setProblem(OWN_PROBLEMS.includes(kind) ? t(`roster_${kind}`, { row }) : problemText(i18n, table));
  }
  /** @param {DragEvent} event */
  function takeDrop(event) {
    event.preventDefault();
    event.stopPropagation(); // the page would take the file for a slide deck
    void read(event.dataTransfer?.files[0]);
  }

  const { people = [], chosen = [], question = '' } = plan ?? {},
    is_file = typeof source !== 'string';
  const label =
    chosen.length > 0 ? t('roster_submit_some', { chosen: chosen.length, all: people.length }) : t('roster_submit');
  return (
    <div onDrop={takeDrop}>
      <Dialog
        name="roster"
        title={t('cards_import')}
        wide
        footer={<ErrorText>{problem || question}</ErrorText>}
        actions={[
          {
            act: 'import-list',
            label,
            tone: 'act',
            off: question !== '' || chosen.length === 0,
            run: () => importPeople(i18n, list, chosen),
          },
        ]}
      >
        <p>{t('roster_intro')}</p>
        <p class="row">
          <FileButton
            act="roster-choose"
            name="roster-file"
            label={t('roster_file')}
            accept=".xlsx,.xls,.ods,.csv,.tsv,.txt"
            onFile={read}
          />
          <bdi class="soft">{is_file && source.name}</bdi>
        </p>
        {!(is_file && reading) && (
          <TextField name="pasted" label={t('roster_paste')} rows={2} value={is_file ? '' : source} onChange={read} />
        )}
        {reading && plan && (
          <ImportPreview
            {...reading}
            plan={plan}
            onChange={(part) => setReading({ ...reading, choices: { ...reading.choices, ...part } })}
            onFormat={(format) => read(source, format)}
          />
        )}
      </Dialog>
    </div>
  );
}
