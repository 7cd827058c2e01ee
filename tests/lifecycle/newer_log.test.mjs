// Every reader of a downloaded log says the same about one from a newer version.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';

import { examine } from '../../web/check/examine.js';
import { entries, logKey, seal } from '../../web/test/unit/sealed_log.js';
import { server } from '../browser/room/suite.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { create } from '../support/http.mjs';
import { program } from '../support/program.mjs';

const key = logKey('482913');
const first = { type: 'workshop', code: '482913', agenda: agendaOf([poll('one')]) };
const open = { type: 'open', by: 'facilitator', item: 'one', round: 1 };
const logs = [
  ['a format entry', 2, [first, { type: 'format', version: 12 }, open]],
  ['a format in entry 1', 1, [{ ...first, format: 12, agenda: { sawt: 2 } }, open]],
  ['an unknown entry type', 3, [first, open, { type: 'question', text: 'Why?' }]],
];

for (const [name, entry, events] of logs)
  test(`a log with ${name} needs a newer version`, async () => {
    const lines = entries(events);
    const input = `${[...lines, ...seal(lines, key)].join('\n')}\n`;
    const verify = (...words) =>
      spawnSync(program, ['verify', '-', '--key', key.text, ...words], { input, encoding: 'utf8' });
    const { status, stdout } = verify();
    assert.equal(status, 2);
    assert.match(stdout, /needs a newer version of Sawt/);
    assert.doesNotMatch(stdout, /sound|altered/i);
    const json = JSON.parse(verify('--json').stdout);
    assert.deepEqual(
      [json.verdict, json.fault, json.needs_newer_version.entry, json.results],
      ['unproven', null, entry, undefined],
    );

    const { finding, workshop } = await examine(new Blob([input]), { key: key.text });
    assert.deepEqual([finding.verdict, finding.fault, finding.newer, workshop], ['unproven', null, entry, undefined]);
  });

test('a new workshop and its copy declare the newest log version', async (t) => {
  const running = await server(t, null),
    original = await create(running.ready, agendaOf([poll('one')]));
  for (const { code, keys } of [original, await create(running.ready, { copy: original.code })]) {
    const [line] = (await running.get(`/api/workshops/${code}/log.jsonl`, keys.organiser)).split('\n');
    assert.equal(JSON.parse(line).format, 11);
  }
});
