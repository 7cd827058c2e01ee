// The dialogs that import a PDF and remove a deck, and dropping a file on the console.

import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { westernDigits } from '../../shared/numbers.js';
import { itemsInOrder } from '../../shared/store.js';
import { openDialog } from '../widgets/dialog.js';
import { DeckImport, NAME_LENGTH_MAX } from './deck_import.js';
import { PAGES_MAX, deckName, pagesOf, surplusPages } from './decks.js';
import { FILE_MB_MAX } from './pdf_file.js';

/** @typedef {import('../state/context.js').Desk} Desk */

/** Takes a dropped file while the import dialog is open. @type {((file: File) => void) | null} */
let takeFile = null;

/** A file dropped anywhere starts an import. Without this, the browser would leave the console to show it. @param {Desk} desk */
export function watchFileDrops(desk) {
  const hasFiles = (/** @type {DragEvent} */ event) => event.dataTransfer?.types.includes('Files');
  document.addEventListener('dragover', (event) => {
    if (hasFiles(event)) event.preventDefault();
  });
  document.addEventListener('drop', (event) => {
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    if (document.body.dataset.view === 'cockpit' && !document.querySelector('dialog[open]')) openImportDialog(desk);
    takeFile?.(file);
  });
}

/** @param {Desk} desk @param {string} [replaces] a deck's id */
export function openImportDialog(desk, replaces) {
  const { i18n } = desk;
  let current = /** @type {DeckImport | null} */ (null);
  const input = el('input', {
    type: 'file',
    accept: '.pdf,application/pdf',
    hidden: true,
    'data-field': 'deck-file',
    onchange() {
      const file = input.files?.[0];
      if (file) take(file);
      input.value = ''; // so that the corrected file can be chosen again
    },
  });
  const choose = el('button', {
    type: 'button',
    class: 'button',
    'data-act': 'deck-choose',
    onclick: () => input.click(),
  });
  const file_name = el('bdi', { class: 'deck-file-name' });
  const hint = el('p', { class: 'soft' }, i18n.t('deck_drop', { megabytes: FILE_MB_MAX, pages: PAGES_MAX }));
  const chooser = el('div', { class: 'deck-drop' }, hint, file_name, input, choose);
  const settings = createSettings(i18n, () => current);
  const thumbnails = el('ol', { class: 'deck-thumbnails', 'aria-label': i18n.t('deck_pages') });
  const status = el('span', { class: 'small', role: 'status' }),
    bar = el('progress', { 'aria-label': i18n.t('deck_progress') }),
    problem = el('p', { class: 'wrong', role: 'alert' });
  const progress = el('div', { class: 'deck-progress' }, status, bar, problem);
  const { dialog, close } = openDialog(i18n, {
    name: 'deck',
    wide: true,
    title: i18n.t(replaces ? 'deck_replace' : 'deck_import'),
    body: [chooser, settings.root, thumbnails],
    foot: progress,
    answers: [
      { act: 'cancel', label: i18n.t('cancel') },
      { act: 'deck-save', label: i18n.t('deck_save'), tone: 'act', run: submit },
    ],
  });
  const save = /** @type {Element} */ (dialog.querySelector('[data-act="deck-save"]'));
  // The focused button may be disabled at any time, so the scrolling area has to be reachable by itself.
  setAttr(/** @type {Element} */ (thumbnails.parentElement), 'tabindex', 0);
  takeFile = take;
  dialog.addEventListener('close', () => {
    if (takeFile === take) takeFile = null;
    current?.cancel();
  });
  update();
  choose.focus();

  /** @param {File} file */
  function take(file) {
    if (current?.phase === 'adding') return;
    current?.cancel();
    keyed(thumbnails, [], String, () => thumbnails);
    current = new DeckImport(desk, file, replaces, update);
    void current.start();
  }

  function submit() {
    const job = current;
    if (job?.phase === 'idle' && job.count > 0) void job.save().then((is_saved) => finish(job, is_saved));
    return false;
  }

  /** @param {DeckImport} job @param {boolean} is_saved */
  function finish(job, is_saved) {
    if (!is_saved) return void (!dialog.open && job.problem && desk.notices.refuse(job.problem));
    if (dialog.open) close();
    const first = pagesOf(job.items, job.deck)[0]?.id ?? null;
    desk.change({ selected: first === desk.state.stage.item ? null : first, round: null, pane: 'now' });
    desk.notices.say('deck_saved', { name: job.name });
  }

  function update() {
    const { phase = 'idle', count = 0, progress: steps = { done: 0, total: 0 } } = current ?? {};
    const is_saving = phase === 'uploading' || phase === 'adding';
    setAttr(dialog, 'data-phase', phase);
    setAttr(chooser, 'data-chosen', count > 0);
    setShown(hint, count === 0);
    setText(file_name, current?.file.name ?? '');
    setText(choose, i18n.t(current ? 'deck_choose_other' : 'deck_choose'));
    for (const part of [chooser, settings.root]) setAttr(part, 'inert', is_saving);
    settings.update();
    const is_ready = phase === 'idle' && count > 0;
    const idle_text = is_ready && !current?.problem ? i18n.t('deck_check') : '';
    setText(status, phase === 'idle' ? idle_text : i18n.t(`deck_phase_${steps.total > 0 ? phase : 'reading'}`, steps));
    setShown(bar, phase !== 'idle');
    setAttr(bar, 'max', steps.total || null);
    setAttr(bar, 'value', steps.total > 0 ? steps.done : null);
    setText(problem, current?.problem ?? '');
    setAttr(save, 'aria-disabled', is_ready ? null : 'true');
    const { from = 0, to = 0 } = current?.range ?? {};
    const skipped = current?.skipped ?? [];
    const pages = [...(current?.rendered ?? [])]
      .filter(([page]) => page >= from && page <= to && !skipped.includes(page))
      .sort(([a], [b]) => a - b);
    keyed(
      thumbnails,
      pages,
      ([page]) => String(page),
      ([page, { small, w, h }]) =>
        el(
          'li',
          { 'data-page': page },
          el('img', { src: `data:image/jpeg;base64,${small}`, width: w, height: h, alt: '', draggable: 'false' }),
          el('span', { class: 'small soft' }, i18n.t('deck_page', { page })),
        ),
    );
  }
}

/** The name, page range and target deck. @param {Desk['i18n']} i18n @param {() => DeckImport | null} getImport */
function createSettings(i18n, getImport) {
  /** @param {(job: DeckImport) => unknown} change */
  const changing = (change) => () => {
    const job = getImport();
    if (job) change(job);
  };
  /** @param {string} label @param {HTMLElement} control */
  const field = (label, control) => el('label', { class: 'field' }, el('span', null, i18n.t(label)), control);
  const name = el('input', {
    class: 'input',
    dir: 'auto',
    autocomplete: 'off',
    maxlength: NAME_LENGTH_MAX,
    'data-field': 'deck-name',
    oninput: changing((job) => {
      job.name = name.value;
    }),
  });
  const ends = /** @type {const} */ (['from', 'to']).map((end) => {
    const input = el('input', {
      class: 'input num',
      inputmode: 'numeric',
      autocomplete: 'off',
      dir: 'ltr',
      size: 3,
      'data-field': `deck-${end}`,
      oninput: changing((job) => {
        const digits = westernDigits(input.value.trim());
        job.range[end] = /^\d{1,6}$/.test(digits) ? Number(digits) : Number.NaN;
        return job.preview();
      }),
    });
    return { end, input };
  });
  const target = el('select', {
    class: 'input',
    'data-field': 'deck-target',
    onchange: changing((job) => {
      job.deck = target.value;
      return job.preview();
    }),
  });
  const target_field = field('deck_target', target);
  const effect = el('p', { class: 'warning small', role: 'status', 'data-part': 'deck-effect' });
  const omitted = el('input', {
    type: 'checkbox',
    'data-field': 'deck-omitted',
    onchange: changing((job) => {
      job.adds_omitted = omitted.checked;
      return job.preview();
    }),
  });
  const omitted_text = el('span');
  const omitted_field = el('label', { class: 'check deck-omitted' }, omitted, omitted_text);
  /** A single number would read as a count. @param {number[]} pages */
  const listOf = (pages) =>
    pages.length === 1
      ? i18n.t('deck_page', { page: pages[0] })
      : pages.map((page) => i18n.number(page)).join(i18n.dir === 'rtl' ? '\u060c\u200f ' : ', ');
  const root = el(
    'div',
    { class: 'deck-settings' },
    field('deck_name', name),
    ...ends.map(({ end, input }) => field(`deck_${end}`, input)),
    target_field,
    effect,
    omitted_field,
  );
  let filled_for = /** @type {DeckImport | null} */ (null);

  return {
    root,
    update() {
      const job = getImport();
      setShown(root, !!job?.count);
      if (!job?.count) return;
      if (filled_for !== job) {
        name.value = job.name;
        for (const { end, input } of ends) input.value = String(job.range[end]);
        filled_for = job;
      }
      const others = job.decks.filter(({ id }) => id !== job.new_deck);
      keyed(
        target,
        [{ id: job.new_deck, name: '' }, ...others],
        ({ id }) => id,
        (deck) => el('option', { value: deck.id }, i18n.t(deck.name ? 'deck_target_replace' : 'deck_target_new', deck)),
      );
      target.value = job.deck;
      setShown(target_field, others.length > 0);
      const surplus = surplusPages(job.items, job.deck, job.count).length;
      setShown(effect, job.deck !== job.new_deck);
      const { missing } = job;
      const effects = [
        i18n.t('deck_keeps'),
        surplus > 0 && i18n.t('deck_surplus', { count: surplus }),
        missing.appended.length > 0 && i18n.t('deck_appended', { pages: listOf(missing.appended) }),
      ];
      setText(effect, effects.filter(Boolean).join(' '));
      omitted.checked = job.adds_omitted;
      setShown(omitted_field, missing.omitted.length > 0);
      setText(omitted_text, i18n.t('deck_omitted', { pages: listOf(missing.omitted) }));
    },
  };
}

/** @param {Desk} desk @param {string} deck */
export function openRemoveDeckDialog(desk, deck) {
  const { i18n } = desk;
  const pages = () => pagesOf(itemsInOrder(desk.state), deck);
  const name = deckName(pages(), (text) => i18n.pick(text).text);

  async function remove() {
    desk.change({ selected: null });
    for (const { id } of pages().reverse()) if (!(await desk.perform({ do: 'remove', item: id })).done) return;
  }

  openDialog(i18n, {
    name: 'remove-deck',
    title: i18n.t('deck_remove'),
    body: [el('p', null, i18n.t('deck_remove_about', { name, count: pages().length }))],
    answers: [
      { act: 'cancel', label: i18n.t('cancel') },
      { act: 'remove-sure', label: i18n.t('remove_sure'), tone: 'danger', run: remove },
    ],
  });
}
