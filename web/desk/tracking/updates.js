// Saves an update of a project from the projects page.

/** @typedef {import('./project_rows.js').Row} Row */
/** @typedef {{status?: string, spent?: string | null, by?: string, news?: string | Record<string, string> | null}} Changes */
/** @typedef {(row: Row, base: number | undefined, set: Changes) => Promise<boolean>} Update false if somebody else changed the project after `base` */

/**
 * An archived workshop takes no changes, so it is restored for the moment of an update.
 * @template Result
 * @param {import('../start/admin_api.js').AdminApi} api
 * @param {import('../start/admin_api.js').Access | undefined} archived absent if the workshop is not
 * @param {() => Promise<Result>} update
 */
export async function whileRestored(api, archived, update) {
  try {
    if (archived) await api.setArchived(archived, false);
    return await update();
  } finally {
    // If this fails, the workshop only shows among the current ones again.
    if (archived) await api.setArchived(archived, true).catch(() => {});
  }
}

/**
 * @param {import('../start/admin_api.js').AdminApi} api
 * @param {(code: string) => import('../start/admin_api.js').Access | undefined} accessTo
 * @param {() => Promise<void>} reload
 * @returns {Update}
 */
export function createUpdater(api, accessTo, reload) {
  return async ({ workshop: { code, archived }, project: { item, round, id } }, base, set) => {
    try {
      await whileRestored(api, archived ? accessTo(code) : undefined, () =>
        api.projects.update(code, { item, round, option: id, base, set }),
      );
      return true;
    } catch (error) {
      if (/** @type {import('../start/admin_api.js').ApiError} */ (error).reason === 'overtaken') return false;
      throw error;
    } finally {
      await reload();
    }
  };
}
