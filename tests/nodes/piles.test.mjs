// Piles of paper ballots on two real nodes that share PostgreSQL.

import { test } from 'node:test';

import { assertPilesCountOnce, pilesAgenda } from '../support/piles.mjs';
import { Databases } from './databases.mjs';
import { startNodes, stopNodes } from './nodes.mjs';

test('a pile counts once or not at all across nodes, kills, repeats and a simultaneous close', async (t) => {
  const databases = await Databases.start({ servers: 1 });
  let nodes = [];
  t.after(() => stopNodes(nodes).finally(() => databases.stop()));
  nodes = await startNodes(databases, 2, { agenda: pilesAgenda, words: ['--one-copy'] });
  await assertPilesCountOnce(
    (at) => ({ listen: nodes[at].ready.listen, ...nodes[at].workshop }),
    async () => {
      await nodes[0].end('SIGKILL');
      await nodes[0].start();
    },
  );
});
