// Keeps the facilitator's screen on. Browsers allow that only over HTTPS or on localhost, and may refuse on a low battery.

const DISMISSED = 'wake_hint_dismissed';

/** @param {import('../../shared/storage.js').Storage} storage @param {() => void} onChange */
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
    needsHint: () => has_failed && !storage.get(DISMISSED),
    dismissHint() {
      storage.set(DISMISSED, true);
      onChange();
    },
  };
}
