// The section of Plan with its approvals, revisions and reports.

import { useState } from 'preact/hooks';
import { ButtonRow } from '../components/button.jsx';
import { ApprovalForm } from './approval.jsx';
import { usePlan } from './context.js';
import { Differences } from './differences.jsx';
import { IssuedList } from './issued.jsx';

export function VersionsSection() {
  const { t, register } = usePlan(),
    { version, versions, revisions, reports } = register,
    [opened_at, setOpenedAt] = useState(-1);
  // The form closes if somebody else records an approval meanwhile.
  return (
    <>
      {!version || opened_at === versions.length ? (
        <ApprovalForm onClose={version && (() => setOpenedAt(-1))} />
      ) : (
        <ButtonRow
          list={[
            { act: 'record-approval', label: t('strategy_approve_next'), run: () => setOpenedAt(versions.length) },
          ]}
        />
      )}
      <IssuedList title={t('strategy_versions')} list={versions} />
      <Differences title={t('strategy_revisions')} list={revisions} />
      <IssuedList title={t('strategy_reports')} list={reports} />
    </>
  );
}
