// A number question: one field, whose content stays as it was typed, and a button that repeats what was understood.

import { rewrite } from '../../../shared/caret.js';
import { el, setAttr, setShown, setText, setWords } from '../../../shared/dom.js';
import { asPollOfRanges, numberSentence } from '../../../shared/histogram.js';
import { unitOf } from '../../../shared/unit.js';
import { createBarFigure } from '../../results/bar_figure.js';
import { problemOf, readAnswer, ruleOf } from './typed_number.js';

export { words } from '#words/phone/scores+result+sheet+costs+phone/results+phone/texts+phone/survey+phone/number';

/** @typedef {import('../../kinds.js').I18n} I18n */
/** @typedef {import('../../kinds.js').Item} Item */
/** @typedef {import('../../kinds.js').Ballot & {typed?: string, readings?: string[], wanted_unit?: string}} Draft */

/** @param {I18n} i18n @param {Item} item */
const unitWords = (i18n, item) => i18n.pick(unitOf(item));

/** @param {Draft} draft */
const readingsIn = ({ readings, number }) => readings ?? (number === undefined ? [] : [String(number)]);

/** @param {I18n} i18n @param {Item} item @param {Draft} draft @returns {string} '' unless it is a valid answer */
function answerText(i18n, item, draft) {
  const readings = readingsIn(draft);
  return problemOf(item, readings)
    ? ''
    : `\u2066${i18n.number(Number(readings[0]))}\u2069 ${unitWords(i18n, item).text}`.trim();
}

/** @param {KeyboardEvent} event */
function submitOnEnter(event) {
  if (event.key !== 'Enter' || event.isComposing || event.repeat) return;
  event.preventDefault();
  event.stopPropagation(); // the shared tablet would act on it again
  /** @type {HTMLElement | null} */ (document.querySelector('[data-action="send"]'))?.click();
}

/** @type {import('../../kinds.js').Kind['createPaper']} */
function createPaper(i18n, item, hand) {
  let answer = '';
  const { min = 0, decimals = 0 } = item.params ?? {};
  const input = el('input', {
      class: 'input',
      dir: 'ltr',
      // The keys for numbers have no minus sign.
      inputmode: Number(min) < 0 ? 'text' : decimals > 0 ? 'decimal' : 'numeric',
      maxlength: 40,
      autocomplete: 'off',
      enterkeyhint: 'send',
      'aria-describedby': 'number-problem',
      'data-field': 'number',
      onkeydown: submitOnEnter,
      oninput: () =>
        hand.touch((_, now) => ({
          ballot: /** @type {Draft} */ (
            input.value === '' ? {} : { typed: input.value, ...readAnswer(i18n, now, input.value) }
          ),
        })),
    }),
    unit = el('bdi', { class: 'soft' }),
    problem = el('p', { class: 'number-problem', id: 'number-problem' });
  return {
    root: el('div', { class: 'paper stack' }, el('label', { class: 'number-field' }, input, unit), problem),
    update(now, /** @type {Draft} */ draft) {
      const typed = draft.typed ?? String(draft.number ?? ''),
        wrong = typed.trim() === '' ? null : problemOf(now, readingsIn(draft), draft.wanted_unit);
      answer = answerText(i18n, now, draft);
      rewrite(input, typed);
      setAttr(input, 'aria-label', i18n.pick(now.title).text + (unitOf(now) ? ` (${unitWords(i18n, now).text})` : ''));
      setAttr(input, 'aria-invalid', wrong ? 'true' : null);
      setWords(unit, unitWords(i18n, now));
      setShown(unit, !!unitOf(now));
      setText(problem, wrong ? i18n.t(...wrong) : '');
      setShown(problem, !!wrong);
    },
    problem: () => problem.textContent,
    steps: () => (answer ? { send: i18n.t('number_send', { answer }) } : {}),
  };
}

/** @param {I18n} i18n @returns {import('../../results/figures.js').Figure} */
function createFigure(i18n) {
  const summary = el('p', { class: 'decision', 'data-fact': 'median' }),
    bars = createBarFigure(i18n);
  return {
    root: el('div', { class: 'stack' }, summary, bars.root),
    update(item, told) {
      const ranges = asPollOfRanges(i18n, item, told.tally);
      setText(summary, numberSentence(i18n, item, told.tally));
      setShown(summary, !told.final); // then the headline says it
      setShown(bars.root, !!ranges.item.options?.length);
      bars.update(ranges.item, { ...told, tally: ranges.tally, ranked: false });
    },
  };
}

/** @type {import('../../kinds.js').Kind} */
const number = {
  verbs: {
    ...{ send: 'number_submit', send_change: 'number_submit', abstain: 'number_skip', counted: 'number_counted' },
    ...{ open: 'ideas_open', closed: 'ideas_closed', soon: 'ideas_soon' },
    ...{ unsent: 'survey_unsent', change: 'number_change', keep: 'survey_keep', refused: 'survey_refused' },
    ...{ kept: 'survey_is_sending', abstained: 'survey_skipped', counted_abstain: 'survey_is_skipped' },
    ...{ ask_abstain: 'survey_ask_skip', confirm_abstain: 'survey_confirm_skip', until_close: 'number_until' },
    ...{ changing: 'number_changing', show_choice: 'number_show', hide_choice: 'number_hide' },
  },
  fitting: (_, ballot) => ballot ?? {},
  lack: (item, /** @type {Draft} */ draft) => problemOf(item, readingsIn(draft), draft.wanted_unit),
  isComplete: () => true,
  is_typed: true,
  rule: (i18n, item) => i18n.t(...ruleOf(item)),
  left: () => null,
  finished: (draft) => ({ number: readingsIn(draft)[0] }),
  lines(i18n, item, /** @type {Draft} */ draft) {
    const text = answerText(i18n, item, draft) || draft.typed;
    return text ? [{ id: 'number', text: { text, lang: '', dir: i18n.dir } }] : [];
  },
  createPaper,
  createFigure,
};

export const kindOf = () => number;
