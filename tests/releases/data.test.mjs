// A data folder that a release wrote opens whole, and its open votes can be finished. See record_data.mjs.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { program, scratchFolder } from '../kill/program.mjs';
import { closedRounds, serve } from './client.mjs';
import { assertFeatures } from './features.mjs';

const recorded = fileURLToPath(new URL('data', import.meta.url));

for (const name of readdirSync(recorded).filter((file) => file.endsWith('.json')))
  test(`the data folder of ${name.replace('.json', '')}`, async (t) => {
    const expected = JSON.parse(readFileSync(join(recorded, name))),
      { path } = scratchFolder();
    execFileSync('tar', ['-xzf', join(recorded, name.replace('.json', '.tar.gz')), '--no-same-owner', '-C', path]);
    const server = await serve(null, join(path, 'data'), expected.workshop.code);
    t.after(() => server.end());
    assert.equal(server.ready.admin_key, expected.admin_key);
    assert.deepEqual(server.workshop, expected.workshop);
    assert.equal(server.ready.workshops.length, expected.features ? 3 : 1);
    if (expected.features) await assertFeatures(server.ready, expected.features);
    assert.equal(await server.get('checkpoint'), expected.checkpoint);
    assert.deepEqual(closedRounds(await server.get('results')), expected.rounds);

    const desk = await server.facilitator(),
      voter = await server.voter({ token: expected.last_voter.token });
    assert.equal(voter.welcome.mine.open.code, expected.last_voter.receipt);
    for (const item of ['open', 'open-secret']) {
      assert.equal((await voter.cast(item, { choice: 'b' })).type, 'receipt');
      await desk.act('close', item);
    }
    const finished = closedRounds(await server.get('results')).filter(({ id }) => id.startsWith('open'));
    assert.deepEqual(
      finished.map(({ scores }) => scores),
      [
        { a: 6, b: 3, c: 1 },
        { a: 6, b: 3, c: 1 },
      ],
    );
    const anchors = ['--key', expected.workshop.log_key, '--checkpoint', expected.checkpoint];
    execFileSync(program, ['verify', '-', ...anchors], { input: await server.get('log.jsonl') });
  });
