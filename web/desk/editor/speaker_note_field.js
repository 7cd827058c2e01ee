// The speaker-note field of the slide and vote forms.

import { el } from '../../shared/dom.js';

/**
 * @param {import('../../shared/i18n.js').I18n} i18n
 * @param {{speaker_note: string}} draft
 * @param {() => void} [onChange]
 * @returns {HTMLElement}
 */
export function createSpeakerNoteField(i18n, draft, onChange) {
  const input = el('textarea', {
    class: 'input',
    id: 'speaker-note',
    dir: 'auto',
    rows: 3,
    placeholder: ' ',
    'aria-describedby': 'speaker-note-about',
    'data-field': 'speaker-note',
    oninput() {
      draft.speaker_note = input.value;
      onChange?.();
    },
  });
  input.value = draft.speaker_note;
  return el(
    'div',
    { class: 'field' },
    el('label', { for: input.id }, i18n.t('speaker_note')),
    input,
    el('p', { class: 'small soft', id: 'speaker-note-about' }, i18n.t('speaker_note_about')),
  );
}
