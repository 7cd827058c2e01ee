// Title, groups, languages and settings of the workshop, at any time; what people have chosen already stays.

import { el, setAttr, setText } from '../../shared/dom.js';
import { createBegun } from './begun.js';
import { openDialog } from '../widgets/dialog.js';
import { headDraft, headOf } from './head_draft.js';
import { createHeadFields, createTitleField } from './head_fields.js';

/** @param {import('../state/context.js').Desk} desk */
export function openWorkshopForm(desk) {
  const { i18n } = desk,
    { workshop, room } = desk.state;
  if (!workshop) return;
  const begun = createBegun(
    `workshop.${workshop.code}`,
    headDraft(workshop, (text) => i18n.pick(text).text),
  );
  const { draft } = begun;
  const keep = () => begun.keep(draft),
    title = createTitleField(draft, keep);
  const wrong = el('p', { class: 'wrong', role: 'alert' });
  const isChosen = (/** @type {string} */ id) =>
    (room.groups ?? []).some((group) => group.id === id && group.voters > 0);
  const { dialog, close } = openDialog(i18n, {
    name: 'workshop',
    title: i18n.t('workshop_form'),
    foot: wrong,
    body: [
      el('div', { class: 'field' }, el('label', { for: title.id }, i18n.t('workshop_title')), title),
      createHeadFields(i18n, draft, isChosen, keep),
    ],
    answers: [{ act: 'save', label: i18n.t('save'), tone: 'act', run: submit }],
  });
  title.focus();

  function submit() {
    const { what, wrong: mistakes } = headOf(draft, workshop, i18n.pick);
    for (const field of dialog.querySelectorAll('[data-field]'))
      setAttr(field, 'aria-invalid', field.getAttribute('data-field') === mistakes[0]?.at ? 'true' : null);
    setText(wrong, mistakes.length > 0 ? i18n.t(mistakes[0].key) : '');
    const at = /** @type {HTMLElement | null} */ (dialog.querySelector('[aria-invalid]'));
    at?.closest('details')?.setAttribute('open', '');
    at?.focus();
    if (mistakes.length === 0) send(what);
    return false;
  }

  /** @param {Record<string, unknown>} what */
  async function send(what) {
    const answer = Object.keys(what).length > 0 ? await desk.ask({ do: 'agenda', what }) : { done: true };
    if (!answer.done) return setText(wrong, answer.text ?? i18n.t('no_answer'));
    begun.forget();
    close();
  }
}
