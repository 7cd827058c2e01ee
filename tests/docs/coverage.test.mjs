// Every public name of the program must have a row in the manual's reference tables.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import * as sawt from './interfaces.mjs';
import { column, prose, rows, section } from './manual.mjs';

function assertDocumented(names, documented) {
  const missing = names.filter((name) => !documented.includes(name));
  assert.deepEqual(missing, [], `not documented: ${missing.join(', ')}`);
}

/** Also fails for a row that documents something the program does not have. */
const assertSame = (names, documented) => assert.deepEqual([...documented].sort(), [...names].sort());

test('command-line options', () => {
  const optionsIn = (heading) =>
    column(section('docs/cli.md', heading))
      .map((option) => option.split(' ')[0])
      .filter((option) => option.startsWith('-'));
  const general = optionsIn('## General options');
  const shared = [...general.filter((option) => option !== '--version'), ...optionsIn('## Storage options')];
  assertSame(sawt.cliOptions(), general);
  for (const command of sawt.cliCommands())
    assertSame(
      sawt.cliOptions(command).filter((option) => !shared.includes(option)),
      optionsIn(`## sawt ${command}`),
    );
});

test('export formats', () =>
  assertDocumented(sawt.exportFormats(), column(section('docs/cli.md', '## sawt export'), 2)));

test('HTTP routes', () => {
  const documented = rows(prose('docs/http-api.md'))
    .flat(2)
    .flatMap((span) => span.match(/^(?:GET|POST) ([^?]+)/)?.[1] ?? []);
  assertDocumented(
    sawt.paths(),
    documented.map((path) => path.replace('TOKEN/images/HASH', '*').replace(/(CODE|TOKEN|ID|…)$/, '')),
  );
  assertSame(
    new Set(sawt.workshopRoutes()),
    new Set(documented.flatMap((path) => path.split('/api/workshops/CODE/')[1] ?? [])),
  );
});

test('HTTP errors', () => assertDocumented(sawt.httpErrors(), column(section('docs/http-api.md', '## Errors'))));

test('metrics', () => assertSame(sawt.metrics(), column(section('docs/deployment.md', '## Monitoring'))));

/** The part of a section of the WebSocket reference that comes before its subsections. */
const protocol = (heading) => section('docs/websocket-protocol.md', heading).split('\n### ')[0];

test('client messages', () => assertSame(sawt.clientMessages(), column(protocol('## Client messages'))));
test('server messages', () => assertSame(sawt.serverMessages(), column(protocol('## Server messages'))));
test('commands', () => assertSame(sawt.commands(), column(protocol('## Commands'))));
test('refusal reasons', () => assertSame(sawt.refusals(), column(protocol('## Refusals'))));

test('close reasons and their codes', () => {
  const documented = [...protocol('## Close reasons').matchAll(/^\| `([\w-]+)` \| (\d+) /gm)];
  assertSame(
    sawt.closeReasons(),
    documented.map(([, reason, code]) => `${reason} ${code}`),
  );
});

test('log entry types', () => assertSame(sawt.entryTypes(), column(section('docs/log-format.md', '### Entry types'))));

test('agenda fields', () => {
  const fieldsIn = (heading) => column(section('docs/agenda-format.md', heading));
  const tables = [
    ...[
      '## Top level',
      '## Groups',
      '## Settings',
      '## Meeting',
      '## Reviews',
      '## Letterhead',
      '## Branding',
      '## Images',
      '## Items',
    ].map(fieldsIn),
    fieldsIn('## Saving and reusing an agenda'),
    fieldsIn('### SWOT boards'),
    column(section('docs/voting-methods.md', '### Axes')),
  ];
  for (const fields of sawt.agendaObjects())
    assert.ok(
      tables.some((table) => fields.every((field) => table.includes(field))),
      `no section documents all of: ${fields.join(', ')}`,
    );
});

test('voting methods, their parameters and their ballots', () => {
  const part = (heading) => section('docs/voting-methods.md', heading).split('\n### ')[0];
  const methods = sawt.methods();
  assertSame(methods.keys(), column(part('## Choosing a method')));
  assertDocumented([...methods.keys()], column(part('## Ballots')));
  assertSame(sawt.commonParameters(), column(part('## Common parameters')));
  assertSame(
    [...methods].flatMap(([method, names]) => names.map((name) => `${method}.${name}`)),
    rows(part('## Parameters by method')).flatMap(([users, [name]]) => users.map((method) => `${method}.${name}`)),
  );
});
