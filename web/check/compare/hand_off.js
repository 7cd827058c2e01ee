// Receives logs from the console that opened this page. Only that window, on this server, is listened to.

/** @param {(logs: {file: File, key: string}[]) => void} take */
export function receiveFromOpener(take) {
  if (!window.opener || !location.protocol.startsWith('http')) return;
  window.addEventListener('message', ({ source, origin, data }) => {
    if (source !== window.opener || origin !== location.origin) return;
    if (data?.type !== 'sawt-compare' || !Array.isArray(data.logs)) return;
    /** @type {{name: string, text: string, key?: string}[]} */
    const logs = data.logs;
    take(logs.map(({ name, text, key = '' }) => ({ file: new File([text], name), key })));
  });
  window.opener.postMessage({ type: 'sawt-compare-ready' }, location.origin);
}
