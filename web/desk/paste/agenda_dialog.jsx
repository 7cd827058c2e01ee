// Adds a whole pasted agenda, after showing what was understood.

import { useMemo, useState } from 'preact/hooks';
import { randomId } from '../../shared/random_id.js';
import { useDesk } from '../components/context.js';
import { ConfirmDialog, showDialog } from '../components/dialog.jsx';
import { Select, TextField } from '../components/fields.jsx';
import { Note } from '../components/text.jsx';
import { joinFacts } from '../components/format.js';
import { ITEMS_MAX } from '../deck/decks.js';
import { OPTIONS_MAX } from '../editor/draft.js';
import { applyOrThrow } from '../state/ask.js';
import { definitionOfPasted, readAgenda } from './agenda.js';

/** @typedef {import('./agenda.js').PastedItem} PastedItem */
/** @typedef {import('./agenda.js').PastedKind | 'skip'} Treatment */

/** The server's limit. */
const TEXT_BYTES_MAX = 4000;
/** Ten times what 200 items are likely to need. */
const PASTED_MAX = 500_000;

/** @param {Desk} desk @param {string | null} after the item that the new ones follow; null for the end */
export const openPasteAgenda = (desk, after) => showDialog(desk, () => <PasteAgenda after={after} />);

/** @param {PastedItem} item @returns {string | undefined} the key of why the server would refuse it */
function problemOf({ title, kind, options }) {
  const is_list = kind === 'plurality' || kind === 'approval';
  if (is_list && options.length > OPTIONS_MAX) return 'wrong_too_many_options';
  const texts = [title, ...(is_list ? options : [options.join('\n')])];
  return texts.some((text) => new TextEncoder().encode(text).length > TEXT_BYTES_MAX) ? 'paste_too_long' : undefined;
}

/** @param {{after: string | null}} props */
function PasteAgenda({ after }) {
  const desk = useDesk(),
    { t, state } = desk;
  const [text, setText] = useState('');
  const [choices, setChoices] = useState(/** @type {Record<string, Treatment>} */ ({}));
  // The same ids for every attempt, so that a retry adds only what is missing.
  const [prefix] = useState(() => `p-${randomId().slice(0, 8)}`);
  const { items, skipped } = useMemo(() => readAgenda(text.length > PASTED_MAX ? '' : text), [text]);
  const rows = items.map((item, at) => {
    const key = `${at}/${item.title}`,
      choice = choices[key] ?? item.kind,
      fits = item.options.length > 1 || (choice !== 'plurality' && choice !== 'approval');
    return { item, key, id: `${prefix}-${at + 1}`, choice: fits ? choice : item.kind };
  });
  const wanted = rows.flatMap(({ item, id, choice }) => (choice === 'skip' ? [] : { ...item, id, kind: choice })),
    missing = wanted.filter(({ id }) => !state.items[id]);
  const is_too_much = text.length > PASTED_MAX || state.order.length + missing.length > ITEMS_MAX;

  async function add() {
    const is_survey = state.workshop?.self_paced === true;
    const first = after !== null && state.items[after] ? after : undefined;
    /** @type {Act[]} */
    const additions = missing.map((item) => ({
      do: 'add',
      what: definitionOfPasted(item, item.id, is_survey),
      after: wanted[wanted.indexOf(item) - 1]?.id ?? first,
    }));
    await applyOrThrow(desk, additions);
    desk.editor.select(wanted[0].id);
  }

  return (
    <ConfirmDialog
      name="paste-agenda"
      title={t('add_pasted')}
      wide
      label={t('paste_add', { n: missing.length })}
      off={missing.length === 0 || is_too_much || wanted.some(problemOf)}
      run={add}
    >
      <div class="paste-agenda">
        <TextField
          label={t('paste_field')}
          name="agenda"
          hint={t('paste_hint')}
          error={is_too_much && t('agenda_full', { most: ITEMS_MAX })}
          placeholder={t('paste_example').split('|').join('\n')}
          rows={13}
          autofocus
          value={text}
          onChange={setText}
        />
        <section class="field" aria-label={t('paste_understood')}>
          <b>{t('paste_understood')}</b>
          <ol class="paste-items stack gap-2">
            {rows.map(({ item, key, choice }) => (
              <Understood
                key={key}
                {...{ item, choice }}
                onChange={(kind) => setChoices({ ...choices, [key]: kind })}
              />
            ))}
          </ol>
          {skipped.length > 0 && (
            <Note data-fact="skipped" text={t('paste_skipped', { texts: joinFacts(...new Set(skipped)) })} />
          )}
        </section>
      </div>
    </ConfirmDialog>
  );
}

/** @param {{item: PastedItem, choice: Treatment, onChange: (choice: Treatment) => void}} props */
function Understood({ item, choice, onChange }) {
  const { t } = useDesk(),
    problem = choice !== 'skip' && problemOf({ ...item, kind: choice });
  const kinds = [...(item.options.length > 1 ? ['plurality', 'approval'] : []), 'words', 'slide', 'skip'];
  return (
    <li class="card" data-pasted={choice}>
      <b>
        <bdi>{item.title}</bdi>
      </b>
      <Select
        class="input"
        data-act="pasted-kind"
        aria-label={t('paste_kind', { title: item.title })}
        value={choice}
        options={kinds.map((kind) => [kind, t(`paste_as_${kind}`)])}
        onChange={(kind) => onChange(/** @type {Treatment} */ (kind))}
      />
      {item.options.length > 0 && (
        <ul>
          {item.options.map((option, at) => (
            <li key={at} class="chip" dir="auto">
              {option}
            </li>
          ))}
        </ul>
      )}
      {problem && <p class="wrong">{t(problem)}</p>}
    </li>
  );
}
