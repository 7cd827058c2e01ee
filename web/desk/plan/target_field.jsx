// The field for a target or a baseline, which takes a number, words or both, and says how it understood them.

import { useLayoutEffect, useRef } from 'preact/hooks';
import { ButtonRow } from '../components/button.jsx';
import { TextField } from '../components/fields.jsx';
import { joinFacts } from '../components/format.js';
import { isCommitment } from './commitments.js';
import { usePlan } from './context.js';
import { Conflict } from './fields.jsx';
import { isSamePlace, isSameRow } from './register.js';
import { changesOf } from './store.js';
import { readAsSameUnit, readTarget } from './typed_target.js';
import { PERCENT, typedNumber } from './typed_value.js';
import { targetText } from './wording.js';

/** @import {Bound, Change, Indicator} from '../../shared/register_types.d.ts' */
/** @import {Place, Row} from './register.js' */

/** @param {{row: Row, target?: string, indicator?: Indicator, is_direction_open?: boolean, hint?: string | false, onUnit: (unit: string) => void, onNumber?: () => void}} props without the id of a `target`, it is the baseline */
export function TargetField({ row, target, indicator, is_direction_open, hint, onUnit, onNumber }) {
  const { t, i18n, store, register } = usePlan(),
    label = t(target ? 'strategy_target' : 'strategy_baseline');
  /** @type {Place[]} */
  const [at, words_at, unit_at, bound_at] = [
    { ...row, field: target ? 'target' : 'baseline', key: target },
    { ...row, field: target ? 'target_words' : 'baseline_words', key: target },
    { ...row, field: 'unit' },
    { ...row, field: 'bound' },
  ];
  const [value, words, unit, bound] = [at, words_at, unit_at, bound_at].map((one) => store.valueAt(one) ?? ''),
    draft = store.draftAt(at);
  // A unit that was taken from the text follows it until the field is left, because its word may be unfinished.
  const last = useRef({ typed: '', value: '', words: '', unit: '' }),
    is_own = last.current.value === value && last.current.words === words,
    saved_text = value && words ? `${typedNumber(i18n, value)} (${words})` : words || typedNumber(i18n, value),
    shown = draft?.typed ?? (is_own ? last.current.typed : saved_text);
  const has_figures = [...register.fields, ...changesOf(store.drafts())].some(
    (one) =>
      isSameRow(one, row) &&
      ['baseline', 'target', 'reading'].includes(one.field) &&
      !isSamePlace(one, at) &&
      Number(store.valueAt(one)) !== 0,
  );
  /** @param {Parameters<typeof targetText>[1]} figure @param {string | null} [own_bound] */
  const describe = (figure, own_bound, own_unit = unit) =>
    targetText(i18n, figure, target ? /** @type {Bound} */ (own_bound || undefined) : undefined, own_unit);
  const isDrafted = (/** @type {Place} */ place) =>
    !!draft && changesOf([draft]).some((one) => isSamePlace(one, place));
  const ownsUnit = () => isDrafted(unit_at) || (unit !== '' && unit === last.current.unit);

  /** @param {string} typed */
  function read(typed) {
    const translations = indicator?.unit[''] === unit ? Object.values(indicator.unit) : [];
    return readTarget(i18n, typed, register, {
      units: ownsUnit() ? [] : [unit, ...translations],
      has_figures,
      is_baseline: !target,
    });
  }
  /** @param {string} typed */
  function enter(typed, meaning = read(typed)) {
    if ('problem' in meaning) return store.type({ at, typed, label, ...meaning }, []);
    /** @type {Change[]} */
    const changes = [
      { ...at, value: meaning.value },
      { ...words_at, value: meaning.words },
    ];
    if (meaning.unit || ownsUnit()) changes.push({ ...unit_at, value: meaning.unit ?? null });
    if (meaning.bound) changes.push({ ...bound_at, value: meaning.bound });
    last.current = { typed, unit: '', ...meaning };
    if (meaning.unit) onUnit(meaning.unit);
    if (meaning.value) onNumber?.();
    const before = describe(
        { value: store.savedAt(at) ?? '', words: store.savedAt(words_at) ?? '' },
        meaning.bound && indicator?.bound,
      ),
      hold = meaning.unit && indicator?.readings.length ? 'revision' : undefined;
    return store.type(
      { at, typed, label, hold, summary: [before, describe(meaning, meaning.bound, meaning.unit)] },
      changes,
    );
  }
  // The unit is often entered after the figure, and decides what the figure's words mean.
  const settled_unit = isCommitment(register, at) ? unit : (store.savedAt(unit_at) ?? ''),
    read_in = useRef(settled_unit),
    is_percent_in_words = !value && /^[-\p{Nd}.,٫ ]+[%٪]$/u.test(words) && !/.-/u.test(words);
  useLayoutEffect(() => {
    if (read_in.current === settled_unit) return;
    read_in.current = settled_unit;
    if (ownsUnit() || shown === '' || !(draft || is_own)) return;
    const meaning = read(shown);
    if ('problem' in meaning ? !value && !draft : meaning.unit) return;
    enter(
      shown,
      'problem' in meaning ? meaning : { ...meaning, bound: isDrafted(bound_at) ? meaning.bound : undefined },
    );
    if (store.isSaving()) void store.flush();
  });
  function onBlur() {
    last.current.unit = '';
    if (store.isSaving()) void store.flush();
  }
  function takeAsPercent() {
    const meaning = readTarget(i18n, words, register, { units: [unit] });
    enter(words, meaning);
    onBlur();
  }
  const in_same_unit = draft?.problem
    ? readAsSameUnit(i18n, shown, register, { units: [unit], is_baseline: !target })
    : undefined;
  const understood = value
    ? t('strategy_understood', {
        meaning: describe({ value, words }, bound || (draft || is_direction_open ? '' : indicator?.bound)),
      })
    : words && t('strategy_understood_words');
  return (
    <div class="field" data-plan-field={at.field}>
      <TextField
        {...{ label, onBlur }}
        name={`plan-${at.field}`}
        hint={joinFacts(!draft?.problem && understood, hint)}
        error={draft?.problem}
        value={shown}
        onChange={(typed) => enter(typed)}
      />
      {draft?.problem && (
        <ButtonRow
          list={[
            !!in_same_unit && {
              act: 'same-unit',
              label: t('strategy_same_unit', { unit }),
              run: () => enter(shown, in_same_unit),
            },
            {
              act: 'keep-as-words',
              label: t('strategy_keep_words'),
              tone: 'quiet',
              run: () => enter(shown, { value: '', words: shown.trim() }),
            },
          ]}
        />
      )}
      {is_percent_in_words && !draft?.problem && (!unit || PERCENT.test(unit)) && (
        <ButtonRow
          list={[{ act: 'all-percentages', label: t('strategy_all_percent'), tone: 'quiet', run: takeAsPercent }]}
        />
      )}
      <Conflict at={at} />
    </div>
  );
}
