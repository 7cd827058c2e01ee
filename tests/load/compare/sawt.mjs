// Sawt as people run it, `sawt serve` with its log on the disk, for a hall that votes on one item whose results are live.

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { ready, start } from './servers.mjs';

export const program =
  process.env.SAWT_PROGRAM ?? fileURLToPath(new URL('../../../build/release/sawt', import.meta.url));

let known;
/** Options that this build of the program does not have yet are left out. */
function understood(options) {
  known ??= spawnSync(program, ['serve', '--help'], { encoding: 'utf8' }).stdout ?? '';
  return Object.entries(options)
    .filter(([name]) => new RegExp(`${name}\\b`).test(known))
    .flatMap(([name, value]) => [name, String(value)]);
}

const agendas = { 300: 'small_tally', 1500: 'large_tally' };

/**
 * @param {string} folder empty, for its data
 * @param {{bytes: 300|1500, build?: string, serve?: Record<string, string|number>}} wanted `bytes`: about the length of a tally; `serve`: what else it is told, such as {"--threads": 2}
 */
export async function sawt(folder, { bytes, build = program, serve = {} }) {
  const file = join(folder, 'ready.json'),
    agenda = fileURLToPath(new URL(`../agendas/${agendas[bytes]}.json`, import.meta.url));
  const server = start(build, [
    'serve',
    agenda,
    '--listen',
    '127.0.0.1:0',
    '--data',
    join(folder, 'data'),
    ...understood(serve),
  ]);
  const { line } = await ready(server);
  await fetch(`http://${JSON.parse(line).listen}/api/number`); // answered once its key pair is made, which no phone should be charged with
  writeFileSync(file, line);
  return { ...server, ready: file };
}
