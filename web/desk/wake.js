// Keeps the facilitator's screen on. Browsers allow that only over https or on localhost, and may refuse on a low battery; the
// console then says so until the hint is dismissed.

import { el, setShown } from '../shared/dom.js';

const DISMISSED = 'wake_hint_dismissed';

/** @param {import('../shared/storage.js').Storage} storage @param {() => void} onChange */
export function keepAwake(storage, onChange) {
  let has_failed = false;
  async function request() {
    if (document.visibilityState !== 'visible') return;
    try {
      await navigator.wakeLock.request('screen');
      has_failed = false;
    } catch {
      has_failed = true;
    }
    onChange();
  }
  document.addEventListener('visibilitychange', request);
  request();

  return {
    /** @param {import('../shared/i18n.js').I18n} i18n @returns {import('./state/context.js').Part} */
    createHint(i18n) {
      const update = () => setShown(root, has_failed && !storage.get(DISMISSED));
      const dismiss = el(
        'button',
        {
          type: 'button',
          class: 'button button-quiet',
          'data-act': 'dismiss-wake',
          onclick() {
            storage.set(DISMISSED, true);
            update();
          },
        },
        i18n.t('wake_dismiss'),
      );
      const root = el(
        'div',
        { class: 'room-part', 'data-part': 'wake-hint' },
        el('p', { class: 'small soft' }, i18n.t('wake_hint')),
        dismiss,
      );
      return { root, update };
    },
  };
}
