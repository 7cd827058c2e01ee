// The meetings' scripts in meetings/, and their recordings in logs/.

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const pathOf = (name) => fileURLToPath(new URL(name, import.meta.url));

export const meetingNames = readdirSync(pathOf('meetings'))
  .filter((file) => file.endsWith('.mjs') && file !== 'parts.mjs')
  .map((file) => file.replace('.mjs', ''));

export const archiveOf = (name) => pathOf(`logs/${name}.tar.gz`);

/** This file has the `scriptHash` from the time of the recording. */
export const hashFileOf = (name) => pathOf(`logs/${name}.sha256`);

/** Comment lines and layout do not count, so they can change without a new recording. */
export function scriptHash(name) {
  const code = readFileSync(pathOf(`meetings/${name}.mjs`), 'utf8')
    .replace(/^\s*(\/\/|\/\*|\*).*$/gm, '')
    .replace(/\s|,(?=\s*[)\]}])/g, '');
  return `${createHash('sha256').update(code).digest('hex')}\n`;
}
