// A workshop's planned date and its workspace: the fields, and the dialogs that change them.

import { useState } from 'preact/hooks';
import { useI18n } from '../components/context.js';
import { ConfirmDialog, showDialog } from '../components/dialog.jsx';
import { SelectField, TextField } from '../components/fields.jsx';
import { workspaceOptions } from '../workspaces/names.js';

/** @typedef {{page: StartPage, workshop: Listed}} Props */
/** @typedef {{value: string, onChange: (value: string) => unknown}} ValueProps */

/** @param {ValueProps} props */
export const PlannedField = (props) => (
  <TextField
    type="date"
    min="2000-01-01"
    max="9999-12-31"
    label={useI18n().t('start_planned')}
    name="planned"
    {...props}
  />
);

/** Renders nothing unless there is a choice. @param {ValueProps & {page: StartPage}} props */
export const WorkspaceField = ({ page: { t, i18n, state }, ...props }) =>
  state.workspaces.length > 1 && (
    <SelectField
      label={t('workspace')}
      name="workspace"
      options={workspaceOptions(i18n, state.workspaces)}
      {...props}
    />
  );

/** @param {StartPage} page @param {Listed} workshop */
export const openDateDialog = (page, workshop) => void showDialog(page, () => <DateDialog {...{ page, workshop }} />);

/** @param {StartPage} page @param {Listed} workshop */
export const openMoveDialog = (page, workshop) => void showDialog(page, () => <MoveDialog {...{ page, workshop }} />);

/** @param {Props} props */
function DateDialog({ page: { t, api, load }, workshop }) {
  const [planned, setPlanned] = useState(workshop.planned ?? '');
  const run = () => api.changeDetails(workshop.code, { planned }).then(load);
  return (
    <ConfirmDialog name="set-date" title={t('start_set_date')} label={t('save')} run={run} submits>
      <PlannedField value={planned} onChange={setPlanned} />
    </ConfirmDialog>
  );
}

/** @param {Props} props */
function MoveDialog({ page, workshop }) {
  const { t, api, load } = page;
  const [workspace, setWorkspace] = useState(workshop.workspace);
  const run = () => api.changeDetails(workshop.code, { workspace }).then(load);
  return (
    <ConfirmDialog name="move-workshop" title={t('workspace_move')} off={workspace === workshop.workspace} run={run}>
      <WorkspaceField page={page} value={workspace} onChange={setWorkspace} />
      <p class="small soft">{t('workspace_move_about')}</p>
    </ConfirmDialog>
  );
}
