// Sends a workshop file to the server in pieces, and has it imported.

import { randomId } from '../../shared/random_id.js';

/** @typedef {{code: string, outcome: 'added' | 'updated' | 'unchanged' | 'created', new_keys?: true}} Imported */

/** The server's limit for one request. */
export const PIECE_BYTES = 1024 * 1024;
/** Behind a load balancer, a request may reach a node that does not have the upload. */
const TRIES = 40;

/** @param {Pick<import('./admin_api.js').AdminApi, 'importStep'>} api @param {Blob} file @param {string} [workspace] for a workshop that is new here */
export function createImport(api, file, workspace) {
  const id = `id=${randomId()}`;
  let offset = 0,
    is_cancelled = false;

  /** @param {Parameters<typeof api.importStep>} request */
  async function send(...request) {
    for (let tries = 1; ; tries++) {
      try {
        return await api.importStep(...request);
      } catch (error) {
        if (/** @type {{reason?: string}} */ (error).reason !== 'unknown-upload' || tries === TRIES) throw error;
      }
    }
  }

  return {
    /**
     * May be called again after a refusal; the file is sent once.
     * @param {{passphrase: string, copy: boolean}} options @param {(share: number) => void} onProgress
     * @returns {Promise<Imported | null>} null if it was cancelled first
     */
    async run(options, onProgress) {
      for (; offset < Math.max(1, file.size) && !is_cancelled; offset += PIECE_BYTES) {
        onProgress(offset / Math.max(1, file.size));
        const piece = new Uint8Array(await file.slice(offset, offset + PIECE_BYTES).arrayBuffer());
        await send('upload', `${id}&offset=${offset}`, piece);
      }
      if (is_cancelled) return null;
      onProgress(1);
      return (await send('apply', workspace ? `${id}&workspace=${workspace}` : id, JSON.stringify(options))).json();
    },
    /** If this does not reach the server, later uploads replace the file there. */
    cancel() {
      is_cancelled = true;
      api.importStep('cancel', id, '').catch(() => {});
    },
  };
}
