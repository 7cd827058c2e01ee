// From a pasted list to an open vote in one dialog: the question and the list, how people vote, a sketch of what will stand on
// the phones, and two answers: open it now, or put it on the agenda.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { randomId } from '../../shared/random_id.js';
import { isWeighted } from '../../shared/result_status.js';
import { itemsInOrder } from '../../shared/store.js';
import { createAboutFields } from './about_fields.jsx';
import { createBegun } from './begun.js';
import { hasCosts, hasOptions, kindOf } from './catalogue.js';
import { createChartField } from './chart_field.js';
import { createOptionImages, followRetyping } from '../images/option_images.js';
import { linesIn } from '../paste/cells.js';
import { PRESETS } from '../widgets/countdown.js';
import { openDialog } from '../widgets/dialog.js';
import { createDisplayFields } from './display_fields.js';
import { blank, draftOf, isDeciding, isSecrecyLocked, liftHeading, linesOf, voteOf } from './draft.js';
import { createEditSession } from './edit_session.js';
import { suffixFor, withSafeIds } from './ids.js';
import { definitionOf } from './item_definition.js';
import { createKindFields, wrongWords } from './kind_fields.js';
import { createReadingFields } from './reading_fields.js';
import { createRevisionNotices } from './revision_notices.js';
import { createSecrecyFields } from './secrecy_fields.js';
import { createSketch } from './sketch.js';
import { createThreadFields } from './thread_fields.js';
import { QUESTIONS_MAX, isSurvey, surveyQuestions } from '../survey/survey.js';
import { currentItem } from '../state/ui.js';
import { hasTooFewToOpen } from '../state/warnings.js';

/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('./draft.js').Draft} Draft */
/** @typedef {import('../../shared/wire.js').Item} Item */

/** @param {Desk} desk @param {Item} [old] what is edited; a new vote if absent @param {string} [after] the item after which `old` is to come onto the agenda, where it is not there yet */
export function openVoteForm(desk, old, after) {
  const { i18n } = desk;
  const item = old ?? null,
    is_new = item === null || after !== undefined;
  const pick = (/** @type {import('../../shared/wire.js').T | undefined} */ text) => i18n.pick(text).text;
  const id = item?.id ?? `vote-${randomId().slice(0, 8)}`;
  const begun = createBegun(
    ['vote', desk.state.workshop?.code, item?.id].join('.'),
    item ? draftOf(item, pick) : blank(),
  );
  const { draft } = begun;
  draft.cards = desk.state.workshop?.admission === 'cards' || item?.params?.eligible === 'cards';
  const in_survey = isSurvey(desk.state);
  if (in_survey && is_new && surveyQuestions(desk.state).length >= QUESTIONS_MAX) {
    desk.notices.refuse(i18n.t('survey_full', { most: QUESTIONS_MAX }));
    return;
  }
  if (in_survey && is_new) {
    Object.assign(draft, { live: false, batch: null, carries: '', seconds: 0, decides: draft.decides ?? false });
    if (draft.method === 'sheets') draft.method = blank().method;
  }
  // `item` differs from this where it brings options that were carried over and still need costs.
  const saved = is_new ? undefined : desk.state.items[id],
    suffix = suffixFor(saved);
  let tried = false,
    is_sure = false,
    option_texts = /** @type {string[]} */ ([]);

  const question = el('input', {
    class: 'input',
    id: 'vote-question',
    dir: 'auto',
    autocomplete: 'off',
    'data-field': 'question',
    value: draft.question,
    placeholder: i18n.t('question_hint'),
    oninput: () => {
      draft.question = question.value;
      update();
    },
    onkeydown: (event) => {
      if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || event.isComposing) return;
      event.preventDefault();
      list.focus();
    },
    // A whole list that is pasted here is the list.
    onpaste: (event) => {
      const text = event.clipboardData?.getData('text') ?? '';
      if (list.value !== '' || linesIn(text).length < 2) return;
      event.preventDefault();
      list.value = text;
      draft.text = text;
      update();
      list.focus();
    },
  });
  const list = el('textarea', {
    class: 'input list-input',
    id: 'vote-list',
    dir: 'auto',
    rows: 9,
    spellcheck: 'true',
    'data-field': 'options',
    oninput: () => {
      draft.text = list.value;
      update();
    },
    onpaste: () =>
      requestAnimationFrame(() => {
        list.scrollTop = 0;
      }),
  });
  list.value = draft.text;
  const reading = createReadingFields(i18n, draft, update);
  const others = itemsInOrder(desk.state).filter(
      ({ kind, id: other }) => kind === 'vote' && other !== id && !in_survey,
    ),
    thread = createThreadFields(i18n, draft, others, update);
  const revisions = createRevisionNotices(i18n, draft.same, update);
  const list_label = el('label', { for: list.id }),
    list_field = el('div', { class: 'field field-list' }, list_label, list, reading.root, thread.carries);
  const wrong = el('p', { class: 'wrong', role: 'alert' }),
    adopted = el('span', { class: 'soft', 'data-adopted': '' });
  const session = createEditSession(desk, {
    saved: () => (saved && desk.state.items[id] ? definitionOf(desk.state.items[id]) : undefined),
    untouched: saved && voteOf(draftOf(saved, pick), id, saved, pick).what,
    commands: (what) => [is_new ? { do: 'add', what, ...placeAfter() } : replacement(what)],
    problem: wrong,
    retry: () => submit(false),
  });
  const weighted = isWeighted(item, desk.state.workshop?.groups ?? []);
  const secrecy = createSecrecyFields(i18n, draft, { locked: isSecrecyLocked(item), weighted }, update);
  const display = createDisplayFields(i18n, draft, { limit: desk.state.workshop?.group_limit ?? 1, weighted }, update);
  const kinds = createKindFields(i18n, draft, pick, update, in_survey ? ['sheets'] : []);
  const chart = createChartField(i18n, draft, update);
  const about = createAboutFields(i18n, draft, itemsInOrder(desk.state), update);
  const images = createOptionImages(desk, draft, () => {
    update();
    keep();
  });
  const sketch = createSketch(i18n, (text, keep) => {
    draft.kept = keep ? [...draft.kept, text] : draft.kept.filter((each) => each !== text);
    update();
  });
  const decides = el(
    'div',
    { class: 'segments', role: 'group', 'aria-label': i18n.t('decides_is') },
    ...[true, false].map((value) =>
      el(
        'button',
        {
          type: 'button',
          class: 'button',
          'data-act': value ? 'decides' : 'asks',
          onclick: () => {
            draft.decides = value === !kindOf(draft.method, item).asks ? null : value;
            update();
          },
        },
        i18n.t(value ? 'decides' : 'asks'),
      ),
    ),
  );
  const shuffle = toggle('shuffle', i18n.t('field_shuffle'), draft.shuffle, (on) => {
    draft.shuffle = on;
  });
  const closes = toggle('closes', `${i18n.t('at_zero')}: ${i18n.t('then_close')}`, draft.closes, (on) => {
    draft.closes = on;
  });
  const seconds = el(
    'select',
    {
      class: 'language',
      'data-field': 'seconds',
      onchange: () => {
        draft.seconds = Number(seconds.value);
        update();
      },
    },
    ...[...new Set([0, ...PRESETS, draft.seconds])].map((value) =>
      el('option', { value, selected: value === draft.seconds }, value === 0 ? '–' : i18n.clock(value * 1000)),
    ),
  );
  const countdown = el('label', { class: 'number-field' }, el('span', null, i18n.t('act_countdown')), seconds);

  const { dialog, close } = openDialog(i18n, {
    name: 'vote',
    wide: true,
    title: i18n.t(is_new ? 'new_vote' : 'edit_vote'),
    foot: wrong,
    body: [
      el(
        'div',
        { class: 'vote-form' },
        el(
          'div',
          { class: 'vote-write' },
          session.root,
          !in_survey && display.root,
          el('div', { class: 'field field-question' }, el('label', { for: question.id }, i18n.t('question')), question),
          list_field,
          revisions.root,
          images.root,
          kinds.root,
          thread.as,
          decides,
          secrecy.root,
          el('div', { class: 'field-switches' }, shuffle, chart.root, !in_survey && countdown, !in_survey && closes),
          about.root,
        ),
        sketch.root,
      ),
    ],
    answers:
      !is_new || in_survey
        ? [{ act: 'save', label: i18n.t('save'), tone: 'act', run: () => submit(false) }]
        : [
            { act: 'discard', label: i18n.t('discard'), run: discard },
            { act: 'save', label: i18n.t('save_vote'), run: () => submit(false) },
            { act: 'save-open', label: i18n.t('save_open'), tone: 'act', run: () => submit(true) },
          ],
  });
  dialog.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    submit(is_new && !in_survey);
  });
  const discards = dialog.querySelector('[data-act="discard"]'),
    foot = wrong.parentElement;
  wrong.after(adopted); // beside the answers, for a long list pushes the field itself out of sight
  // These come after the fields' own listeners, so the draft has the change already.
  for (const change of ['input', 'change', 'click']) dialog.addEventListener(change, keep);
  // Whoever leaves an item's form without saving wants the item as it is.
  if (item) dialog.addEventListener('close', begun.forget);
  update();
  question.focus();

  function keep() {
    if (dialog.open) begun.keep(draft);
  }

  /** @returns {boolean} the first press only asks */
  function discard() {
    if (is_sure) begun.forget();
    else if (discards) setText(discards, i18n.t('discard_sure'));
    const was_sure = is_sure;
    is_sure = true;
    return was_sure;
  }

  /** @param {boolean} open @returns {false} the dialog shuts when the server has agreed */
  function submit(open) {
    tried = true;
    update();
    const { what, wrong: mistakes } = voteOf(draft, id, item, pick, suffix);
    if (mistakes.length > 0)
      /** @type {HTMLElement | null} */ (dialog.querySelector(`[data-field="${mistakes[0].at}"]`))?.focus();
    else send(what, open);
    return false;
  }

  /** @param {Record<string, any>} merged @returns {import('../state/acts.js').Act} */
  function replacement(merged) {
    // One console may have made the vote secret while the other chose live results.
    const what = merged.secrecy === 'secret' ? { ...merged, results: 'hidden', batch: undefined } : merged,
      current = desk.state.items[id];
    return { do: 'replace', item: id, what: current ? withSafeIds(what, current) : what };
  }

  /** @param {Record<string, unknown>} what @param {boolean} open */
  async function send(what, open) {
    if (!(await session.save(what))) return;
    begun.forget();
    close();
    // A secret vote with too few participants waits, so that its warning is read while it can still be changed.
    const opens = open && !hasTooFewToOpen(desk.state, desk.state.items[id]);
    if (opens) await desk.commands.open(desk.state.items[id]);
    desk.change({ selected: opens ? null : id, round: null, carry: null });
  }

  function placeAfter() {
    if (after !== undefined) return { after };
    const before = currentItem(desk.state, desk.ui) ?? itemsInOrder(desk.state).pop();
    return before ? { after: before.id } : {};
  }

  function update() {
    const { method } = draft,
      kind = kindOf(method, item),
      lifted = liftHeading(draft, linesOf(draft, item, pick));
    if (lifted.question !== draft.question) question.value = lifted.question;
    Object.assign(draft, lifted);
    const pasted = linesOf(draft, item, pick);
    reading.update(pasted);
    const texts = pasted.lines.map(({ text }) => text);
    draft.images = followRetyping(draft.images, option_texts, texts);
    option_texts = texts;
    if (discards) setShown(discards, draft.question.trim() !== '' || draft.text.trim() !== '');
    setText(list_label, i18n.t(hasCosts(kind) ? 'list_costs' : 'list'));
    setText(list, i18n.t(hasCosts(kind) ? 'list_costs_hint' : 'list_hint'));
    setShown(list_field, hasOptions(kind));
    setShown(shuffle, hasOptions(kind));
    setShown(closes, draft.seconds > 0);
    for (const [button, on] of /** @type {const} */ ([
      [decides.children[0], isDeciding(draft, item)],
      [decides.children[1], !isDeciding(draft, item)],
    ]))
      setAttr(button, 'aria-pressed', String(on));
    const { what, wrong: mistakes, notices } = voteOf(draft, id, item, pick, suffix);
    revisions.update(item ? notices : []);
    kinds.update(tried ? mistakes : []);
    thread.update();
    chart.update();
    secrecy.update();
    display.update();
    sketch.update(draft, kind, draft.question.trim(), pasted.lines, what.params);
    const { options = [], params } = what,
      { seats = 1 } = params;
    about.update(options);
    images.update(options);
    const adopts = options.length > 0 && seats > 0 && kind.fields.some(({ name }) => name === 'seats');
    setText(adopted, adopts && isDeciding(draft, item) ? i18n.t('adopted_of', { n: seats, of: options.length }) : '');
    setText(wrong, tried && mistakes.length > 0 ? wrongWords(i18n, method, mistakes[0]) : '');
    // The reason stands where the hand is needed.
    const home = { question: question.parentElement, options: list_field }[tried ? mistakes[0]?.at : ''] ?? foot;
    if (home && wrong.parentElement !== home) home.insertBefore(wrong, home === foot ? home.firstChild : null);
    for (const [name, input] of /** @type {const} */ ([
      ['question', question],
      ['options', list],
    ]))
      setAttr(input, 'aria-invalid', tried && mistakes.some((each) => each.at === name) ? 'true' : null);
  }

  /** @param {string} name @param {string} label @param {boolean} on @param {(on: boolean) => void} set */
  function toggle(name, label, on, set) {
    const input = el('input', {
      type: 'checkbox',
      checked: on,
      'data-act': `toggle-${name}`,
      onchange: () => set(input.checked),
    });
    return el('label', { class: 'check' }, input, el('span', null, label));
  }
}
