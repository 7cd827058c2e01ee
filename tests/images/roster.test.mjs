// The participant list, which is stored like an image but encrypted, and the attendance sheet.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { htmlText } from '../documents/html_text.mjs';
import { slidesText, wordText } from '../documents/office_text.mjs';
import { unzipped } from '../plan/word_file.mjs';
import { agendaOf, closedRounds, vote } from '../releases/client.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { call, create, outcome } from '../support/http.mjs';
import { need } from '../support/packages.mjs';
import { runAsync } from '../support/program.mjs';
import { firstWorkshop, Server, startProcess } from '../support/server.mjs';

const { default: readSheets } = need('read-excel-file/node');

const rows = [
  { card: 1, name: 'الاسم الأول', org: '=SUM(A1) & <Co>' },
  { card: 2, name: 'Second-name', proxy: 'Proxy-name', present: true },
  { card: 4, name: 'Fourth-name' },
];
const names = ['الاسم الأول', 'Second-name', 'Proxy-name', 'Fourth-name'];
const list = async (workshop) => (await call(workshop, 'roster')).json();
const save = (workshop, edition, rows) => call(workshop, 'roster', { edition, rows });
const bytesOf = async (workshop, route) => Buffer.from(await (await call(workshop, route)).arrayBuffer());

/** Card 1 has voted by name, and card 3 is revoked. */
async function withCards(t, count = 4) {
  const items = [vote('named', 'plurality', { secrecy: 'named' }), vote('secret', 'plurality', { secrecy: 'secret' })],
    groups = [{ id: 'makers', name: 'Makers' }],
    server = await Server.start(agendaOf(items, { groups, settings: { admission: 'cards' } })),
    data = join(server.folder, 'data'),
    workshop = firstWorkshop(server.ready),
    desk = await Facilitator.open(server);
  t.after(() => server.stop());
  await desk.act('cards', { count, group: 'makers' });
  const { cards } = await (await call(workshop, 'cards')).json(),
    voter = await connect(server, { card: cards[0].code });
  await desk.act('revoke', { card: 3 });
  await desk.act('open', { item: 'named' });
  assert.equal((await voter.cast('named', { choice: 'a' })).type, 'receipt');
  await desk.act('close', { item: 'named' });
  return { data, server, workshop, desk };
}

test('a list is replaced only from its newest edition, and survives a secret vote, kill -9 and a backup', async (t) => {
  const { data, server, workshop, desk } = await withCards(t);
  assert.deepEqual(await list(workshop), { edition: 0, rows: [] });
  assert.deepEqual(await (await save(workshop, 0, rows)).json(), { edition: 1 });
  assert.deepEqual(await outcome(save(workshop, 0, [])), [409, 'roster-changed']);
  for (const command of ['open', 'close']) await desk.act(command, { item: 'secret' }); // both rewrite the secrets
  assert.deepEqual(await list(await create(server.ready, { copy: workshop.code })), { edition: 0, rows: [] });
  await server.kill();
  assert.equal((await runAsync(['backup', `${data}-backup`, '--data', data])).code, 0);
  for (const folder of [data, `${data}-backup`]) {
    const { listen } = (await startProcess(t, ['--data', folder])).ready;
    assert.deepEqual(await list({ ...workshop, listen }), { edition: 1, rows });
  }
});

test('a list beyond the limits is refused with its cause, and the stored one stays', async (t) => {
  const { workshop } = await withCards(t, 2000),
    everyone = (name) => Array.from({ length: 2000 }, (_, i) => ({ card: i + 1, name, org: name }));
  assert.equal((await save(workshop, 0, everyone('ش'.repeat(80)))).status, 200);
  for (const [wrong, status, reason, text] of [
    [everyone('ش'.repeat(90)), 413, 'roster-too-big', /700/],
    [[...everyone('a'), { card: 1 }], 413, 'roster-too-big', /2,000/],
    [[{ card: 9, org: 'ش'.repeat(161) }], 400, 'roster-long-cell', /\(9\)/],
    [[{ card: 2001 }], 400, 'roster-unknown-card', /\(2001\)/],
    [[{ card: 7 }, { card: 7 }], 400, 'roster-repeated-card', /\(7\)/],
    ...[[{ card: '7' }], [{ card: 7, phone: '' }], [null]].map((one) => [one, 400, 'bad-message', /rows\[0]/]),
    [undefined, 400, 'bad-message', /edition and rows/],
  ]) {
    const answer = await save(workshop, 1, wrong),
      { error } = await answer.json();
    assert.deepEqual([answer.status, error.reason], [status, reason]);
    assert.match(error.text, text);
  }
  assert.deepEqual(await list(workshop), { edition: 1, rows: everyone('ش'.repeat(80)) });
  for (const route of ['roster', 'attendance.xlsx'])
    assert.equal((await call(workshop, route, undefined, { key: workshop.keys.organiser })).status, 401);
});

test('the attendance sheet has a row for every card', async (t) => {
  const { workshop } = await withCards(t);
  await save(workshop, 0, rows);
  const [{ data }] = await readSheets(await bytesOf(workshop, 'attendance.xlsx?lang=en'));
  assert.deepEqual(data, [
    ['Card', 'Name', 'Organisation', 'Group', 'Present', 'Proxy', 'Signature', 'Revoked'],
    [1, names[0], rows[0].org, 'Makers', '✓', null, null, null],
    [2, names[1], null, 'Makers', '✓', names[2], null, null],
    [3, null, null, 'Makers', null, null, null, '✓'],
    [4, names[3], null, 'Makers', null, null, null, null],
  ]);
});

test('text that looks like an escape of the workbook format stays as it is', async (t) => {
  const { workshop } = await withCards(t);
  await save(workshop, 0, [{ card: 2, name: 'a_x000D_x00e9_ _x41_ _xZZZZ_ _x0041' }]);
  const parts = [...unzipped(await bytesOf(workshop, 'attendance.xlsx')).values()].join();
  assert.ok(parts.includes('>a_x005F_x000D_x005F_x00e9_ _x41_ _xZZZZ_ _x0041<'));
});

test('after erasure no name, key or ciphertext is in the folder or in new exports, and check codes are the same', async (t) => {
  const { data, server, workshop } = await withCards(t),
    folder = () => Buffer.concat(readdirSync(data).map((name) => readFileSync(join(data, name)))),
    proofs = async () => [closedRounds(await server.read('results')), await server.read('checkpoint')];
  const unpacked = (name, bytes) =>
    /\.(zip|xlsx|docx|pptx)$/.test(name) ? [...unzipped(bytes)].map((part) => unpacked(...part)).join() : String(bytes);
  const namesIn = async (route) => {
    const text = unpacked(route, await bytesOf(workshop, route));
    return names.filter((name) => text.includes(name));
  };
  assert.equal((await call(workshop, 'archive', {})).status, 200);
  const before = await proofs();
  await save(workshop, 0, rows);
  assert.deepEqual(await namesIn('hand-over.zip'), [names[0]], 'the voter of a named vote, but not the list');
  assert.deepEqual(await namesIn('log.jsonl'), []);
  assert.match((await runAsync(['export', workshop.code, '--data', data, '--format', 'csv'])).stdout, /,الاسم الأول,/);
  assert.ok(!names.some((name) => folder().includes(name)), 'the list is stored encrypted');

  // In its row, the blob follows the workshop's code and its name.
  const stored = () => {
    const bytes = folder(),
      at = bytes.indexOf(`${workshop.code}roster`) + 12;
    return [bytes.subarray(at, at + 100), bytes.toString('latin1').match(/"roster_key":"([^"]+)"/)[1]];
  };
  for (const [edition, remaining] of [rows.slice(1), []].entries()) {
    const [ciphertext, key] = stored();
    assert.ok(new Set(ciphertext).size > 60, 'this is the ciphertext');
    assert.equal((await save(workshop, edition + 1, remaining)).status, 200);
    assert.ok(!folder().includes(ciphertext) && !folder().includes(key));
    assert.deepEqual(await namesIn('hand-over.zip'), []);
  }
  assert.ok(!folder().includes('roster_key'));
  assert.deepEqual([await list(workshop), await namesIn('attendance.xlsx')], [{ edition: 3, rows: [] }, []]);
  assert.match(await server.read('log.csv'), /,Card 1,/);
  assert.deepEqual(await proofs(), before);
});

test('the documents count those who were checked in and used no card, unless there is a head count', async (t) => {
  const { workshop, desk } = await withCards(t),
    texts = async () => [
      wordText(await bytesOf(workshop, 'minutes.docx?lang=en')),
      slidesText(await bytesOf(workshop, 'slides.pptx?lang=en')),
      htmlText(await bytesOf(workshop, 'report.html?lang=en')),
    ];
  await save(workshop, 0, [{ ...rows[0], present: true }, ...rows.slice(1)]);
  for (const text of await texts()) assert.match(text, /Participants:? 2\b/);
  await desk.act('agenda', { what: { head_count: 5 } });
  const proxies = [1, 2, 3, 4].map((card) => ({
    card,
    name: `Name ${card}`,
    proxy: 'Proxy',
    present: card === 2 || card === 3,
  }));
  await save(workshop, 1, proxies);
  for (const text of await texts())
    assert.match(text, /Cards among them that name a proxy: 2\b/, 'neither revoked nor absent');
  await desk.act('revoke', { card: 1 });
  for (const text of await texts()) assert.match(text, /name a proxy: 2\b/, 'revoked after voting');
  await save(workshop, 2, [...proxies.slice(0, 3), { ...proxies[0], card: 4, present: true }]);
  for (const text of await texts()) assert.match(text, /name a proxy: 2\b/, 'replaced by another card');
  for (const text of await texts()) assert.match(text, /Participants:? 5\b/);
});
