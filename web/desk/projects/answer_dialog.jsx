// The dialog that corrects, translates or hides one answer. Its fields are filled once: later changes by others appear beside them.

import { useRef, useState } from 'preact/hooks';
import { isAmount } from '../../shared/amount.js';
import { typedAmount } from '../../shared/typed_amount.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog } from '../components/dialog.jsx';
import { Checkbox, Disclosure, SelectField, TextField } from '../components/fields.jsx';
import { changesMeaning } from '../editor/ids.js';
import { answerChoices, answerLabel, answerText } from './answer_text.js';
import { changesOf, commandFor, conflicts, outdatedIn, projectCommand } from './changes.js';
import {
  LimitedText,
  ProjectText,
  TranslationFields,
  checkLengths,
  isMultilingual,
  scrollIntoView,
  useSend,
} from './form_parts.jsx';
import { projectAt } from './model.js';
import { titleCorrections, voteThatSelected } from './selection.js';

/** @typedef {import('./model.js').Answer} Answer */

/** How long a second command waits for the version that the first one made. */
const VERSION_WAIT_MS = 5000;
const VERSION_POLL_MS = 25;

/** A deadline is a month or a day. @param {string} deadline */
const dayIn = (deadline) => (deadline.length > 7 ? deadline : '');

/** A cost is a range or an amount. @param {string} name @param {string} answer */
const amountIn = (name, answer) => (name === 'cost' && isAmount(answer) ? answer : '');

/** @param {{place: import('./model.js').Place, name: string, title: string}} props `name`: of the answer */
export function AnswerDialog({ place, name, title }) {
  const desk = useDesk(),
    { t, i18n } = desk,
    send = useSend();
  const item = desk.state.items[place.item],
    project = () => projectAt(desk.state, place),
    current = () => /** @type {Answer} */ (project().answers.find((answer) => answer.name === name)),
    now = current();
  const [draft, setDraft] = useState(now);
  const [day, setDay] = useState(dayIn(now.text));
  const [amount, setAmount] = useState(amountIn(name, now.text));
  const [has_conflict, setConflict] = useState(false);
  // `opened` tells what the facilitator changed, and `seen` whether somebody else did.
  const known = useRef({ opened: now, seen: now }).current;
  const [is_same_meaning, setSameMeaning] = useState(/** @type {boolean | null} */ (null));
  const outdated = outdatedIn(known.opened, draft),
    keeps_meaning = is_same_meaning ?? !changesMeaning(known.opened.text, draft.text),
    removed = Object.fromEntries(keeps_meaning ? [] : outdated.map((lang) => [lang, '']));
  const changes = changesOf(known.opened, { ...draft, translations: { ...draft.translations, ...removed } }),
    choices = answerChoices(item, name, desk.clock());
  const display = (/** @type {string} */ value) => (value ? answerText(i18n, item, name, value) : t('plan_missing'));
  /** @param {string} text */
  function setText(text) {
    setDraft({ ...draft, text });
    setDay(dayIn(text));
    setAmount(amountIn(name, text));
  }
  const read = (/** @type {string} */ typed) => typedAmount(i18n, typed, item.params?.money, t('project_amount_wrong'));
  /** @param {string} typed */
  function typeAmount(typed) {
    setDraft({ ...draft, text: read(typed).amount });
    setAmount(typed);
  }
  /** It is empty while it is half typed. @param {string} typed */
  const chooseDay = (typed) => (typed ? setText(typed) : setDay(''));

  /** @param {import('./changes.js').Changes} wanted @returns {Promise<boolean>} whether all of it was saved */
  async function save(wanted = changes) {
    if (read(amount).problem) throw new Error(read(amount).problem);
    checkLengths(i18n, [wanted.text ?? '', ...Object.values(wanted.translations ?? {})]);
    if (Object.keys(wanted).length === 0) return true;
    const before = project(),
      { members, rest } = commandFor(before, known.seen, wanted);
    const is_saved = !conflicts(known.seen, current(), wanted) && (await send(projectCommand(place, members)));
    setConflict(!is_saved);
    if (!is_saved || !rest) return is_saved;
    for (let waited = 0; project().base === before.base && waited < VERSION_WAIT_MS; waited += VERSION_POLL_MS)
      await new Promise((resolve) => setTimeout(resolve, VERSION_POLL_MS));
    const saved = { text: wanted.text ?? known.seen.text, hidden: wanted.hidden ?? known.opened.hidden };
    Object.assign(known, { opened: { ...known.opened, ...saved }, seen: { ...known.seen, ...saved } });
    return save(rest);
  }
  /** A title also stands on the ballots that the project was put on. They keep a title whose meaning has changed. */
  async function saveEverywhere() {
    const before = known.seen.text;
    if (!(await save())) return false;
    if (name === 'what' && draft.text && !draft.hidden && keeps_meaning && !desk.state.workshop?.archived)
      for (const command of titleCorrections(desk.state, place, before, changes.text ?? before, changes.translations))
        await send(command);
    return true;
  }
  function keepMine() {
    known.seen = now;
    return saveEverywhere();
  }
  function takeTheirs() {
    Object.assign(known, { opened: now, seen: now });
    setDraft(now);
    setDay(dayIn(now.text));
    setAmount(amountIn(name, now.text));
    setConflict(false);
    return false;
  }

  const field = {
    name: 'project-answer',
    label: answerLabel(i18n, name),
    value: draft.text,
    onChange: setText,
    autofocus: true,
  };
  const their_translations = Object.keys(changes.translations ?? {}).map((lang) => now.translations[lang]);
  const selected_by = name === 'what' ? voteThatSelected(desk.state, place) : undefined;
  const offered = choices && [...new Set(['', ...(choices.includes(draft.text) ? [] : [draft.text]), ...choices])];
  return (
    <Dialog
      name="project"
      title={title}
      submit="project-save"
      actions={[
        { act: 'cancel', label: t('cancel') },
        has_conflict && { act: 'project-theirs', label: t('project_theirs'), run: takeTheirs },
        has_conflict
          ? { id: 'save', act: 'project-mine', label: t('project_mine'), run: keepMine }
          : { id: 'save', act: 'project-save', label: t('save'), tone: 'act', run: saveEverywhere },
      ]}
    >
      {selected_by && (
        <p class="draft-notice" data-part="selected">
          {t('project_rename_selected', { vote: i18n.pick(selected_by.title).text })}
        </p>
      )}
      {offered ? (
        <SelectField {...field} options={offered.map((value) => [value, display(value)])} />
      ) : (
        <LimitedText {...field} />
      )}
      {outdated.length > 0 && (
        <div data-translation="outdated">
          <Checkbox
            act="same-meaning"
            label={t('texts_same_meaning')}
            checked={keeps_meaning}
            onChange={setSameMeaning}
          />
          {!keeps_meaning && <p class="small soft">{t('project_outdated')}</p>}
        </div>
      )}
      {name === 'by' && (
        <TextField type="date" max="9999-12-31" label={t('project_day')} value={day} onChange={chooseDay} />
      )}
      {name === 'cost' && (
        <TextField
          name="project-amount"
          inputmode="numeric"
          dir="ltr"
          label={t('project_amount')}
          value={amount}
          hint={read(amount).understood || item.params?.money}
          onChange={typeAmount}
        />
      )}
      {has_conflict && (
        <div class="warning" role="alert" data-part="conflict" ref={scrollIntoView}>
          <p>{t('project_conflict')}</p>
          <ProjectText text={[display(now.text), ...their_translations].filter(Boolean).join('\n')} />
        </div>
      )}
      {!has_conflict && now.written !== '' && now.written !== draft.text && (
        <div class="project-original">
          <p class="small soft">{t('project_original')}</p>
          <ProjectText text={display(now.written)} />
          <Button act="project-restore" label={t('project_restore')} run={() => setText(now.written)} />
        </div>
      )}
      {!project().hidden && (
        <Checkbox
          act="project-hide-answer"
          label={t('project_hide_answer')}
          checked={draft.hidden}
          onChange={(hidden) => setDraft({ ...draft, hidden })}
        />
      )}
      {!choices && isMultilingual(desk) && (
        <Disclosure
          act="project-translate"
          label={t('project_translations')}
          open={Object.keys(known.opened.translations).length > 0}
        >
          <TranslationFields
            languages={desk.state.workshop?.languages ?? []}
            name="project"
            value={draft.translations}
            onChange={(translations) => setDraft({ ...draft, translations })}
          />
        </Disclosure>
      )}
    </Dialog>
  );
}
