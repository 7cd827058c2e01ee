// Polls the connection check while the start page is visible, and notices when the server stops or comes back.

const POLL_MS = 1500;
/** One lost request is not worth an alarm. */
const FAILURES_UNTIL_GONE = 2;

/**
 * @param {import('./admin_api.js').AdminApi} api
 * @param {object} listener
 * @param {(status: import('./admin_api.js').Connection) => void} listener.onStatus
 * @param {(is_gone: boolean) => void} listener.onGone called when that changes
 * @returns {() => void} stops it
 */
export function watchServer(api, { onStatus, onGone }) {
  let failures = 0;
  let is_stopped = false;

  async function poll() {
    const status = await api.connection().catch(() => null);
    if (is_stopped) return;
    const was_gone = failures >= FAILURES_UNTIL_GONE;
    failures = status ? 0 : failures + 1;
    if (status) onStatus(status);
    if (was_gone !== failures >= FAILURES_UNTIL_GONE) onGone(!was_gone);
  }

  async function tick() {
    if (is_stopped) return;
    if (!document.hidden) await poll();
    setTimeout(tick, POLL_MS);
  }

  void tick();
  return () => void (is_stopped = true);
}
