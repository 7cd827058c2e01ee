// The drafts that release 0.6 left in the browser. They are sent as they are, to the route for which they were written.

/** @typedef {{typed: string, base: number, value?: string, problem?: string}} OlderDraft */

const KEY = 'drafts';

/** Whether the server will never accept the command as it is. @param {unknown} error */
export const isRefusal = (error) =>
  ['bad-act', 'bad-message', 'overtaken'].includes(/** @type {{reason: string}} */ (error).reason);

/** @param {import('./store.js').Server['saveOlder']} save @param {import('./store.js').DraftStorage} storage */
export function createOlderDrafts(save, storage) {
  /** @returns {[string, OlderDraft][]} */
  const all = () => Object.entries(storage.get(KEY) ?? {});
  /** @param {string} name @param {OlderDraft} [draft] */
  const replace = (name, draft) => storage.set(KEY, { ...storage.get(KEY), [name]: draft });
  const unsent = () => all().filter(([, { problem }]) => !problem);
  return {
    hasUnsent: () => unsent().length > 0,
    /** The user can copy these, and then discard them. */
    refused: () => all().flatMap(([name, { typed, problem }]) => (problem && typed ? [{ name, typed }] : [])),
    discard: (/** @type {string} */ name) => replace(name),
    async send() {
      for (const [name, draft] of unsent())
        try {
          await save(draft.base, { [name]: draft.value ?? '' });
          replace(name);
        } catch (error) {
          if (!isRefusal(error)) throw error;
          replace(name, { ...draft, problem: /** @type {Error} */ (error).message });
        }
    },
  };
}
