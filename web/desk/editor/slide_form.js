// The form for a slide, a Q&A slide, a deck's page or a SWOT board.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { westernDigits } from '../../shared/numbers.js';
import { randomId } from '../../shared/random_id.js';
import { imageDraft, imageOf } from '../images/image_draft.js';
import { createImageField } from '../images/image_field.js';
import { createBegun } from './begun.js';
import { openDialog } from '../widgets/dialog.js';
import { createEditSession } from './edit_session.js';
import { randomSuffix, withIds } from './ids.js';
import { definitionOf } from './item_definition.js';
import { createReviser, oneLine } from './revision.js';
import { createRevisionNotices } from './revision_notices.js';
import { createSpeakerNoteField } from './speaker_note_field.js';
import { FIELDS } from '../widgets/preview.js';
import { currentItem } from '../state/ui.js';

/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../../shared/wire.js').T} T */

/** How many questions a Q&A slide can step through. */
const QUESTIONS = { least: 1, most: 20, first: 5 };

/** A slide or an analysis, new or to be changed. @param {Desk} desk @param {Item} [item] */
export function openSlideForm(desk, item) {
  const { i18n } = desk;
  const words = (/** @type {T | undefined} */ text) => i18n.pick(text).text;
  const id = item?.id ?? `slide-${randomId().slice(0, 8)}`;
  const suffix = item ? randomSuffix() : '';
  const first = {
    title: words(item?.title),
    note: words(item?.note),
    speaker_note: words(item?.speaker_note),
    image: imageDraft(item?.image, words),
    has_questions: item?.questions !== undefined,
    questions: String(item?.questions ?? QUESTIONS.first),
    swot: item?.kind === 'swot',
    lines: Object.fromEntries(
      FIELDS.map((field) => [field, (item?.lines?.[field] ?? []).map((line) => oneLine(words(line.text))).join('\n')]),
    ),
    same: /** @type {Record<string, boolean>} */ ({}),
  };
  const untouched = slideOf(first).what,
    begun = createBegun(['slide', desk.state.workshop?.code, item?.id].join('.'), first);
  const { draft } = begun;
  const title = el('input', {
    class: 'input',
    id: 'slide-title',
    dir: 'auto',
    autocomplete: 'off',
    'data-field': 'title',
    placeholder: ' ',
    value: draft.title,
  });
  const note = el('textarea', {
    class: 'input',
    id: 'slide-note',
    dir: 'auto',
    rows: 4,
    placeholder: ' ',
    'data-field': 'note',
  });
  note.value = draft.note;
  const wrong = el('p', { class: 'wrong', role: 'alert' });
  const fields = FIELDS.map((field) => ({
    field,
    input: el('textarea', {
      class: 'input',
      id: `swot-${field}`,
      dir: 'auto',
      rows: 4,
      placeholder: ' ',
      'data-field': field,
    }),
  }));
  for (const { field, input } of fields) input.value = draft.lines[field];
  const board = el(
    'div',
    { class: 'board-form', hidden: !draft.swot },
    ...fields.map(({ field, input }) =>
      el('div', { class: 'field' }, el('label', { for: input.id }, i18n.t(field)), input),
    ),
  );
  const swot = el('input', {
    type: 'checkbox',
    checked: draft.swot,
    'data-act': 'toggle-swot',
    onchange: () => setShown(board, swot.checked),
  });
  const image = createImageField(desk, {
    use: 'slide',
    name: 'image',
    required: item?.deck !== undefined,
    onChange(changed) {
      draft.image = changed;
      begun.keep(draft);
      update();
    },
  });
  const image_field = el('fieldset', { class: 'field plain' }, el('legend', null, i18n.t('image')), image.root);
  const has_questions = el('input', { type: 'checkbox', checked: draft.has_questions, 'data-act': 'toggle-questions' });
  const questions_switch = el('label', { class: 'check' }, has_questions, el('span', null, i18n.t('qa_slide')));
  const questions = el('input', {
    class: 'input input-number num',
    inputmode: 'numeric',
    autocomplete: 'off',
    dir: 'ltr',
    size: 3,
    'data-field': 'questions',
    value: draft.questions,
  });
  const questions_field = el(
    'div',
    { class: 'field' },
    el('label', { class: 'number-field' }, el('span', null, i18n.t('qa_slide_count')), questions),
    el('p', { class: 'small soft' }, i18n.t('qa_slide_about')),
  );
  const swot_switch = el('label', { class: 'check' }, swot, el('span', null, i18n.t('kind_swot')));
  const revisions = createRevisionNotices(i18n, draft.same, update);
  const session = createEditSession(desk, {
    saved: () => (item && desk.state.items[id] ? definitionOf(desk.state.items[id]) : undefined),
    untouched,
    commands(what) {
      const before = currentItem(desk.state, desk.ui);
      return [item ? { do: 'replace', item: id, what } : { do: 'add', what, ...(before ? { after: before.id } : {}) }];
    },
    problem: wrong,
    retry: submit,
  });
  const { dialog, close } = openDialog(i18n, {
    name: 'slide',
    wide: item?.kind !== 'slide',
    title: i18n.t(item ? 'edit_slide' : 'new_slide'),
    foot: wrong,
    body: [
      session.root,
      el('div', { class: 'field' }, el('label', { for: title.id }, i18n.t('slide_title')), title),
      !item?.deck && el('div', { class: 'field' }, el('label', { for: note.id }, i18n.t('slide_note')), note),
      el('div', { class: 'field-switches' }, !item && swot_switch, !item?.deck && questions_switch),
      questions_field,
      board,
      image_field,
      createSpeakerNoteField(i18n, draft),
      revisions.root,
    ],
    answers: [{ act: 'save', label: i18n.t('save'), tone: 'act', run: submit }],
  });
  dialog.addEventListener('input', ({ target }) => {
    // Only the field that was typed in is read: an input would drop the line breaks of an untouched title.
    if (target === title) draft.title = title.value;
    if (target === note) draft.note = note.value;
    draft.swot = swot.checked;
    draft.has_questions = has_questions.checked;
    draft.questions = questions.value;
    for (const { field, input } of fields) draft.lines[field] = input.value;
    begun.keep(draft);
    update();
  });
  update();
  title.focus();

  function update() {
    setShown(swot_switch, !draft.has_questions);
    setShown(questions_switch, !draft.swot && (draft.has_questions || !desk.state.workshop?.self_paced));
    setShown(questions_field, draft.has_questions);
    setShown(image_field, !draft.swot && (!draft.has_questions || draft.image.image !== null));
    image.update(draft.image);
    revisions.update(slideOf(draft).notices);
  }

  /** @param {typeof first} typed */
  function slideOf(typed) {
    const reviser = createReviser(words, typed.same),
      old = FIELDS.flatMap((field) => item?.lines?.[field] ?? []);
    /** @param {(typeof FIELDS)[number]} field */
    function linesOf(field) {
      const lines = typed.lines[field].split('\n').map(oneLine).filter(Boolean);
      return withIds(reviser.list(field, item?.lines?.[field] ?? [], lines), old, field[0], suffix);
    }
    const text = reviser.text(item?.note, typed.note),
      speaker_note = reviser.text(item?.speaker_note, typed.speaker_note),
      chosen = typed.swot ? undefined : imageOf(typed.image, reviser);
    const what = {
      id,
      kind: typed.swot ? 'swot' : 'slide',
      title: typed.title.trim() && reviser.text(item?.title, typed.title),
      ...(text ? { note: text } : {}),
      ...(speaker_note ? { speaker_note } : {}),
      ...(chosen ? { image: chosen } : {}),
      ...(typed.has_questions ? { questions: Number(westernDigits(typed.questions.trim())) } : {}),
      ...(typed.swot ? { lines: Object.fromEntries(FIELDS.map((field) => [field, linesOf(field)])) } : {}),
    };
    return { what, notices: reviser.notices };
  }

  function submit() {
    const { questions: count = QUESTIONS.first } = slideOf(draft).what,
      is_count_wrong = !(Number.isInteger(count) && count >= QUESTIONS.least && count <= QUESTIONS.most);
    setAttr(questions, 'aria-invalid', is_count_wrong ? 'true' : null);
    setAttr(title, 'aria-invalid', title.value.trim() === '' ? 'true' : null);
    if (title.value.trim() === '') {
      setText(wrong, i18n.t('wrong_title'));
      title.focus();
    } else if (is_count_wrong) {
      setText(wrong, `${i18n.t('qa_slide_count')}: ${i18n.t('wrong_number', QUESTIONS)}`);
      questions.focus();
    } else send();
    return false;
  }

  async function send() {
    if (!(await session.save(slideOf(draft).what))) return;
    begun.forget();
    close();
    desk.change({ selected: id, round: null });
  }
}
