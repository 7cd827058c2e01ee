// The dialog that imports a participant list. An on-demand bundle, because of its spreadsheet libraries.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { labelled } from '../cards/widgets.jsx';
import { openDialog, whileSaving } from '../widgets/dialog.js';
import { assignCards } from './people.js';
import { createPreview } from './preview.jsx';
import { FILE_BYTES_MAX, readTableFile, readText } from './table_file.js';

/** @typedef {import('./table_file.js').TextChoices} TextChoices */
/** @typedef {(choices: TextChoices) => Promise<import('./table_file.js').Table | import('./table_file.js').Unreadable>} Source */

const CARDS_MAX = 2000;

/**
 * Cards are made before the names are saved. If that fails in between, another attempt finds them free and uses them.
 * @param {import('../state/context.js').Desk} desk
 * @param {import('../cards/card_list.js').CardList} list
 * @param {import('./people.js').Person[]} people
 */
async function importPeople({ i18n }, list, people) {
  await list.load();
  const { missing } = assignCards(people, list.cards, list.rows),
    needed = [...missing.values()].reduce((sum, count) => sum + count, list.cards.length);
  if (needed > CARDS_MAX) throw new Error(i18n.t('roster_too_many', { needed, most: CARDS_MAX }));
  for (const [group, count] of missing) await list.run({ do: 'cards', count, ...(group ? { group } : {}) });
  await list.changeRows((rows) => {
    const assigned = assignCards(people, list.cards, rows);
    if (assigned.missing.size > 0) throw new Error(i18n.t('cards_conflict'));
    return [...rows, ...assigned.rows];
  });
}

/** @param {import('../state/context.js').Desk} desk @param {import('../cards/card_list.js').CardList} list */
export function openImport(desk, list) {
  const { i18n } = desk;
  /** @type {ReturnType<typeof createPreview> | null} */
  let preview = null;
  let readings = 0;
  const place = el('div'),
    problem = el('p', { class: 'wrong', role: 'alert' });

  /** @param {Source} source @param {TextChoices} [choices] */
  async function show(source, choices = {}) {
    const mine = ++readings,
      table = await source(choices).catch(() => /** @type {const} */ ({ problem: 'damaged', row: 0 }));
    if (mine !== readings) return;
    const known = { groups: desk.state.workshop?.groups ?? [], cards: list.cards, rows: list.rows };
    preview =
      'problem' in table
        ? null
        : createPreview(i18n, table, known, { reread: (next) => void show(source, next), changed });
    place.replaceChildren(preview?.root ?? '');
    setShown(paste_field, !preview || pasted.value !== '');
    if (preview) preview.draw();
    else changed();
    if ('problem' in table) setText(problem, i18n.t(`roster_${table.problem}`, { row: table.row ?? 0 }));
  }

  function changed() {
    const question = preview?.question() ?? '',
      chosen = preview?.chosen().length ?? 0;
    setText(problem, question);
    setText(
      submit,
      chosen > 0 ? i18n.t('roster_submit_some', { chosen, all: preview?.all().length ?? 0 }) : i18n.t('roster_submit'),
    );
    setAttr(submit, 'aria-disabled', question !== '' || chosen === 0 ? 'true' : null);
  }

  /** @param {File | undefined} file */
  function take(file) {
    if (!file) return;
    pasted.value = '';
    setText(file_name, file.name);
    void show(async (choices) =>
      file.size > FILE_BYTES_MAX
        ? { problem: 'too_big' }
        : readTableFile(new Uint8Array(await file.arrayBuffer()), choices),
    );
  }

  async function save() {
    if (!preview || submit.hasAttribute('aria-disabled')) return;
    try {
      await whileSaving(place, importPeople(desk, list, preview.chosen()));
      close();
    } catch (error) {
      setText(problem, /** @type {Error} */ (error).message);
    }
  }

  const file = el('input', {
    type: 'file',
    hidden: true,
    accept: '.xlsx,.xls,.ods,.csv,.tsv,.txt',
    onchange: () => {
      take(file.files?.[0]);
      file.value = '';
    },
  });
  const file_name = el('bdi', { class: 'soft' });
  const pasted = el('textarea', {
    class: 'input',
    name: 'pasted',
    rows: 2,
    dir: 'auto',
    oninput: () => {
      setText(file_name, '');
      void show(async (choices) => readText(pasted.value, choices));
    },
  });
  const paste_field = labelled(i18n.t('roster_paste'), pasted);
  const submit = el('button', { type: 'button', class: 'button button-act', 'data-act': 'import-list', onclick: save });
  const { dialog, close } = openDialog(i18n, {
    name: 'roster',
    title: i18n.t('cards_import'),
    wide: true,
    body: [
      el('p', null, i18n.t('roster_intro')),
      el(
        'p',
        { class: 'row' },
        el('button', { type: 'button', class: 'button', onclick: () => file.click() }, i18n.t('roster_file')),
        file_name,
        file,
      ),
      paste_field,
      place,
    ],
    foot: el('div', { class: 'row cards-foot' }, problem, submit),
  });
  for (const type of ['dragover', 'drop'])
    dialog.addEventListener(type, (event) => {
      event.preventDefault();
      event.stopPropagation(); // the page would take the file for a slide deck
      if (type === 'drop') take(/** @type {DragEvent} */ (event).dataTransfer?.files[0]);
    });
  changed();
}
