// The program must accept every JSON example in the manual. docs/CONTRIBUTING.md lists the kinds of example.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { after, before, test } from 'node:test';

import { agendaOf } from '../support/agenda.mjs';
import { Connection, Facilitator, Voter } from '../support/client.mjs';
import { create } from '../support/http.mjs';
import { program } from '../support/program.mjs';
import { Server } from '../support/server.mjs';
import { until } from '../support/until.mjs';
import { column, exampleAgendas, jsonExamples, rows, section } from './manual.mjs';

function examples(kind) {
  const found = jsonExamples.filter((example) => example.kind === kind);
  assert.ok(found.length > 0, `the manual has no example of the kind ${kind}`);
  return found;
}

/** The agenda that the other examples refer to. */
const mainAgenda = exampleAgendas().find(({ page }) => page === 'docs/agenda-format.md').agenda;

let server;
before(async () => (server = await Server.start(mainAgenda, ['--threads', '1'])));
after(() => server.stop());

const createWorkshop = (body, page) =>
  create(server.ready, body).catch((error) => assert.fail(`${page}: ${error.message}`));

const run = (args, input) => spawnSync(program, args, { input, encoding: 'utf8' });

test('every JSON example has a known kind', () => {
  const kinds = column(section('docs/CONTRIBUTING.md', '## Writing documentation'));
  assert.deepEqual(
    jsonExamples.filter(({ kind }) => !kinds.includes(kind)),
    [],
  );
});

test('editor settings are valid JSON', () => examples('settings').forEach(({ text }) => JSON.parse(text)));

test('agendas and items create workshops', async () => {
  for (const { page, agenda } of exampleAgendas()) await createWorkshop(agenda, page);
});

test('copy requests create workshops', async () => {
  for (const { page, text } of examples('copy')) await createWorkshop({ ...JSON.parse(text), copy: server.code }, page);
});

test('cases are counted without invalid ballots', () => {
  for (const { page, text } of examples('case')) {
    const { status, stdout, stderr } = run(['count', '-'], text);
    assert.equal(status, 0, `${page}: ${stderr}`);
    assert.equal(JSON.parse(stdout).turnout.invalid, 0, page);
  }
});

test('messages are accepted, and the log entry replays after them', async () => {
  for (const { text } of examples('messages')) {
    const connection = await Connection.open(server);
    for (const line of text.trim().split('\n')) {
      connection.send(line.replace('FACILITATOR-KEY', server.keys.facilitator));
      const reply = await connection.next(({ type }) => ['welcome', 'receipt', 'refused', 'bye'].includes(type));
      assert.equal(reply.type, JSON.parse(line).type === 'hello' ? 'welcome' : 'receipt', JSON.stringify(reply));
    }
    connection.close();
  }

  const log = (await server.log('jsonl')).split('\n');
  for (const { text } of examples('entry')) {
    const edited = [...log.slice(0, JSON.parse(text).entry - 1), text].join('\n');
    const { fault, counts } = JSON.parse(run(['verify', '-', '--json'], edited).stdout);
    assert.equal(fault, null);
    assert.equal(counts.ballots, 1);
  }
});

/** Parameters under which the sample ballots are valid. */
const scale = { min: 0, max: 5 };
const budget = { budget: 10, costs: { A: 4, B: 5, C: 6 } };
const PARAMS = {
  dots: { dots: 5 },
  allocation: { total: 5 },
  quadratic: { credits: 10, negative: true },
  score: scale,
  agreement: scale,
  delphi: scale,
  star: scale,
  majority_judgment: { grades: ['Poor', 'Good'] },
  priority_matrix: { axes: ['impact', 'effort'].map((id) => ({ id, ...scale })) },
  pb_greedy: budget,
  pb_mes: budget,
};

test("each method's sample ballot is accepted", async (t) => {
  const samples = rows(section('docs/voting-methods.md', '## Ballots')).flatMap(([methods, [ballot]]) =>
    ballot?.startsWith('{') ? methods.map((method) => ({ method, ballot: JSON.parse(ballot) })) : [],
  );
  assert.ok(samples.length > 0);
  const items = samples.map(({ method }) => ({
    id: method,
    kind: 'vote',
    title: method,
    method,
    params: PARAMS[method],
    options: method === 'words' ? [] : [...(method === 'number' ? 'A' : 'ABC')].map((id) => ({ id, text: id })),
  }));
  const workshop = await createWorkshop(agendaOf(items), 'sample ballots');
  const facilitator = await Facilitator.open(workshop);
  const voter = new Voter(workshop, null);
  t.after(() => {
    voter.stop();
    facilitator.close();
  });
  await voter.start();
  for (const { method, ballot } of samples) {
    await facilitator.act('open', { item: method });
    voter.cast(method, ballot);
  }
  await until('a reply to each ballot', () => voter.receipts.size + voter.refusals.length >= samples.length);
  assert.deepEqual(voter.refusals, []);
});
