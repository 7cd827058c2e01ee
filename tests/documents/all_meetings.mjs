// The recorded meetings, and one workshop from the data of each release.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { top } from '../support/packages.mjs';
import { archiveOf, meetingNames } from './recordings.mjs';

const RELEASES = join(top, 'tests/releases/data');

/** Of a release's data folder, the workshop with the features that it added. */
function releaseMeeting(file) {
  const version = file.replace('.json', ''),
    { planning, strategy, meeting, tied_day, features, workshop } = JSON.parse(readFileSync(join(RELEASES, file))),
    { code } = planning?.plan ?? strategy?.day ?? meeting ?? tied_day ?? features?.day ?? workshop,
    editions = planning && { version_1: 'strategy.docx?version=1', report_1: 'progress.docx?report=1' };
  return { name: `release_${version}`, archive: join(RELEASES, `${version}.tar.gz`), code, editions };
}

async function recordedMeeting(name) {
  const { REPORT_DATES, EDITIONS } = await import(`./meetings/${name}.mjs`);
  return { name, archive: archiveOf(name), report_dates: REPORT_DATES, editions: EDITIONS };
}

export const meetings = [
  ...(await Promise.all(meetingNames.map(recordedMeeting))),
  ...readdirSync(RELEASES)
    .filter((file) => file.endsWith('.json'))
    .map(releaseMeeting),
];
