// What record_data.mjs saved of each release.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

const folder = fileURLToPath(new URL('data', import.meta.url));

/** `archive` has the data folder and the workshop files, and `expected` what the release said of them. */
export const releases = readdirSync(folder)
  .filter((file) => file.endsWith('.json.gz'))
  .map((file) => file.replace('.json.gz', ''))
  .sort(new Intl.Collator('en', { numeric: true }).compare)
  .map((version) => ({
    version,
    archive: join(folder, `${version}.tar.gz`),
    expected: JSON.parse(gunzipSync(readFileSync(join(folder, `${version}.json.gz`)))),
  }));

/** Whether a release is neither the first nor the latest. The tests of its data are long cases. @param {string} version */
export const isIntermediate = (version) => ![releases[0].version, releases.at(-1).version].includes(version);
