// Receives logs from the console that opened this page. Only that window, on this server, is listened to.

/** @typedef {import('./served_results.js').Served} Served */

/**
 * @param {(logs: {file: File, key: string, served?: Served}[]) => void} take
 * @param {() => Promise<boolean>} hasLibrary without it, the console also sends the results as the server counts them
 */
export async function receiveFromOpener(take, hasLibrary) {
  if (!window.opener || !location.protocol.startsWith('http')) return;
  window.addEventListener('message', ({ source, origin, data }) => {
    if (source !== window.opener || origin !== location.origin) return;
    if (data?.type !== 'sawt-compare' || !Array.isArray(data.logs)) return;
    /** @type {{name: string, text: string, key?: string, served?: Served}[]} */
    const logs = data.logs;
    take(
      logs.map(({ name, text, key = '', served }) => {
        // Votes may have come in between the results and the log.
        const counted = served ? `${text.split('\n', served.entries).join('\n')}\n` : text;
        return { file: new File([counted], name), key, served };
      }),
    );
  });
  window.opener.postMessage({ type: 'sawt-compare-ready', has_library: await hasLibrary() }, location.origin);
}
