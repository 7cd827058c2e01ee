// Keeps the facilitator's screen on. Browsers allow that only over https or on localhost, and may refuse on a low battery; the
// console then says so while people join, until the hint is dismissed.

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
    /** @param {import('./state/context.js').Desk} desk @returns {import('./state/context.js').Part} */
    createHint(desk) {
      // Later, the side panel needs its height for the vote.
      const update = () => setShown(root, has_failed && desk.state.stage.view === 'join' && !storage.get(DISMISSED));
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
        desk.i18n.t('wake_dismiss'),
      );
      const root = el(
        'div',
        { class: 'room-part', 'data-part': 'wake-hint' },
        el('p', { class: 'small soft' }, desk.i18n.t('wake_hint')),
        dismiss,
      );
      return { root, update };
    },
  };
}
