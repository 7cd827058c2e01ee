// The form that corrects a vote's question and options, in every language of the workshop, also once it has ballots.

import { useState } from 'preact/hooks';
import { languageName } from '../../shared/language_choice.js';
import { direction } from '../../shared/languages.js';
import { useDesk } from '../components/context.js';
import { Dialog, showDialog, useClose } from '../components/dialog.jsx';
import { Checkbox } from '../components/fields.jsx';
import { TableHead } from '../components/table.jsx';
import { ErrorText } from '../components/text.jsx';
import { runoffsOf } from '../ideas/runoff.js';
import { withNewIds } from '../prepare/item_draft.js';
import { tidy } from '../prepare/texts.js';
import { savedDefinition } from '../prepare/undo.js';
import { titleCommands, voteAgainChoices } from '../present/vote_again.js';
import { voteAgainWith } from '../present/vote_again_dialog.jsx';
import { hasBallots, isLocked } from '../state/ui.js';
import { marksCommand } from '../translations/edits.js';
import { byLanguage, titleLanguages } from '../translations/languages.js';
import { markOutdated, rewordedLanguage } from '../translations/outdated.js';
import { Conflicts } from './conflicts.jsx';
import { changesMeaning } from './ids.js';
import { definitionOf } from './item_definition.js';
import { isEqual, mergeEdit } from './merge_edit.js';

/** @param {Desk} desk @param {Item} item */
export const openAmendForm = (desk, item) => void showDialog(desk, () => <AmendForm item={item} />);

/** The title, then each option's text. @param {Definition} vote @returns {T[]} */
const textsIn = ({ title, options = [] }) => [title, ...options.map((/** @type {Definition} */ { text }) => text)];

/** @param {Definition} vote @param {T[]} texts @returns {Definition} */
const withTexts = (vote, [title, ...texts]) => ({
  ...vote,
  title,
  options: vote.options?.map((/** @type {Definition} */ option, /** @type {number} */ at) => ({
    ...option,
    text: texts[at],
  })),
});

/** One command for each changed text. @param {State} state @param {Definition} wanted @param {Definition} current @param {boolean} changes_meaning @returns {Act[]} */
function commandsFor(state, wanted, current, changes_meaning) {
  const { id: item } = wanted,
    { what, renamed } = withNewIds(wanted, state.items[item]);
  if (renamed.size > 0 && !isLocked(state, state.items[item])) return [{ do: 'replace', item, what }];
  const before = textsIn(current),
    marks = { ...marksCommand(wanted, current), ...(changes_meaning && { changes_meaning }) };
  return textsIn(wanted).flatMap((text, at) =>
    isEqual(text, before[at]) ? [] : [{ do: 'amend', item, option: wanted.options?.[at - 1]?.id, text, ...marks }],
  );
}

/**
 * A vote and its runoffs have the same options, so a correction in one applies to the others.
 * @param {State} state @param {Definition} wanted @param {Definition} current @param {boolean} changes_meaning @returns {Act[]}
 */
function commandsForRunoffs(state, wanted, current, changes_meaning) {
  const tied = state.items[current.runoff_of?.item ?? current.id],
    others = tied ? [tied, ...runoffsOf(state, tied)].filter(({ id }) => id !== current.id) : [];
  /** @param {Definition} vote @param {string} id */
  const textOf = (vote, id) => vote.options?.find((/** @type {Definition} */ option) => option.id === id)?.text;
  return others.flatMap(({ id: item, options = [] }) =>
    options.flatMap(({ id: option, text: before }) => {
      const text = textOf(wanted, option);
      if (!isEqual(before, textOf(current, option)) || isEqual(before, text)) return [];
      return [{ do: 'amend', item, option, text, ...(changes_meaning && { changes_meaning }) }];
    }),
  );
}

/** @param {{item: Item}} props as it was when the form opened */
function AmendForm({ item }) {
  const desk = useDesk(),
    close = useClose(),
    { t, i18n } = desk,
    opened = definitionOf(item),
    before = textsIn(opened);
  const [texts, setTexts] = useState(before),
    [error, setError] = useState(''),
    [changes_meaning, setChangesMeaning] = useState(false),
    [asked, setAsked] = useState(/** @type {import('./merge_edit.js').Conflict[]} */ ([]));
  // One nameless language where there is nothing to translate into.
  const all = desk.state.workshop?.languages ?? [],
    langs = all.length < 2 && before.every((text) => typeof text === 'string') ? [''] : all;
  const nameOf = (/** @type {string} */ lang) => (lang ? languageName(lang) : t('any_language')),
    wordings = (/** @type {T} */ text) => byLanguage(text, langs, titleLanguages(opened, langs));
  const tidied = texts.map((text, at) => (text === before[at] ? text : (tidy(text) ?? '')));

  /** @param {import('./merge_edit.js').Side} [winner] @returns {Promise<boolean>} whether it is saved */
  async function save(winner) {
    const current = savedDefinition(desk.state, item.id);
    if (tidied.includes('')) return (setError(t('wrong_title')), false);
    // Without a connection, the console does not know what the others have changed.
    if (!current || desk.ui.link.phase !== 'open')
      return (setError(t(current ? 'no_answer' : 'conflict_removed')), false);
    // A corrected spelling leaves the translations as they are.
    const reworded = withTexts(
        opened,
        before.map((text, at) => (changesMeaning(text, tidied[at]) ? text : tidied[at])),
      ),
      edited = markOutdated(reworded, withTexts(opened, tidied), all, changes_meaning ? rewordedLanguage : undefined);
    const { value, conflicts } = mergeEdit({ opened, untouched: opened, edited, current }, winner);
    // An answer holds only for the conflicts that were shown.
    if (conflicts.length > 0 && !(winner && isEqual(conflicts, asked))) return (setAsked(conflicts), false);
    const answer = await desk.editor.apply([
      ...commandsFor(desk.state, value, current, changes_meaning),
      ...commandsForRunoffs(desk.state, value, current, changes_meaning),
      ...titleCommands(desk.state, current.title, value.title),
    ]);
    if (!answer.done) setError(answer.text ?? t('no_answer'));
    return answer.done;
  }

  /** @param {T} text @param {number} at @param {string} lang */
  function cell(text, at, lang) {
    const change = (/** @type {string} */ typed) => (lang ? { ...wordings(text), [lang]: typed } : typed);
    return (
      <td key={lang}>
        <input
          class="input"
          dir={direction(lang)}
          lang={lang || undefined}
          autocomplete="off"
          aria-label={`${at ? i18n.number(at) : t('question')} · ${nameOf(lang)}`}
          data-option={item.options?.[at - 1]?.id}
          data-lang={lang || undefined}
          value={lang ? (wordings(text)[lang] ?? '') : String(text)}
          onInput={({ currentTarget: { value } }) =>
            setTexts((all) => all.map((old, row) => (row === at ? change(value) : old)))
          }
        />
      </td>
    );
  }

  const is_reworded = tidied.some((text, at) => changesMeaning(before[at], text)),
    offers_vote_again =
      (is_reworded || changes_meaning) &&
      hasBallots(desk.state, item) &&
      voteAgainChoices(desk.state, item).includes('options');
  return (
    <Dialog
      name="amend"
      wide
      title={t('amend_title')}
      footer={<ErrorText>{error}</ErrorText>}
      actions={[
        { act: 'save', label: t('save'), tone: offers_vote_again ? 'plain' : 'act', run: save },
        offers_vote_again && {
          act: 'amend-vote-again',
          label: `${t('act_vote_again')}…`,
          tone: 'act',
          run: () => voteAgainWith(desk, item, withTexts(opened, tidied)),
        },
      ]}
    >
      <p class="soft">{t(hasBallots(desk.state, item) ? 'amend_locked' : 'amend_free')}</p>
      <table class="amend-table">
        <TableHead headings={[null, ...langs.map((lang) => <span lang={lang || undefined}>{nameOf(lang)}</span>)]} />
        <tbody>
          {texts.map((text, at) => (
            <tr key={at}>
              <th scope="row">{at ? i18n.number(at) : t('question')}</th>
              {langs.map((lang) => cell(text, at, lang))}
            </tr>
          ))}
        </tbody>
      </table>
      {hasBallots(desk.state, item) && (
        <Checkbox
          act="changes-meaning"
          label={t('amend_changes_meaning')}
          checked={changes_meaning}
          onChange={setChangesMeaning}
        />
      )}
      <div role="status">
        {item.options?.some(({ from }, at) => from?.length && !isEqual(before[at + 1], tidied[at + 1])) && (
          <p class="draft-notice" data-part="amend-source">
            {t('amend_source')}
          </p>
        )}
        {((is_reworded && isLocked(desk.state, desk.state.items[item.id])) || offers_vote_again) && (
          <p class="draft-notice">
            {t('amend_meaning')} {offers_vote_again && t('amend_vote_again')}
          </p>
        )}
      </div>
      {asked.length > 0 && <Conflicts conflicts={asked} onAnswer={async (winner) => (await save(winner)) && close()} />}
    </Dialog>
  );
}
