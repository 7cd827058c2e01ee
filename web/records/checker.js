// The state of Verify now. It downloads the results and then the log, and has them compared in this browser.

/** @typedef {import('../recount/verify.js').Verification} Verification */
/**
 * @typedef {object} Check
 * @property {'none'|'busy'|Verification['status']} status
 * @property {string} [problem]
 * @property {Verification['verdicts']} verdicts
 * @property {Verification['book']} book
 * @property {number} [share] of the work that is done, once the files are downloaded
 * @property {number} at when it was done
 */

/**
 * @param {object} world
 * @param {Pick<ReturnType<typeof import('./downloads.js').createDownloads>, 'load'>} world.downloads
 * @param {typeof import('../recount/verify.js').verify} world.verify
 * @param {() => void} world.onChange
 * @param {() => number} [world.now]
 */
export function createChecker({ downloads, verify, onChange, now = () => Date.now() }) {
  /** @type {Check} */
  let check = { status: 'none', verdicts: [], book: null, at: 0 };

  /** @param {Partial<Check>} part */
  function set(part) {
    check = { ...check, ...part };
    onChange();
  }

  return {
    get check() {
      return check;
    },
    async run() {
      if (check.status === 'busy') return;
      set({ status: 'busy', share: undefined });
      const results = await downloads.load('results');
      if (typeof results === 'string') return set({ status: 'failed', problem: results });
      const log = await downloads.load('log.jsonl');
      if (typeof log === 'string') return set({ status: 'failed', problem: log });
      try {
        set({ ...(await verify({ results, log }, (share) => set({ share }))), at: now() });
      } catch (error) {
        console.warn(error);
        set({ status: 'failed', problem: '' });
      }
    },
  };
}
