// The vote form's choice of when the room sees results: after every vote, in batches, or once they are revealed.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { westernDigits } from '../../shared/numbers.js';
import { BATCH_SIZES, isLive } from './draft.js';

/** @typedef {import('./draft.js').Draft} Draft */
/** @typedef {'every'|'batches'|'hidden'} Display */

/** @type {readonly Display[]} */
const DISPLAYS = ['every', 'batches', 'hidden'];
/** Offered where the workshop's `group_limit` is too small to be a batch. */
const FALLBACK_BATCH = 5;

/** @param {Draft} draft @param {number} limit the workshop's `group_limit` @returns {Display} */
export function displayOf(draft, limit) {
  if (!isLive(draft)) return 'hidden';
  return (draft.batch ?? limit) === 1 ? 'every' : 'batches';
}

/** @param {string} typed @returns {number} 0 unless it is a valid batch size */
export function parseBatch(typed) {
  const digits = westernDigits(typed.trim()),
    size = /^\d+$/u.test(digits) ? Number(digits) : 0;
  return size >= BATCH_SIZES.least && size <= BATCH_SIZES.most ? size : 0;
}

/**
 * Changes the draft only on input, so a vote without `batch` is saved without one.
 * @param {import('../../shared/i18n.js').I18n} i18n @param {Draft} draft
 * @param {{limit: number, weighted: boolean}} context the workshop's `group_limit`; whether groups have weights
 * @param {() => void} onChange
 */
export function createDisplayFields(i18n, draft, { limit, weighted }, onChange) {
  const usual = limit >= BATCH_SIZES.least ? limit : FALLBACK_BATCH;
  const size = el('input', {
    class: 'input input-number num',
    inputmode: 'numeric',
    autocomplete: 'off',
    dir: 'ltr',
    'data-field': 'batch',
    value: (draft.batch ?? 0) >= BATCH_SIZES.least ? draft.batch : usual,
    oninput: () => choose('batches'),
  });
  const radios = DISPLAYS.map((display) =>
    el('input', {
      type: 'radio',
      name: 'vote-display',
      'data-act': `results-${display}`,
      onchange: () => choose(display),
    }),
  );
  const cards = DISPLAYS.map((display, index) =>
    el('label', { class: 'kind' }, radios[index], el('b', null, i18n.t(`display_${display}`))),
  );
  const hint = el('p', { class: 'small soft', 'data-part': 'display-hint' }),
    size_field = el('label', { class: 'number-field' }, el('span', null, i18n.t('field_batch')), size);
  const root = el(
    'section',
    { class: 'display-fields' },
    el('p', { class: 'display-title', id: 'display-title' }, i18n.t('display_title')),
    el('div', { class: 'kinds', role: 'radiogroup', 'aria-labelledby': 'display-title' }, ...cards),
    el('div', { class: 'display-details' }, hint, size_field),
  );

  /** @param {Display} display */
  function choose(display) {
    draft.live = display !== 'hidden';
    draft.batch = { every: 1, batches: parseBatch(size.value), hidden: null }[display];
    onChange();
  }

  /** @param {Display} display */
  function hintKey(display) {
    if (draft.secrecy === 'secret') return 'display_secret';
    return weighted && display !== 'hidden' && draft.batch === null ? 'results_at_close' : `display_${display}_hint`;
  }

  return {
    root,
    update() {
      const chosen = displayOf(draft, limit);
      for (const [index, display] of DISPLAYS.entries()) {
        radios[index].checked = display === chosen;
        radios[index].disabled = draft.secrecy === 'secret' && display !== 'hidden';
        setAttr(cards[index], 'data-chosen', display === chosen);
      }
      setText(hint, i18n.t(hintKey(chosen)));
      setShown(size_field, chosen === 'batches');
      setAttr(size, 'aria-invalid', draft.batch === 0 ? 'true' : null);
    },
  };
}
