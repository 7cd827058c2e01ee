// A server with online access, as its start page sees it.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { until } from '../browser/engines/until.mjs';
import { Life, program, scratchFolder } from '../kill/program.mjs';
import { agendaOf, vote } from '../releases/client.mjs';
import { admin, deskOf } from '../transfer/workshops.mjs';

export async function startLaptop(t, words, { listen, folder = scratchFolder().path } = {}) {
  const file = join(folder, 'agenda.json');
  writeFileSync(
    file,
    JSON.stringify(agendaOf([vote('first'), vote('second')], { groups: [{ id: 'makers', name: 'Makers' }] })),
  );
  const life = new Life([file, '--data', join(folder, 'data'), ...words], {}, program, listen),
    ready = await life.ready;
  if (!ready) throw new Error(life.said);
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
