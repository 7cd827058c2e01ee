// All texts of a workshop, with their languages side by side. A cell saves itself when it loses the focus.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { LANGUAGES, direction } from '../../shared/i18n.js';
import { itemsInOrder } from '../../shared/store.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { Checkbox } from '../components/fields.jsx';
import { joinFacts } from '../components/format.js';
import { TableHead } from '../components/table.jsx';
import { ErrorText, UserText } from '../components/text.jsx';
import { definitionOf } from '../editor/item_definition.js';
import { isLocked } from '../prepare/undo.js';
import { commandFor, commandsForCopies, isAmendable, isOptionText, rowsOf, withCell } from './rows.js';

/** @typedef {ReturnType<typeof rowsOf>[number]} Row */

/** The catalogue key that names a text, by the last named step of its path. @type {Record<string, string>} */
const LABELS = {
  ...{ title: 'text_title', note: 'text_note', speaker_note: 'speaker_note', alt: 'text_alt', detail: 'text_detail' },
  ...{
    options: 'text_option',
    lines: 'text_line',
    grades: 'text_grade',
    categories: 'text_category',
    groups: 'text_group',
  },
  ...{ axes: 'axis_field_name', low: 'axis_field_low', high: 'axis_field_high', signs: 'text_signatory' },
  ...{ host: 'letterhead_host', place: 'letterhead_place' },
};

/** @param {string} path */
function labelOf(path) {
  const steps = path.split('/');
  return LABELS[steps[steps.length - 1]] ?? LABELS[steps[0]] ?? LABELS[steps[1]];
}

/** @param {Desk} desk @param {{only_outdated?: boolean, item?: string}} [start] `item` is scrolled to */
export function openTranslations(desk, start = {}) {
  void desk.editor.flush();
  showDialog(desk, () => <TranslationTable {...start} />);
}

/** @param {Desk['state']} state @param {string} id '' for the workshop's own texts */
function ownerOf({ workshop, items }, id) {
  const { title, groups, letterhead, branding, outdated } = workshop ?? {};
  return id === '' ? { title, groups, letterhead, branding, outdated } : items[id] && definitionOf(items[id]);
}

/** @param {{only_outdated?: boolean, item?: string}} props */
function TranslationTable({ only_outdated = false, item: wanted }) {
  const desk = useDesk(),
    { t, i18n, state } = desk,
    languages = state.workshop?.languages ?? [];
  const [is_filtered, setFiltered] = useState(only_outdated);
  // Rows stay while they are worked on, and correcting a translation made here does not outdate its original.
  const { current: visited } = useRef({ rows: new Set(), translations: new Set() });
  const table = useRef(/** @type {HTMLTableElement | null} */ (null));
  useLayoutEffect(() => {
    const section = table.current?.querySelector(`[data-texts="${wanted}"]`);
    /** @type {HTMLElement | null | undefined} */ (
      section?.querySelector('[data-outdated] textarea') ?? section?.querySelector('textarea')
    )?.focus();
  }, [wanted]);

  /** @param {string} id @param {Row} row @param {string} lang @param {string} words @returns {Promise<string>} why it was not saved */
  async function save(id, { path, current }, lang, words) {
    const cell = `${id}/${path}/${lang}`;
    visited.rows.add(`${id}/${path}`);
    if (!(lang in current)) visited.translations.add(cell);
    let problem = '';
    const answer = await desk.editor.apply(() => {
      const owner = ownerOf(desk.state, id),
        edited =
          owner && withCell(owner, { path, lang, words, is_translation: visited.translations.has(cell) }, languages);
      if (!edited) problem = t('texts_one_needed');
      // After a change to the original, this cell is the original.
      if (edited && !visited.translations.has(cell))
        for (const other of languages) visited.translations.delete(`${id}/${path}/${other}`);
      if (!edited) return [];
      const own = commandFor(edited, path, isLocked(desk.state, desk.state.items[id]));
      if (!visited.translations.has(cell) || !isOptionText(path)) return [own];
      const copies = itemsInOrder(desk.state).flatMap((item) =>
        commandsForCopies(
          item.id === id ? edited : definitionOf(item),
          current,
          { path, lang, words },
          {
            languages,
            is_locked: isLocked(desk.state, item),
            skip: item.id === id ? path : undefined,
          },
        ),
      );
      return [own, ...copies];
    });
    problem ||= answer.done ? '' : (answer.text ?? t('no_answer'));
    if (problem && !table.current) desk.notices.refuse(problem); // the dialog has closed
    return problem;
  }

  const sections = [undefined, ...itemsInOrder(state)].map((item, at) => {
    const id = item?.id ?? '';
    const rows = rowsOf(ownerOf(state, id), languages).filter(
      ({ path, outdated }) =>
        !is_filtered || visited.rows.has(`${id}/${path}`) || languages.some((lang) => lang in outdated),
    );
    return { id, at, item, rows, is_locked: isLocked(state, item) };
  });
  return (
    <Dialog
      name="translations"
      title={t('translations')}
      wide
      footer={
        <Checkbox act="only-outdated" label={t('texts_only_outdated')} checked={is_filtered} onChange={setFiltered} />
      }
      actions={[{ act: 'done', label: t('app_ok'), tone: 'act' }]}
    >
      <p class="soft">{t(sections.some(({ rows }) => rows.length > 0) ? 'texts_about' : 'texts_all_current')}</p>
      <table class="texts table" ref={table}>
        <TableHead headings={[null, ...languages.map((lang) => <span lang={lang}>{LANGUAGES[lang].name}</span>)]} />
        {sections.map(
          ({ id, at, item, rows, is_locked }) =>
            rows.length > 0 && (
              <tbody key={id} data-texts={id}>
                <tr>
                  <th scope="rowgroup" colSpan={languages.length + 1}>
                    {item ? `${i18n.number(at)}. ` : ''}
                    <UserText text={item?.title ?? t('texts_workshop')} />
                    {is_locked && <p class="small soft">{t('texts_locked')}</p>}
                  </th>
                </tr>
                {rows.map((row) => (
                  <tr key={row.path} data-path={row.path}>
                    <th scope="row">{t(labelOf(row.path))}</th>
                    {languages.map((lang) => (
                      <Cell
                        key={lang}
                        {...{ row, lang }}
                        is_fixed={is_locked && !isAmendable(row.path)}
                        save={(words) => save(id, row, lang, words)}
                      />
                    ))}
                  </tr>
                ))}
              </tbody>
            ),
        )}
      </table>
    </Dialog>
  );
}

/** @param {{row: Row, lang: string, is_fixed: boolean, save: (words: string) => Promise<string>}} props */
function Cell({ row, lang, is_fixed, save }) {
  const { t } = useDesk(),
    field = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  const [typed, setTyped] = useState(/** @type {string | null} */ (null));
  const [problem, setProblem] = useState('');
  const is_outdated = lang in row.outdated,
    saved = row.current[lang] ?? row.outdated[lang] ?? '',
    { name } = LANGUAGES[lang];

  /** @param {string} words */
  async function submit(words) {
    const refusal = await save(words.trim());
    setProblem(refusal);
    if (!refusal) setTyped((now) => (now === words ? null : now));
  }
  /** @param {string} words */
  const leave = (words) => (words.trim() === saved.trim() ? (setTyped(null), setProblem('')) : submit(words));
  function confirm() {
    field.current?.focus(); // the button is about to go
    return submit(saved);
  }
  return (
    <td data-lang={lang} data-name={name} data-outdated={is_outdated || undefined}>
      <textarea
        ref={field}
        class="input"
        rows={Math.min(4, Math.ceil(saved.length / 28) || 1)}
        lang={lang}
        dir={/** @type {'auto'} */ (direction(lang))}
        readOnly={is_fixed}
        aria-label={joinFacts(t(labelOf(row.path)), name, is_outdated && t('texts_outdated'))}
        aria-invalid={problem ? 'true' : undefined}
        value={typed ?? saved}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        onBlur={({ currentTarget }) => typed !== null && leave(currentTarget.value)}
      />
      {is_outdated && (
        <div class="row small">
          <b>{t('texts_outdated')}</b>
          {!is_fixed && typed === null && (
            <Button act="confirm-translation" label={t('texts_confirm')} icon="check" tone="quiet" run={confirm} />
          )}
        </div>
      )}
      {problem && <ErrorText>{problem}</ErrorText>}
    </td>
  );
}
