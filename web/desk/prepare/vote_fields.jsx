// A vote's fields: its question and options first, and the other settings folded.

import { useRef, useState } from 'preact/hooks';
import { lengthOf } from '../../phone/kinds/texts/typed.js';
import { unitOf } from '../../shared/unit.js';
import { asksForReasons } from '../../shared/reasons.js';
import { isWeighted } from '../../shared/result_status.js';
import { SECRECIES } from '../../shared/secrecy.js';
import { Choice } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Checkbox, Disclosure, Field, SelectField, TextField } from '../components/fields.jsx';
import { ELECTORATE, METHODS, OPEN_ANSWERS, hasCosts, hasOptions, questionType } from '../editor/catalogue.js';
import { chartsFor } from '../editor/chart_types.js';
import { isSecrecyLocked } from '../editor/draft.js';
import { purposeIn } from '../editor/purpose.js';
import { oneLine } from '../editor/revision.js';
import { isDecision } from '../meeting/rules.js';
import { DraftRules, draftInForce } from '../meeting/vote_rules.jsx';
import { linesIn } from '../paste/cells.js';
import { isTooLong } from '../paste/list/read_list.js';
import { listOfClipboard } from '../paste/list_clipboard.js';
import { ReasonsFields } from '../reasons/fields.jsx';
import { isSurvey } from '../survey/survey.js';
import { Cached } from './cached.jsx';
import { build, kindOfDraft, pickIn, rulesOf, withValue } from './item_draft.js';
import { COMMON_TYPES, typeName } from './kinds.jsx';
import { isWholeVote, pasteOptions, withQuestionType } from './paste_options.js';
import { PurposeField } from './purpose_field.jsx';
import { Rows } from './rows.jsx';
import { RuleField, summaryOf } from './rule_fields.jsx';
import { ItemText, textAttributes, useDraft } from './text_field.jsx';
import { withText, withTitle } from './texts.js';
import { TranslationNote } from './translation_note.jsx';
import { WeightSetting } from './weight_setting.jsx';

/** @typedef {{draft: import('./item_draft.js').Draft}} Props */

const TIMER_SECONDS = [0, 30, 60, 120, 180, 300];
/** The entry of the type list that shows the rare methods. */
const MORE_METHODS = 'more';
const DECISION_RULES = ['majority', 'majority_of', 'seats', 'tie_break'];

/**
 * Parameters about the outcome are folded, except for the number of winners of a selection.
 * @param {import('../editor/catalogue.js').Field} field @param {import('../../shared/purpose.js').Purpose} purpose
 */
const isFolded = ({ name, more, first }, purpose) =>
  name === 'seats' ? purpose !== 'selection' && (more || first === 1) : more || name === 'majority';

/** @param {Props} props */
function MethodField({ draft }) {
  const { t, i18n, edit } = useDraft(draft),
    { state } = useDesk();
  const chosen = questionType({ method: draft.method, as: draft.value.as });
  /** @param {string} type */
  const option = (type) => (
    <option key={type} value={type}>
      {typeName(i18n, type)}
    </option>
  );
  const [shows_all, setShowsAll] = useState(false);
  const first = [...new Set([...COMMON_TYPES, ...(shows_all && METHODS.includes(chosen) ? [] : [chosen])])],
    more = METHODS.filter((method) => !first.includes(method) && !(method === 'sheets' && isSurvey(state)));
  /** @param {HTMLSelectElement} list */
  function choose(list) {
    const type = list.value;
    if (type !== MORE_METHODS) return edit((now) => withQuestionType(now, type, isSurvey(state)), 'method');
    setShowsAll(true);
    return void requestAnimationFrame(() => navigator.userActivation?.isActive && list.showPicker?.());
  }
  const hint =
    chosen === OPEN_ANSWERS
      ? t('open_answers_hint', { length: lengthOf(/** @type {any} */ (draft.value)) })
      : !COMMON_TYPES.includes(chosen) && t(`when_${draft.method}`, {}, '');
  return (
    <Field label={t('families')} name="method" hint={hint}>
      {(own) => (
        <select {...own} value={chosen} onChange={({ currentTarget }) => choose(currentTarget)}>
          {first.map(option)}
          {!shows_all && <option value={MORE_METHODS}>{t('more_methods')}…</option>}
          <optgroup label={t('more_methods')} hidden={!shows_all}>
            {more.map(option)}
          </optgroup>
        </select>
      )}
    </Field>
  );
}

/** @param {{method: string, chart?: string, onChange: (chart: string | undefined) => void}} props */
export function ChartField({ method, chart, onChange }) {
  const { t } = useDesk(),
    charts = chartsFor(method);
  if (charts.length === 0) return null;
  const value = charts.find((known) => known === chart) ?? 'automatic';
  return (
    <Disclosure label={t('chart_type')} value={t(`chart_${value}`)} act="setting-chart">
      <Choice
        label={t('chart_type')}
        act="set-chart-"
        labelOf={(name) => t(`chart_${name}`)}
        values={['automatic', ...charts]}
        value={value}
        onChange={(chosen) => onChange(chosen === 'automatic' ? undefined : chosen)}
      />
    </Disclosure>
  );
}

/** @param {Props & {is_weighted: boolean}} props */
function SecrecySetting({ draft, is_weighted }) {
  const { t, set } = useDraft(draft),
    { state } = useDesk(),
    is_locked = isSecrecyLocked(state.items[draft.id] ?? null),
    vote = draftInForce(draft, state),
    usual = isDecision(vote) && state.workshop?.meeting?.secrecy,
    chosen = vote.secrecy ?? 'pseudonymous';
  /** @param {string} secrecy */
  function choice(secrecy) {
    const is_barred = secrecy === 'secret' && is_weighted;
    const label = (
      <>
        {t(`secrecy_${secrecy}`)}
        <span class="small soft">{t(is_barred ? 'secret_no_weights' : `secrecy_${secrecy}_is`)}</span>
      </>
    );
    return (
      <Checkbox
        key={secrecy}
        type="radio"
        name="secrecy"
        act={`secrecy-${secrecy}`}
        label={label}
        checked={secrecy === chosen}
        disabled={is_locked || is_barred}
        onChange={() => set({ secrecy: secrecy === usual ? undefined : secrecy })}
      />
    );
  }
  return (
    <Disclosure label={t('secrecy')} value={t(`secrecy_${chosen}`)} act="setting-secrecy">
      <div class="choices" role="radiogroup" aria-label={t('secrecy')}>
        {(is_locked ? [chosen] : SECRECIES).map(choice)}
      </div>
      <p class="small soft">{t(is_locked ? 'secrecy_locked' : 'secrecy_note')}</p>
    </Disclosure>
  );
}

/** @param {Props} props */
function TimerSetting({ draft }) {
  const { t, i18n, set } = useDraft(draft),
    { seconds = 0, then } = draft.value;
  const name = (/** @type {number} */ length) => (length ? i18n.clock(length * 1000) : t('setting_none'));
  /** @type {[string, string][]} */
  const options = [...new Set([...TIMER_SECONDS, seconds])].map((length) => [String(length), name(length)]);
  return (
    <Disclosure label={t('act_countdown')} value={name(seconds)} act="setting-timer">
      <SelectField
        label={t('timer_length')}
        name="seconds"
        value={String(seconds)}
        options={options}
        onChange={(length) => set({ seconds: Number(length) || undefined })}
      />
      {seconds > 0 && (
        <Checkbox
          label={`${t('at_zero')}: ${t('then_close')}`}
          act="toggle-closes"
          checked={then === 'close'}
          onChange={(on) => set({ then: on ? 'close' : 'warn' })}
        />
      )}
    </Disclosure>
  );
}

/** Switches between the two question types of written responses. @param {Props} props */
function DisplayField({ draft }) {
  const { t, i18n, edit } = useDraft(draft),
    { state } = useDesk(),
    typeOf = (/** @type {string} */ as) => questionType({ method: draft.method, as: as === 'cards' ? as : undefined });
  return (
    <Disclosure label={t('as_is')} value={typeName(i18n, typeOf(draft.value.as))} act="setting-chart">
      <Choice
        label={t('as_is')}
        act="as-"
        labelOf={(as) => typeName(i18n, typeOf(as))}
        values={['cloud', 'cards']}
        value={draft.value.as ?? 'cloud'}
        onChange={(as) => edit((now) => withQuestionType(now, typeOf(as), isSurvey(state)), 'method')}
      />
    </Disclosure>
  );
}

/** @param {Props & {name: 'rules' | 'counting', fields: import('../editor/catalogue.js').Field[]}} props */
function RuleSettings({ draft, name, fields }) {
  const { t, i18n } = useDraft(draft),
    members = useDesk().state.workshop?.meeting?.members;
  return (
    <Disclosure
      label={t(`setting_${name}`)}
      value={summaryOf(i18n, draft, fields) || t('rules_usual')}
      act="setting-rules"
    >
      {fields.map((field) => (
        <RuleField key={`${draft.method}/${field.name}`} draft={draft} field={field} />
      ))}
      {draft.cards && name === 'rules' && (
        <p class="small soft">{members ? t('eligible_members', { count: members }) : t('eligible_cards')}</p>
      )}
    </Disclosure>
  );
}

/**
 * A poll has no decision rules. Those that it still has from an earlier purpose or a file are shown, so that they can be removed.
 * @param {Props & {fields: import('../editor/catalogue.js').Field[]}} props
 */
function PollSettings({ draft, fields }) {
  const { i18n } = useDraft(draft),
    { current: shown } = useRef(new Set()),
    decides = [...fields.filter(({ name }) => DECISION_RULES.includes(name) && name !== 'seats'), ...ELECTORATE];
  for (const field of decides) if (summaryOf(i18n, draft, [field])) shown.add(field.name);
  const all = [
    ...fields.filter(({ name }) => !DECISION_RULES.includes(name)),
    ...decides.filter(({ name }) => shown.has(name)),
  ];
  return all.length > 0 ? <RuleSettings draft={draft} name="counting" fields={all} /> : null;
}

/** @param {Props} props */
function OptionsSetting({ draft }) {
  const { t, set } = useDraft(draft),
    { state } = useDesk(),
    { carries = '', shuffle = false } = draft.value,
    titleOf = (/** @type {string} */ id) => pickIn(draft.languages)(state.items[id]?.title);
  const sources = isSurvey(state) ? [] : state.order.filter((id) => id !== draft.id && state.items[id].kind === 'vote');
  const source = titleOf(carries) || t('carries_none');
  /** @type {[string, string][]} */
  const options = sources.map((id) => [id, titleOf(id)]);
  return (
    <>
      {sources.length > 0 && (
        <Disclosure label={t('carries_is')} value={source} act="setting-source">
          <SelectField
            label={t('carries_is')}
            name="carries"
            value={carries}
            options={[['', t('carries_none')], ...options]}
            onChange={(id) => set({ carries: id })}
          />
        </Disclosure>
      )}
      <Disclosure label={t('setting_order')} value={t(shuffle ? 'order_shuffled' : 'order_fixed')} act="setting-order">
        <Checkbox
          label={t('field_shuffle')}
          act="toggle-shuffle"
          checked={shuffle}
          onChange={(on) => set({ shuffle: on })}
        />
      </Disclosure>
    </>
  );
}

/** A number question's unit is the text of its only option. @param {Props} props */
function UnitField({ draft }) {
  const { t, edit, invalid } = useDraft(draft),
    [unit] = draft.value.options ?? [];
  const onChange = (/** @type {string} */ typed) =>
    edit((now) => {
      const [first = { id: `o1${now.suffix}` }, ...others] = now.value.options ?? [];
      return withValue(now, {
        options: [{ ...first, text: withText(unitOf(now.value), typed, now.languages) }, ...others],
      });
    }, 'unit');
  return (
    <>
      <TextField
        {...textAttributes(draft, unitOf(draft.value), t('unit_hint'))}
        label={t('field_unit')}
        name="unit"
        aria-invalid={invalid('options')}
        onChange={onChange}
      />
      {unit && <TranslationNote draft={draft} path={`options/${unit.id}/text`} />}
    </>
  );
}

/** Everything below the options. @param {Props} props */
function Settings({ draft }) {
  const { t, set } = useDraft(draft),
    { state } = useDesk(),
    { value, method } = draft,
    kind = kindOfDraft(draft),
    has_options = hasOptions(kind),
    is_live = !isSurvey(state),
    is_weighted = isWeighted({ ...value, method }, state.workshop?.groups ?? []);
  const purpose = purposeIn(method, value),
    folded = kind.fields.filter((field) => isFolded(field, purpose)),
    // A motion has one outcome, and a tie rejects it.
    rules = purpose === 'motion' ? folded.filter(({ name }) => name.startsWith('majority')) : folded;
  return (
    <>
      {kind.fields
        .filter((field) => !folded.includes(field))
        .map((field) => (
          // Typing the seats of an election can change its method, and the field must keep the focus.
          <RuleField key={field.name === 'seats' ? 'seats' : `${method}/${field.name}`} draft={draft} field={field} />
        ))}
      {value.role === 'election' && method === 'plurality' && rulesOf(draft).seats > 1 && (
        <p class="small soft">{t('election_one_vote', { type: t('name_approval') })}</p>
      )}
      <DraftRules draft={draft} />
      <div>
        <SecrecySetting draft={draft} is_weighted={is_weighted} />
        <WeightSetting draft={draft} />
        {is_live && <TimerSetting draft={draft} />}
        {purpose === 'poll' ? (
          <PollSettings draft={draft} fields={rules} />
        ) : (
          <RuleSettings draft={draft} name="rules" fields={[...rules, ...ELECTORATE]} />
        )}
        {has_options && kind.ballot !== 'number' && <OptionsSetting draft={draft} />}
        {!has_options && !rulesOf(draft).categories?.length && <DisplayField draft={draft} />}
        <ChartField method={method} chart={value.chart} onChange={(chart) => set({ chart })} />
        <Disclosure
          label={t('setting_note')}
          value={pickIn(draft.languages)(value.note) || t('setting_none')}
          act="setting-note"
        >
          <ItemText draft={draft} member="note" name="note" label={t('about_note')} />
        </Disclosure>
      </div>
    </>
  );
}

/** @param {Props} props */
export function VoteFields({ draft }) {
  const { t, edit } = useDraft(draft),
    { state, notices } = useDesk(),
    { items, workshop } = state,
    { value, method, rules, electorate, languages } = draft,
    is_number = method === 'number',
    has_options = hasOptions(kindOfDraft(draft)) && !is_number;
  if (asksForReasons(value)) return <ReasonsFields draft={draft} />;
  const settings = JSON.stringify([
    { ...value, title: 0, options: 0, speaker_note: 0, outdated: 0, originals: 0 },
    build(draft).wrong,
  ]);
  /** @param {ClipboardEvent} event */
  async function onPaste(event) {
    const text = event.clipboardData?.getData('text') ?? '',
      html = event.clipboardData?.getData('text/html') ?? '',
      field = /** @type {HTMLTextAreaElement} */ (event.currentTarget);
    if (linesIn(text).length < 2) return;
    event.preventDefault();
    if (isTooLong(text)) return notices.refuse(t('list_too_long'));
    if (has_options && isWholeVote(draft, text)) {
      const list = html ? await listOfClipboard(html, text, hasCosts(kindOfDraft(draft))) : text;
      return edit((now) => pasteOptions(now, { text: list, at: Infinity, before: { options: [], ...now.value } }));
    }
    field.setRangeText(oneLine(text), field.selectionStart, field.selectionEnd, 'end');
    edit((now) => withValue(now, { title: withTitle(now.value.title, field.value, now.languages) }));
  }
  return (
    <>
      <Cached by={[method, value.as, workshop]}>{() => <MethodField draft={draft} />}</Cached>
      <ItemText
        draft={draft}
        member="title"
        name="question"
        label={t('question')}
        placeholder={t('question_hint')}
        onPaste={onPaste}
      />
      {is_number && <UnitField draft={draft} />}
      {has_options && (
        <Rows
          draft={draft}
          list="options"
          label={t(value.role === 'election' ? 'election_candidates' : 'conflict_options')}
        />
      )}
      {((has_options && method !== 'sheets') || value.decides) && <PurposeField draft={draft} />}
      <Cached by={[settings, method, rules, electorate, languages, items, workshop]}>
        {() => <Settings draft={draft} />}
      </Cached>
    </>
  );
}
