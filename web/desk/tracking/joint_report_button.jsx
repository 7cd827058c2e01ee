// Downloads the Word report on the plans of one workspace, or of all that the key opens.

import { useState } from 'preact/hooks';
import { Button } from '../components/button.jsx';
import { useI18n } from '../components/context.js';

/** @param {{api: import('../start/admin_api.js').AdminApi, workspace: string, onProblem: (text: string) => void}} props */
export function JointReportButton({ api, workspace, onProblem }) {
  const { t } = useI18n();
  const [is_busy, setBusy] = useState(false);
  function download() {
    setBusy(true);
    return api.projects
      .downloadReport(workspace)
      .catch(({ reason, message }) => onProblem(reason === 'bad-message' ? t('projects_report_limit') : message))
      .finally(() => setBusy(false));
  }
  return <Button act="download-joint-report" label={t('projects_report')} icon="save" off={is_busy} run={download} />;
}
