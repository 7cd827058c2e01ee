// Adds a question to the running agenda, and can open it at once.

import { useState } from 'preact/hooks';
import { LANGS } from '../../shared/languages.js';
import { randomId } from '../../shared/random_id.js';
import { Choice } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog } from '../components/dialog.jsx';
import { TextField } from '../components/fields.jsx';
import { Note } from '../components/text.jsx';
import { oneLine } from '../editor/revision.js';
import { stockMessage } from '../editor/stock_texts.js';
import { hasRules } from '../meeting/rules.js';
import { build, createDraft } from '../prepare/item_draft.js';
import { newDecision, newVote, pasteOptions } from '../prepare/paste_options.js';
import { applyOrThrow } from '../state/ask.js';
import { currentItem } from '../state/ui.js';
import { itemsBeforeQuickQuestion } from './next_step.js';
import { languageOf } from '../translations/languages.js';

const METHODS = ['plurality', 'approval', 'words', 'motion'];

export function QuickQuestion() {
  const desk = useDesk(),
    { t } = desk;
  // Copies of the workshop recognise a quick question by this id, and leave it out.
  const [id] = useState(`quick-${randomId().slice(0, 8)}`),
    [method, setMethod] = useState(METHODS[0]),
    [text, setText] = useState('');
  const [question = '', ...options] = text.trim().split('\n'),
    is_motion = method === 'motion',
    has_options = method !== 'words' && !is_motion;

  /** @param {boolean} opens */
  async function add(opens) {
    // Without options, the question is one of yes or no.
    const { all } = desk.editor.languages(),
      lang = languageOf(question, all),
      [yes, no] = ['yes', 'no'].map(
        (key) => (!LANGS.includes(lang) && stockMessage(lang, `motion_${key}`)) || t(`quick_${key}`),
      ),
      lines = options.some((line) => line.trim()) ? options : [yes, no],
      before = is_motion
        ? { ...newDecision(method), id, title: oneLine(text) }
        : { ...newVote(method), id, title: question, role: 'aside' },
      draft = createDraft(before, { languages: { lang, all }, suffix: '', cards: false }),
      { what, wrong } = build(is_motion ? draft : pasteOptions(draft, { text: lines.join('\n'), at: 0, before }));
    if (wrong.length > 0) throw new Error(t(wrong[0].key ?? `wrong_${wrong[0].at}`, wrong[0].args));
    const current = currentItem(desk.state, desk.ui),
      place = opens ? { follows: itemsBeforeQuickQuestion(desk.state, desk.ui, current) } : { after: current?.id };
    await applyOrThrow(desk, [{ do: 'add', what, ...place }]);
    if (opens) void desk.commands.open(desk.state.items[id]);
    desk.change({ pane: 'now' });
  }

  return (
    <Dialog
      name="quick-question"
      title={t('quick_question')}
      actions={[
        { act: 'save', label: t('quick_add'), run: () => add(false) },
        { act: 'save-open', label: t('save_open'), tone: 'act', run: () => add(true) },
      ]}
    >
      <Choice
        label={t('quick_type')}
        act="method-"
        labelOf={(name) => t(`name_${name}`)}
        values={METHODS}
        value={method}
        onChange={setMethod}
      />
      {hasRules(desk.state.workshop) && <Note text={t(is_motion ? 'meeting_follows' : 'quick_is_poll')} />}
      <TextField
        name="question"
        label={t(has_options ? 'quick_text' : 'question')}
        hint={has_options && t('quick_hint')}
        rows={6}
        autofocus
        value={text}
        onChange={setText}
      />
    </Dialog>
  );
}
