// Saves an update of a project from the projects page.

/** @typedef {import('./project_rows.js').Row} Row */
/** @typedef {{status?: string, spent?: string | null, by?: string, news?: string | Record<string, string> | null}} Changes */
/** @typedef {(row: Row, base: number | undefined, set: Changes) => Promise<boolean>} Update false if somebody else changed the project after `base` */

/**
 * An archived workshop takes no changes, so it is restored for the moment of the update.
 * @param {import('../start/admin_api.js').AdminApi} api
 * @param {(code: string) => import('../start/admin_api.js').Access | undefined} accessTo
 * @param {() => Promise<void>} reload
 * @returns {Update}
 */
export function createUpdater(api, accessTo, reload) {
  return async ({ workshop: { code, archived }, project: { item, round, id } }, base, set) => {
    const restored = archived && accessTo(code);
    try {
      if (restored) await api.setArchived(restored, false);
      await api.projects.update(code, { item, round, option: id, base, set });
      return true;
    } catch (error) {
      if (/** @type {import('../start/admin_api.js').ApiError} */ (error).reason === 'overtaken') return false;
      throw error;
    } finally {
      // If this fails, the workshop only shows among the current ones again.
      if (restored) await api.setArchived(restored, true).catch(() => {});
      await reload();
    }
  };
}
