// A server with online access, as its start page sees it.

import { join } from 'node:path';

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
