// How workspaces are named. Pure.

/** @typedef {import('../start/admin_api.js').Workspace} Workspace */

export const DEFAULT_WORKSPACE = 'default';

/** The default workspace has no name until it is given one. @param {I18n} i18n @param {Workspace | undefined} workspace */
export const nameOfWorkspace = (i18n, workspace) => workspace?.name || i18n.t('workspace_default');

/** @param {I18n} i18n @param {Workspace[]} all @param {string} id */
export const nameOfWorkspaceId = (i18n, all, id) =>
  nameOfWorkspace(
    i18n,
    all.find((one) => one.id === id),
  );

/** For a list to choose from. @param {I18n} i18n @param {Workspace[]} all @returns {[string, string][]} */
export const workspaceOptions = (i18n, all) => all.map((one) => [one.id, nameOfWorkspace(i18n, one)]);
