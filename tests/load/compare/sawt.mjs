// Sawt as people run it, `sawt serve` with its log on the disk, for a hall that votes on one item whose results are live.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { ready, start } from './servers.mjs';

export const program =
  process.env.SAWT_PROGRAM ?? fileURLToPath(new URL('../../../build/release/sawt', import.meta.url));

const agendas = { 300: 'small_tally', 1500: 'large_tally' };

/**
 * @param {string} folder empty, for its data
 * @param {{bytes?: 300|1500, agenda?: string, build?: import('./builds.mjs').Build, serve?: Record<string, string|number>}} wanted `bytes`: about the length of a tally, unless `agenda` names a file; `serve`: what else it is told, such as {"--threads": 2}
 */
export async function sawt(folder, { bytes, agenda, build = { program }, serve = {} }) {
  const file = join(folder, 'ready.json');
  agenda ??= fileURLToPath(new URL(`../agendas/${agendas[bytes]}.json`, import.meta.url));
  const server = start(
    build.program,
    [
      'serve',
      agenda,
      '--listen',
      '127.0.0.1:0',
      '--data',
      join(folder, 'data'),
      ...Object.entries(serve).flat().map(String),
    ],
    { SAWT_PRINT_KEYS: 'true', ...build.env },
  );
  const { line } = await ready(server);
  writeFileSync(file, line);
  return { ...server, ready: file };
}
