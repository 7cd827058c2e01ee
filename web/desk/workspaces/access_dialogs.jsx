// The dialogs that create, rename and remove a workspace, and create and revoke an access link.

import { useState } from 'preact/hooks';
import { ConfirmDialog, Dialog, confirmDialog, showDialog } from '../components/dialog.jsx';
import { Checkbox, TextField } from '../components/fields.jsx';
import { LinkText } from '../components/link_text.jsx';
import { nameOfWorkspace } from './names.js';

/** @typedef {{page: StartPage, reload: () => Promise<unknown>}} Context */
/** @typedef {import('../start/admin_api.js').Workspace} Workspace */
/** @typedef {import('../start/admin_api.js').AccessLink} AccessLink */
/** @typedef {{context: Context, workspace?: Workspace}} Props */

export const LABEL_LENGTH_MAX = 100;

/** @param {Context} context @param {Workspace} [workspace] to rename */
export const openWorkspaceDialog = (context, workspace) =>
  showDialog(context.page, () => <WorkspaceDialog {...{ context, workspace }} />);

/** @param {Context} context @param {Workspace} [workspace] absent for all */
export const openLinkDialog = (context, workspace) =>
  showDialog(context.page, () => <LinkDialog {...{ context, workspace }} />);

/** @param {Context} context @param {Workspace} workspace */
export const openRemoveDialog = ({ page, reload }, { id, name }) =>
  confirmDialog(page, {
    name: 'remove-workspace',
    title: page.t('workspace_remove'),
    text: page.t('workspace_remove_about', { name }),
    tone: 'danger',
    run: () => page.api.access.removeWorkspace(id).then(reload),
  });

/** @param {Context} context @param {AccessLink} link */
export function openRevokeDialog({ page, reload }, { id, role, label, workspace }) {
  const { t } = page,
    is_running = page.state.workshops?.some((one) => one.workspace === workspace && one.state === 'running');
  showDialog(page, () => (
    <ConfirmDialog
      name="revoke-link"
      title={t('link_revoke_title', { label })}
      label={t('link_revoke')}
      tone="danger"
      run={() => page.api.access.revokeLink(id).finally(reload)}
    >
      <p>{t(`access_revoke_${role}`)}</p>
      {role === 'manager' && is_running && <p class="start-warning">{t('access_revoke_running')}</p>}
    </ConfirmDialog>
  ));
}

/** @param {Props} props */
function WorkspaceDialog({ context: { page, reload }, workspace }) {
  const { t, api } = page;
  const [name, setName] = useState(workspace?.name ?? '');
  const run = () => api.access.saveWorkspace({ id: workspace?.id, name }).then(reload);
  return (
    <ConfirmDialog
      name="workspace"
      title={t(workspace ? 'workspace_rename' : 'workspace_new')}
      label={t('save')}
      run={run}
      submits
    >
      <TextField
        label={t('workspace_name')}
        hint={t('workspace_name_hint')}
        name="workspace-name"
        maxlength={LABEL_LENGTH_MAX}
        autofocus
        value={name}
        onChange={setName}
      />
    </ConfirmDialog>
  );
}

/** @param {Props} props */
function LinkDialog({ context: { page, reload }, workspace }) {
  const { t, i18n, api } = page,
    roles = workspace ? ['manager', 'viewer'] : ['viewer'],
    title = t('access_new_for', { name: workspace ? nameOfWorkspace(i18n, workspace) : t('workspaces_all') });
  const [label, setLabel] = useState('');
  const [role, setRole] = useState(roles[0]);
  const [created, setCreated] = useState(/** @type {AccessLink | null} */ (null));
  async function run() {
    const link = await api.access.addLink({ role, label, workspace: workspace?.id ?? 'all' });
    await reload();
    setCreated(link);
    return false;
  }
  if (created?.url)
    return (
      <Dialog name="link-created" title={title} actions={[{ act: 'done', label: t('shut'), tone: 'act' }]}>
        <p>{t('access_created', { label: created.label })}</p>
        <LinkText name="new-link" url={created.url} />
      </Dialog>
    );
  return (
    <ConfirmDialog name="new-link" title={title} label={t('link_create')} run={run} submits>
      <TextField
        label={t('access_label')}
        name="link-label"
        maxlength={LABEL_LENGTH_MAX}
        autofocus
        value={label}
        onChange={setLabel}
      />
      <div class="stack gap-2" role="radiogroup" aria-label={t('access_role')}>
        {roles.map((each) => (
          <Checkbox
            key={each}
            type="radio"
            name="link-role"
            act={`role-${each}`}
            label={t(`access_${each}`)}
            hint={t(`access_${each}_about`)}
            checked={each === role}
            onChange={() => setRole(each)}
          />
        ))}
      </div>
    </ConfirmDialog>
  );
}
