// Serves 1,000 simulated phones with $SAWT_PROGRAM and prints the figures. Each phone votes, loses its connection
// while voting again, and comes back. Fails if a phone is not served or a ballot is lost; no time is judged.
//
//   SAWT_PROGRAM=… SAWT_LOAD=… node tests/windows/phones.mjs [PHONES]

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import { scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';

const phones = Number(process.argv[2] ?? 1000);
const agenda = fileURLToPath(new URL('../load/agendas/small_tally.json', import.meta.url));

const server = new ServerProcess(['--data', `${scratchFolder().path}/data`]);
const ready = await server.ready;
assert.ok(ready, server.stderr);
const startMs = performance.now() - server.started_ms;

const target = ['--url', `http://${ready.listen}`, '--admin-key', ready.admin_key, '--agenda', agenda];
const course = ['--phones', String(phones), '--once-within', '5', '--seconds', '6', '--cut', '--check-log'];
const { stdout } = await promisify(execFile)(process.env.SAWT_LOAD, [...target, ...course]);
assert.equal((await server.end('SIGTERM')).code, 0, server.stderr);

const { coming, ballots, cut, log, fan_out: tallies } = JSON.parse(stdout);
console.log(JSON.stringify({ phones, start_to_ready_ms: Math.round(startMs), coming, ballots, tallies, cut, log }));
assert.ok(coming.all_came && tallies.all_arrived && cut.all_came_back);
assert.deepEqual([ballots.without_receipt, log.lost, log.misplaced, log.twice], [0, 0, 0, 0]);
assert.equal(log.voters, phones);
