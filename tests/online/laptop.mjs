// A server with online access, as its start page sees it.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { agendaOf, vote } from '../releases/client.mjs';
import { admin } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';
import { until } from '../support/until.mjs';
import { deskOf } from '../transfer/workshops.mjs';

export async function startLaptop(t, words, { listen, folder = scratchFolder().path } = {}) {
  const file = join(folder, 'agenda.json');
  writeFileSync(
    file,
    JSON.stringify(agendaOf([vote('first'), vote('second')], { groups: [{ id: 'makers', name: 'Makers' }] })),
  );
  const life = new ServerProcess([file, '--data', join(folder, 'data'), ...words], { listen }),
    ready = await life.ready;
  if (!ready) throw new Error(life.stderr);
  t.after(() => life.end());
  const workshop = { listen: ready.listen, ...ready.workshops[0] },
    online = async (changes) => (await admin(ready, 'online', changes)).json();
  return {
    ...{ life, ready, workshop, online, folder },
    /** @returns {Promise<object>} the status, once it fits */
    reaches: (what, fits) =>
      until(what, () => online().then((status) => fits(status) && status), { timeoutMs: 60_000 }),
    /** The participants' link, as the console gets it. */
    link: async () => new URL((await deskOf(workshop)).welcome.join.online.url),
  };
}
