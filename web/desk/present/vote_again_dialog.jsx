// Asks why a vote is held again, because the answer decides whether the earlier result still counts.

import { useState } from 'preact/hooks';
import { currentRound } from '../../shared/current_round.js';
import { isHiddenOption } from '../../shared/hidden_option.js';
import { openCleanStart } from '../checklist/clean_start.jsx';
import { useDesk } from '../components/context.js';
import { Dialog } from '../components/dialog.jsx';
import { Checkbox, TextField } from '../components/fields.jsx';
import { OPTIONS_MAX } from '../editor/draft.js';
import { askOrThrow } from '../state/ask.js';
import { canReopen, hasBallots, isWritten } from '../state/ui.js';
import { verbOf } from '../state/verbs.js';
import { reopen } from './actions.js';
import { stockReason } from './annul_round.js';
import {
  ballotsToAnnul,
  entriesIn,
  entryOf,
  isOnlyTest,
  listOf,
  needsTypedReason,
  repeatCommand,
  replacementCommands,
  strayDetail,
  voteAgainChoices,
  voteAgainLabel,
  withEntries,
} from './vote_again.js';

/** @typedef {import('./vote_again.js').Choice} Choice */

/** By a vote's id and its list, the edited list of a dialog that was closed with Escape or its close button. @type {Map<string, string>} */
const unfinished = new Map();

/**
 * The commands name the round that was in view when the dialog opened, so that a change on another console refuses them.
 * @param {{item: Item}} props
 */
export function VoteAgainDialog({ item }) {
  const desk = useDesk(),
    { t, i18n, state } = desk,
    textOf = (/** @type {T} */ text) => i18n.pick(text).text;
  const [choices] = useState(() => voteAgainChoices(state, item)),
    annuls = hasBallots(state, state.items[item.id] ?? item),
    // No choice that annuls a result is selected for the facilitator.
    [choice, setChoice] = useState(choices.find((one) => one === 'round' || !annuls)),
    old = (item.options ?? []).map((option) => entryOf(option, textOf)),
    key = `${item.id}\n${listOf(old)}`,
    [list, setList] = useState(unfinished.get(key) ?? listOf(old.filter(({ text }) => !isHiddenOption(text)))),
    [reason, setReason] = useState('');
  const entries = entriesIn(list, old),
    lines = entries.map(({ text }) => text),
    title = t(voteAgainLabel(state, state.items[item.id] ?? item)),
    asks_reason = annuls && !!choice && choice !== 'round' && needsTypedReason(item),
    offers_clean_start = choice === 'test' && isOnlyTest(state, item),
    ballots = ballotsToAnnul(state, state.items[item.id] ?? item, currentRound(item));

  /** @returns {Act[]} @throws {Error} with what the facilitator must still correct */
  function commands() {
    if (!choice) throw new Error(t('again_choose'));
    if (choice === 'round') return [{ do: 'round', item: item.id }];
    if (asks_reason && reason.trim() === '') throw new Error(t('void_no_reason'));
    const text = asks_reason ? reason.trim() : stockReason(desk, `repeated_for_${choice}`);
    if (choice === 'test') return [repeatCommand(item, text)];
    const repeated = lines.find((line, at) => lines.indexOf(line) < at);
    if (repeated) throw new Error(t('again_equal_options', { text: repeated }));
    const stray = strayDetail(entries, old);
    if (stray) throw new Error(t('again_stray_detail', { text: stray }));
    if (lines.length < 2) throw new Error(t('carry_too_few'));
    if (lines.length > OPTIONS_MAX) throw new Error(t('wrong_too_many_options'));
    if (listOf(entries) === listOf(old)) throw new Error(t('again_same_list'));
    return replacementCommands(state, state.items[item.id], withEntries(state, item, entries, textOf), text);
  }

  async function confirm() {
    const was_open = state.items[item.id]?.status === 'open';
    for (const command of commands()) await askOrThrow(desk, command);
    const { items } = desk.state,
      next = items[items[item.id].replaced_by ?? item.id];
    desk.change({ mode: 'present', selected: next.id === desk.state.stage.item ? null : next.id, round: null });
    // A room that was voting goes straight on. Otherwise the facilitator opens the vote when the room is ready.
    if (was_open) await desk.commands.open(next);
  }

  /** @param {Choice} one */
  const effectOf = (one) =>
    one === 'round' && isWritten(item) ? t('round_text_written', { n: item.round }) : t(`again_${one}_effect`);
  return (
    <Dialog
      name="round"
      title={title}
      actions={[
        { act: 'cancel', label: t('void_leave'), run: () => void unfinished.delete(key) },
        isWritten(item) &&
          choices.includes('round') &&
          canReopen(item) && {
            act: 'reopen-sure',
            label: t(verbOf(item, 'open_again')),
            run: () => void reopen(desk, item),
          },
        offers_clean_start && {
          act: 'clean-start',
          label: `${t('clean_start')}…`,
          run: () => void setTimeout(openCleanStart, 0, desk),
        },
        { act: 'round-sure', label: title, tone: 'act', run: confirm },
      ]}
    >
      {ballots > 0 && <p>{t('again_ballots', { count: ballots })}</p>}
      <fieldset class="plain field vote-again" aria-label={t('act_vote_again')}>
        {choices.map((one) => (
          <div key={one} class="stack gap-1" data-choice={one}>
            {(annuls || one === 'round') && (
              <Checkbox
                type="radio"
                name="vote-again"
                act={`again-${one}`}
                checked={one === choice}
                onChange={() => setChoice(one)}
                label={
                  <span>
                    <b>{t(`again_${one}`)}</b> <span class="small soft">{effectOf(one)}</span>
                  </span>
                }
              />
            )}
            {one === 'options' && choice === one && (
              <TextField
                name="new-options"
                label={t('again_list')}
                hint={t('again_list_count', { count: lines.length })}
                rows={Math.min(10, listOf(old).split('\n').length)}
                value={list}
                onChange={(edited) => {
                  unfinished.set(key, edited);
                  setList(edited);
                }}
              />
            )}
          </div>
        ))}
      </fieldset>
      {offers_clean_start && <p data-part="test-phone">{t('again_clean_start')}</p>}
      {asks_reason && (
        <TextField name="why" label={t('void_why')} maxlength={300} value={reason} onChange={setReason} />
      )}
      {item.secrecy === 'secret' && (annuls || choice === 'round') && (
        <p class="warning">{t('round_secret_warning')}</p>
      )}
    </Dialog>
  );
}
