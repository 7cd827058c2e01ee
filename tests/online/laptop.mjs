// A server with online access, as its start page sees it.

import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { agendaOf, vote } from '../releases/client.mjs';
import { writeAgenda } from '../support/agenda.mjs';
import { Facilitator } from '../support/client.mjs';
import { admin } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';
import { until } from '../support/until.mjs';

export async function startLaptop(t, words, { listen, folder = scratchFolder().path } = {}) {
  const agenda = agendaOf([vote('first'), vote('second')], { groups: [{ id: 'makers', name: 'Makers' }] }),
    args = [writeAgenda(folder, agenda), '--data', join(folder, 'data'), ...words],
    { server, ready, workshop } = await startProcess(t, args, { listen }),
    online = async (changes) => (await admin(ready, 'online', changes)).json();
  return {
    ...{ server, ready, workshop, online, folder },
    /** @returns {Promise<object>} the status, once it fits */
    reaches: (what, fits) =>
      until(what, () => online().then((status) => fits(status) && status), { timeoutMs: 60_000 }),
    /** The participants' link, as the console gets it. */
    link: async () => new URL((await Facilitator.open(workshop)).welcome.join.online.url),
  };
}

/** A tunnel program that prints these lines at each start, and later what `prints` is given. */
export function standIn(...lines) {
  const record = join(scratchFolder().path, 'started programs'),
    script = fileURLToPath(new URL('stand_in_tunnel.mjs', import.meta.url)),
    startsWith = (...first) => writeFileSync(`${record}.lines`, first.map((line) => `${line}\n`).join(''));
  startsWith(...lines);
  writeFileSync(record, '');
  return {
    command: `"${process.execPath}" "${script}" "${record}" {port}`,
    startsWith,
    prints: (line) => appendFileSync(`${record}.lines`, `${line}\n`),
    /** @returns {{pid: number, words: string[]}[]} */
    runs: () => readFileSync(record, 'utf8').split('\n').slice(0, -1).map(JSON.parse),
  };
}
