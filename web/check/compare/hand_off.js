// Receives logs from the console that opened this page. Only that window, on this server, is listened to.

/** @typedef {import('./summary.js').Served} Served */

/** @param {(logs: {file: File, key: string, served?: Served}[]) => void} take */
export function receiveFromOpener(take) {
  if (!window.opener || !location.protocol.startsWith('http')) return;
  window.addEventListener('message', ({ source, origin, data }) => {
    if (source !== window.opener || origin !== location.origin) return;
    if (data?.type !== 'sawt-compare' || !Array.isArray(data.logs)) return;
    /** @type {{name: string, text: string, key?: string, served?: Served}[]} */
    const logs = data.logs;
    take(logs.map(({ name, text, key = '', served }) => ({ file: new File([text], name), key, served })));
  });
  window.opener.postMessage({ type: 'sawt-compare-ready' }, location.origin);
}
