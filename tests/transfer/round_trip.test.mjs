// A workshop goes from the office to the hall and back, and a template starts several.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { checkReceipt } from '../../web/phone/receipts/proof.js';
import { assertServes, upload } from '../images/client.mjs';
import { jpeg } from '../images/jpeg.mjs';
import { recordProgress } from '../plan/plan_fields.mjs';
import { vote } from '../releases/client.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { admin, call, create, outcome, readJson } from '../support/http.mjs';
import { test } from '../support/long_cases.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { membersOf } from './archives.mjs';
import * as sample from './workshops.mjs';

const { assertComplete, emptyServer, logKeyOf, open, prepare, save, verified, workshopAt } = sample;

async function assertVerifies(workshop) {
  const found = await verified(workshop, '--key', await logKeyOf(workshop));
  assert.deepEqual([found.verdict, found.proven], ['sound', found.entries]);
  return found;
}

/** A phone that keeps what it has learnt of the log, and asks whichever server is at its address. */
function phone(code) {
  let known = null;
  return (workshop, receipt, forged = {}) =>
    checkReceipt(receipt, {
      origin: `sawt/${code}`,
      ask: async (what) => forged[what] ?? (await call(workshop, what)).json(),
      known: () => known,
      learn: (now) => (known = now),
    });
}

test('a workshop is prepared at A, held at B with the cards of A, and tracked at A', async (t) => {
  const [a, b] = await Promise.all([emptyServer(t), emptyServer(t)]),
    other = await create(b.ready, sample.agenda),
    other_log = await sample.logOf(other),
    { workshop: office, desk: office_desk, cards } = await prepare(a.ready),
    { code } = office;
  await office_desk.act('archive');
  const prepared = await assertVerifies(office),
    checkpoint = await (await call(office, 'checkpoint')).text();

  assert.deepEqual(
    await open(b.ready, await save(a.ready, code, { passphrase: 'سِرّ é' }), { passphrase: 'سِرّ e\u0301' }),
    {
      code,
      outcome: 'added',
    },
  );
  const hall = { ...office, listen: b.ready.listen }, // with the links that were made at A
    desk = await Facilitator.open(hall);
  await assertComplete(hall);
  await assertVerifies(hall);
  await desk.act('unarchive');
  const voters = await Promise.all(cards.map((card) => connect(hall, { card: card.code })));
  const receipts = {};
  for (const item of ['priorities', 'motion']) {
    await desk.act('open', { item });
    for (const voter of voters) receipts[item] = await voter.cast(item, { choice: 'b' });
    assert.equal(receipts[item].type, 'receipt');
    if (item === 'motion')
      assert.deepEqual(await outcome(admin(b.ready, `workshops/${code}/file`, {})), [409, 'file-secret-vote']);
    await desk.act('close', { item });
  }
  const options = [{ id: '1', text: 'Table', from: [{ item: 'priorities', round: 1, options: ['b'] }] }];
  await desk.act('add', { what: vote('tables', 'sheets', { options }) });
  await desk.act('open', { item: 'tables' });
  const table = await connect(hall, { token: voters[0].welcome.you.token, table: '1' });
  assert.equal(
    (await table.cast('tables', { table: '1', after: 0, sheets: [{ what: 'مختبر مشترك' }] })).type,
    'receipt',
  );
  await desk.act('close', { item: 'tables' });
  const present = [{ ...sample.rows[0], present: true }, sample.rows[1]],
    photo = jpeg(9);
  await call(hall, 'roster', { edition: 1, rows: present });
  await upload(hall, photo);
  const checkOnPhone = phone(code),
    checkOnOtherPhone = phone(code);
  await checkOnOtherPhone(hall, receipts.priorities);
  assert.equal((await checkOnPhone(hall, receipts.priorities)).verdict, 'found');
  const held = await assertVerifies(hall),
    [key_a, key_b] = await Promise.all([office, hall].map(logKeyOf));
  assert.notEqual(key_a, key_b);
  assert.deepEqual(held.earlier_signers, [{ key: key_a, entries: prepared.entries }]);
  const by_old_key = await verified(hall, '--key', key_a);
  assert.deepEqual([by_old_key.verdict, by_old_key.proven], ['unproven', prepared.entries]);
  assert.equal((await verified(hall, '--checkpoint', checkpoint)).kept_checkpoint_matches, true);
  assert.equal((await verified(hall, '--key', await logKeyOf(other))).verdict, 'altered');

  const file = await save(b.ready, code);
  assert.deepEqual(await open(a.ready, file), { code, outcome: 'updated' });
  assert.deepEqual(await readJson(office, 'results'), await readJson(hall, 'results'));
  await assertComplete(office, present);
  await assertServes(office, photo);
  assert.equal((await checkOnPhone(office, receipts.priorities)).verdict, 'found');
  // Anyone can get an ordinary checkpoint, so it does not vouch for a new key.
  const transfers = [{ key: key_b, note: await (await call(hall, 'checkpoint')).text() }];
  assert.equal((await checkOnOtherPhone(office, receipts.priorities, { 'transfers?': { transfers } })).why, 'key');
  await recordProgress({ running: office, desk: office_desk }, 'project/tables/1/1-1', {
    status: 'in-progress',
    news: 'وصل الجهاز',
  });
  assert.match(await (await call(office, 'report.html')).text(), /وصل الجهاز/);
  assert.ok((await assertVerifies(office)).entries > held.entries);
  assert.deepEqual((await verified(office, '--key', key_b)).proven, held.entries);
  assert.deepEqual(await open(a.ready, file), { code, outcome: 'unchanged' });
  assert.equal(await sample.logOf(other), other_log);

  const before = await sample.logOf(office);
  await a.server.end();
  assert.equal(await sample.logOf({ ...office, listen: (await emptyServer(t, a.data)).ready.listen }), before);

  const everything = Buffer.concat([...membersOf(file).values()]);
  for (const secret of [
    b.ready.admin_key,
    readFileSync(join(b.data, 'log-key'), 'utf8').trim(),
    other.keys.facilitator,
  ])
    assert.equal(everything.includes(secret), false);
  assert.equal(everything.includes('Second-name'), false);
  assert.deepEqual(Object.keys(JSON.parse(membersOf(file).get('secrets.json')).rounds), ['priorities/1']);
});

test('a template has only the agenda and its images, and starts a new workshop each time', async (t) => {
  const { ready } = await emptyServer(t),
    { workshop } = await prepare(ready);
  await upload(workshop, jpeg(9));
  const template = await save(ready, workshop.code, { template: true });
  assert.deepEqual([...membersOf(template).keys()].map((name) => name.split('/')[0]).sort(), [
    ...['agenda.json', ...sample.images.map(() => 'images'), 'manifest.json'],
  ]);
  const made = [workshop];
  for (const cluster of [1, 2]) {
    const { code, outcome: what } = await open(ready, template);
    assert.equal(what, 'created');
    made.push(await workshopAt(ready, code));
    await assertComplete(made[cluster], []);
    assert.deepEqual(await readJson(made[cluster], 'agenda.json'), await readJson(workshop, 'agenda.json'));
    await assertVerifies(made[cluster]);
  }
  assert.equal(new Set(made.flatMap(({ code, keys }) => [code, keys.facilitator])).size, 6);
});

test(
  'the command line saves and imports a workshop, with a passphrase file as Notepad writes it',
  { long: true },
  async (t) => {
    const { ready, data } = await emptyServer(t),
      { workshop, cards } = await prepare(ready),
      { path } = scratchFolder(),
      file = join(path, 'Day.SAWT'),
      importing = (...words) => runAsync(['import', file, '--data', join(path, 'hall'), ...words]);
    const passphrase = (bytes) => ['--passphrase-file', sample.fileWith(bytes, 'passphrase.txt')];
    assert.equal((await runAsync(['export', workshop.code, '-o', file, '--data', data, ...passphrase('سر')])).code, 0);
    assert.match((await importing()).stderr, /protected by a passphrase.*--passphrase-file/);
    const notepad = passphrase('\ufeffسر\r\n');
    assert.equal((await importing(...notepad)).stdout, `workshop ${workshop.code} was added\n`);
    assert.match((await importing(...notepad)).stdout, /nothing changed/);
    assert.equal(
      (await runAsync(['export', workshop.code, '-o', join(path, 'again.sawt'), '--data', join(path, 'hall')])).code,
      0,
    );
    const hall = await workshopAt((await emptyServer(t, join(path, 'hall'))).ready, workshop.code);
    await assertComplete(hall);
    assert.deepEqual((await readJson(hall, 'cards')).cards, cards);
    assert.match((await importing(...notepad)).stderr, /start page/);
  },
);

test(
  'a passphrase works with any kind of digits, also for a file that was encrypted under Arabic-Indic ones',
  { long: true },
  async (t) => {
    const { ready } = await emptyServer(t),
      { code } = await create(ready, { sawt: 1, title: 'Sample', languages: ['en'], items: [] }),
      files = [
        await save(ready, code, { template: true, passphrase: 'ورشة ٢٠٢٧' }),
        readFileSync(new URL('arabic_digits.sawt', import.meta.url)), // encrypted as 0.4.0 does, under the same passphrase
      ];
    for (const file of files) {
      for (const passphrase of ['ورشة 2027', 'ورشة ۲۰۲۷'])
        assert.equal((await open(ready, file, { passphrase })).outcome, 'created');
      assert.equal((await open(ready, file, { passphrase: 'ورشة 2028' })).error.reason, 'wrong-passphrase');
    }
  },
);

test('lam with alef opens a file, whether it is typed as one character or as two', { long: true }, async (t) => {
  const { ready } = await emptyServer(t),
    { code } = await create(ready, { sawt: 1, title: 'Sample', languages: ['en'], items: [] }),
    forms = ['س\uFEFBم عليكم', 'سلام عليكم'];
  for (const [saved, typed] of [forms, [...forms].reverse()]) {
    const file = await save(ready, code, { template: true, passphrase: saved });
    assert.equal((await open(ready, file, { passphrase: typed })).outcome, 'created');
  }
});
