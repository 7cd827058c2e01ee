// The recorded meetings, and one workshop from the data of each release.

import { isIntermediate, releases } from '../releases/recorded.mjs';
import { archiveOf, meetingNames } from './recordings.mjs';

/** Of a release's data folder, the workshop with the features that it added. */
function releaseMeeting({ version, archive, expected }) {
  const { corrected_assembly, changed_rounds, planning, strategy, meeting, tied_day, features, workshop } = expected,
    { code } =
      expected.agreed_day ??
      corrected_assembly ??
      changed_rounds ??
      planning?.plan ??
      strategy?.day ??
      meeting ??
      tied_day ??
      features?.day ??
      workshop,
    editions =
      code === planning?.plan.code
        ? { version_1: 'strategy.docx?version=1', report_1: 'progress.docx?report=1' }
        : undefined;
  return { name: `release_${version}`, archive, code, editions, long: isIntermediate(version) };
}

async function recordedMeeting(name) {
  const { REPORT_DATES, EDITIONS } = await import(`./meetings/${name}.mjs`);
  return { name, archive: archiveOf(name), report_dates: REPORT_DATES, editions: EDITIONS };
}

export const meetings = [...(await Promise.all(meetingNames.map(recordedMeeting))), ...releases.map(releaseMeeting)];
