// Adds a whole pasted or opened document, after showing what was understood.

import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { randomId } from '../../shared/random_id.js';
import { useDesk } from '../components/context.js';
import { ConfirmDialog, showDialog } from '../components/dialog.jsx';
import { TextField } from '../components/fields.jsx';
import { FileButton } from '../components/file_button.jsx';
import { ITEMS_MAX } from '../deck/decks.js';
import { textOfClipboard, textOfDocument } from '../files/document_file.js';
import { applyOrThrow } from '../state/ask.js';
import { withWordLanguages } from '../editor/word_languages.js';
import { readAgenda } from './agenda.js';
import { AgendaPreview } from './agenda_preview.jsx';
import { corrected, definitionOfPasted, problemOf, wantedItems } from './pasted_items.js';

/** @typedef {import('./pasted_items.js').Corrections} Corrections */

/** Ten times what 200 items are likely to need. */
const CHARACTERS_MAX = 500_000;
const LINES_MAX = 10_000;

/** What was in the dialog when it was closed without adding. @type {WeakMap<Desk, {text: string, corrections: Corrections}>} */
const unfinished = new WeakMap();

/** @param {Desk} desk @param {string | null} after the item that the new ones follow; null for the end */
export const openPasteAgenda = (desk, after) => showDialog(desk, () => <PasteAgenda after={after} />);

/** @param {string} text */
const isTooLong = (text) => text.length > CHARACTERS_MAX || text.split(/[\r\n]+/u).length > LINES_MAX;

/** @param {{after: string | null}} props */
function PasteAgenda({ after }) {
  const desk = useDesk(),
    { t, i18n, state } = desk;
  const [text, setText] = useState(unfinished.get(desk)?.text ?? '');
  const [file, setFile] = useState({ is_loading: false, problem: '' });
  const [corrections, setCorrections] = useState(
    unfinished.get(desk)?.corrections ?? { starts: {}, kinds: {}, reversed: {} },
  );
  useLayoutEffect(() => void unfinished.set(desk, { text, corrections }), [desk, text, corrections]);
  // An item has the same id at every attempt, so that a retry adds only what is missing.
  const [{ prefix, ids }] = useState(() => ({ prefix: `p-${randomId().slice(0, 8)}`, ids: new Map() }));
  const read = useMemo(() => (isTooLong(text) ? null : readAgenda(text)), [text]),
    items = useMemo(() => corrected(read?.items ?? [], corrections), [read, corrections]);
  const wanted = wantedItems(items),
    missing = wanted.filter(({ key }) => !state.items[ids.get(key)]),
    is_full = state.order.length + missing.length > ITEMS_MAX;

  /** @param {string} more @returns {string} why it was not inserted */
  const refusalOf = (more) => (isTooLong(more) ? t('paste_too_much') : '');

  /** @param {ClipboardEvent & {currentTarget: HTMLTextAreaElement}} event */
  async function paste(event) {
    const { clipboardData, currentTarget: field } = event,
      [html = '', plain = ''] = ['text/html', 'text/plain'].map((type) => clipboardData?.getData(type));
    setFile({ is_loading: false, problem: '' });
    if (html === '' && !isTooLong(plain)) return;
    event.preventDefault();
    const pasted = await textOfClipboard(html, plain);
    if (refusalOf(pasted)) return setFile({ is_loading: false, problem: refusalOf(pasted) });
    field.setRangeText(pasted, field.selectionStart, field.selectionEnd, 'end');
    setText(field.value);
  }

  /** Its text follows what is already there. @param {File} chosen */
  async function open(chosen) {
    setFile({ is_loading: true, problem: '' });
    try {
      const more = await textOfDocument(i18n, chosen);
      if (!refusalOf(more))
        setText((old) => (old.trim() === '' || old === more ? more : `${old.trimEnd()}\n\n${more}`));
      setFile({ is_loading: false, problem: refusalOf(more) });
    } catch (error) {
      setFile({ is_loading: false, problem: /** @type {Error} */ (error).message });
    }
  }

  async function add() {
    for (const { key } of wanted) if (!ids.has(key)) ids.set(key, `${prefix}-${ids.size + 1}`);
    const is_survey = state.workshop?.self_paced === true,
      first = after !== null && state.items[after] ? after : undefined;
    /** @type {Act[]} */
    const additions = missing.map((item) => ({
      do: 'add',
      what: withWordLanguages(definitionOfPasted(item, ids.get(item.key), is_survey), desk.editor.languages().all),
      after: ids.get(wanted[wanted.indexOf(item) - 1]?.key) ?? first,
    }));
    await applyOrThrow(desk, additions);
    unfinished.delete(desk);
    desk.editor.select(ids.get(wanted[0].key));
  }

  return (
    <ConfirmDialog
      name="paste-agenda"
      title={t('add_pasted')}
      wide
      label={t('paste_add', { n: missing.length })}
      off={missing.length === 0 || is_full || wanted.some(problemOf)}
      run={add}
      footer={
        <FileButton
          act="open-agenda-file"
          name="agenda-file"
          label={t('paste_open')}
          accept=".docx,.xlsx,.csv,.txt,.md,.html,.htm"
          busy={file.is_loading}
          onFile={open}
        />
      }
    >
      <div class="paste-agenda">
        <TextField
          label={t('paste_field')}
          name="agenda"
          hint={t('paste_hint')}
          error={file.problem || (!read && t('paste_too_much')) || (is_full && t('agenda_full', { most: ITEMS_MAX }))}
          placeholder={t('paste_example').split('|').join('\n')}
          rows={15}
          autofocus
          value={text}
          onChange={setText}
          onPaste={paste}
        />
        <AgendaPreview
          items={items.length > 2 * ITEMS_MAX ? [] : items}
          skipped={read?.skipped ?? []}
          correct={(what, key, value) => setCorrections((old) => ({ ...old, [what]: { ...old[what], [key]: value } }))}
          reversed={corrections.reversed}
        />
      </div>
    </ConfirmDialog>
  );
}
