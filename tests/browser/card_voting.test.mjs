// Voting with a card, on a phone and on the shared tablet.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { recordMessages } from './room/messages.mjs';
import { agenda } from './room/agenda.mjs';
import { cardCodes, inIndicDigits, isShown, mistyped, seesElement } from './room/audience.mjs';
import { violations } from './room/axe.mjs';
import { Phone, Stage } from './room/people.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';
import { Witness } from './room/witness.mjs';

/** Cards 1 to 3 belong to the designers; card 4 has no group. The vote `several` is named. */
async function workshop(t, settings) {
  const plan = agenda();
  plan.items[2].secrecy = 'named';
  const running = await server(t, { ...plan, settings: { ...plan.settings, admission: 'cards', ...settings } }),
    desk = await facilitator(t, running);
  await desk.act('cards', { count: 3, group: 'designers' });
  await desk.act('cards', { count: 1 });
  const result = async (item) => (await running.results()).items.find(({ id }) => id === item).rounds.at(-1);
  return { running, desk, result, codes: await cardCodes(running) };
}

async function visits(context, address) {
  const phone = new Phone(await context.page());
  await phone.page.open(address);
  await phone.seesView('card');
  return phone;
}

async function enters(phone, code) {
  await phone.page.raw.fill('#card', code);
  await phone.click('[data-action="claim"]');
}

const seesProblem = (phone, problem) => seesElement(phone, `[data-problem="${problem}"]`);

/** Runs in a page. */
const stored = () => JSON.stringify({ ...localStorage });

inEachEngine(
  'voting cards',
  (place) => {
    test('a scanned card is claimed by a press, travels sealed, and shows a second phone no ballot', async (t) => {
      const { running, desk, codes, result } = await workshop(t, { long_code: true });
      const search = new URL(desk.welcome.join.url).search,
        address = running.address('phone') + search;
      assert.match(search, /long=/);
      const stage = await Stage.open(await place.context(t), running);
      await seesElement(stage, '[data-card-needed]');
      const phone = await visits(await place.context(t, { touch: true }), `${address}#card=${codes[0]}`),
        sent = [];
      phone.page.raw.on('websocket', (socket) => socket.on('framesent', ({ payload }) => sent.push(payload)));
      assert.deepEqual(await violations(phone.page), []);
      assert.doesNotMatch(await running.log('jsonl'), /"type":"join"/, 'opening the link claims nothing');
      await phone.click('[data-action="claim"]');
      await phone.seesView('waiting');
      await seesElement(phone, 'main[data-card="1"]');
      assert.equal(await phone.page.eval(() => location.href), address);
      assert.ok(sent.length > 0);
      assert.ok(![...sent, await phone.page.eval(stored)].join().includes(codes[0].slice(4)));
      assert.equal(await seesElement(phone, '.head-group'), 'المصممون');
      assert.equal(await isShown(phone, '[data-action="change-group"]'), false);

      await desk.act('open', { item: 'several' });
      await phone.seesSecrecy('named');
      assert.equal(await isShown(phone, '#voter-name'), false);
      await phone.votes({ approve: ['export'] });
      const receipt = await phone.receiptCode();
      await phone.page.reload();
      await phone.seesState('counted');

      const second = await visits(await place.context(t), `${address}#card=${codes[0]}`),
        { received: heard } = await recordMessages(second.page);
      await second.click('[data-action="claim"]');
      await seesProblem(second, 'card-used');
      await second.click('[data-action="watch"]');
      await seesElement(second, '[data-notice="card_watching"]');
      await seesElement(second, '.preview');
      assert.deepEqual(await violations(second.page), []);
      assert.equal(await isShown(second, '[data-action="send"], .slip, #line'), false);
      assert.match(heard.join(), /"mine":\{\}/);
      assert.doesNotMatch(heard.join(), new RegExp(`"approve"|${receipt}`));
      assert.equal((await result('several')).ballots, 1);
    });

    test('a second card on one phone hides the first card’s ballot until its holder continues', async (t) => {
      const { running, desk, codes } = await workshop(t),
        linkOf = (code) => `${running.address('phone', { lang: 'en' })}#card=${code}`,
        phone = await visits(await place.context(t, { touch: true }), linkOf(codes[0]));
      async function seesWarning() {
        assert.match(await seesElement(phone, '[data-notice="card_other"]'), /card \D?1\D+2\D? was not used/);
        assert.equal(await isShown(phone, '[data-view="vote"]'), false);
      }
      const scansOther = () => phone.page.eval((link) => location.assign(link), linkOf(codes[1]));
      await phone.click('[data-action="claim"]');
      await phone.seesView('waiting');
      await desk.act('open', { item: 'one' });
      await phone.votes({ choice: 'lab' });
      await scansOther();
      await seesWarning();
      await phone.page.reload();
      await seesWarning();
      assert.deepEqual(await violations(phone.page), []);
      await phone.click('[data-action="keep-card"]');
      await phone.seesState('counted');

      await scansOther();
      await seesWarning();
      await desk.act('revoke', { card: 1 });
      await seesProblem(phone, 'card-revoked');
      await enters(phone, codes[1]);
      await phone.seesPaper();
    });

    test('a phone that only watches is not told that it has joined', async (t) => {
      const running = await server(t, { ...agenda(), settings: { admission: 'cards' } }),
        phone = await visits(await place.context(t), running.address('phone', { lang: 'en' }));
      await phone.click('[data-action="watch"]');
      assert.equal(await seesElement(phone, '[data-view="waiting"] h1'), 'You are watching');
    });

    test('typed digits work without sockets; a reissued card votes again from the next round', async (t) => {
      const { running, desk, codes, result } = await workshop(t);
      const witness = await Witness.open(running.port);
      atEnd(t, () => witness.close());
      witness.breakSockets();
      const phone = await visits(await place.context(t, { touch: true }), running.address('phone', witness));
      await enters(phone, codes[3].slice(1));
      assert.match(await seesProblem(phone, 'length'), /15/);
      await enters(phone, mistyped(codes[3]));
      await seesProblem(phone, 'wrong-card');
      assert.deepEqual(await violations(phone.page), []);
      await phone.page.raw.fill('#card', '');
      await phone.page.type('#card', inIndicDigits(codes[3].replace(/.{4}/g, '$&- ')));
      await phone.page.press('Enter');
      await phone.joins('showrooms');
      await desk.act('open', { item: 'one' });
      await phone.votes({ choice: 'lab' });

      await desk.act('reissue', { card: 4 });
      await seesProblem(phone, 'card-revoked');
      const other = await visits(await place.context(t), running.address('phone'));
      await enters(other, `http://sawt.test/${running.code}#card=${(await cardCodes(running))[3]}`);
      await other.joins('showrooms');
      await seesElement(other, '[data-notice="card_too_late"]');
      assert.equal(await isShown(other, '[data-action="send"]'), false);
      await desk.act('close', { item: 'one' });
      assert.equal((await result('one')).ballots, 1);
      await desk.act('hide', { item: 'one' });
      assert.match(await seesElement(other, 'main [data-view="closed"]'), /from this device|من هذا الجهاز/);
      await desk.act('round', { item: 'one' });
      await desk.act('open', { item: 'one' });
      await other.seesPaper();
      await other.votes({ choice: 'export' });
    });

    test('after a clean start, a phone that was away has no revoked card and no receipt of the test', async (t) => {
      const { running, desk, codes } = await workshop(t),
        address = running.address('phone', { lang: 'en' }),
        phone = await visits(await place.context(t), address);
      await enters(phone, codes[0]);
      await desk.act('open', { item: 'one' });
      await phone.votes({ choice: 'lab' });
      await phone.page.open('about:blank');
      await desk.act('close', { item: 'one' });
      await desk.act('reset');

      await phone.page.open(address);
      await phone.seesView('card');
      assert.doesNotMatch(await seesElement(phone, 'main'), /revoked/);
      await enters(phone, codes[0]);
      await phone.seesView('waiting');
      assert.equal(await isShown(phone, '[data-action="receipts"]'), false);

      await phone.page.open('about:blank');
      await desk.act('revoke', { card: 1 });
      await phone.page.open(address);
      await seesProblem(phone, 'card-revoked');
    });

    test('the tablet refuses a missing, revoked or foreign card, and forgets each card after its turn', async (t) => {
      const { running, desk, codes, result } = await workshop(t),
        foreign = (await workshop(t)).codes[0];
      await desk.act('revoke', { card: 3 });
      await desk.act('open', { item: 'one' });
      const address = running.address('phone') + new URL(desk.welcome.pages.tablet.url).hash;
      const tablet = await visits(await place.context(t), address);
      assert.equal(await isShown(tablet, '[data-action="watch"], [data-option]'), false);
      for (const [code, problem] of [
        ['', 'length'],
        [codes[2], 'card-revoked'],
        [foreign, 'wrong-card'],
      ]) {
        await enters(tablet, code);
        await seesProblem(tablet, problem);
      }
      assert.deepEqual(await violations(tablet.page), []);
      await enters(tablet, codes[0]);
      await tablet.marks({ choice: 'lab' });
      await tablet.send();
      await tablet.click('[data-action="next-person"]');
      await tablet.seesView('card');
      assert.ok(!(await tablet.page.eval(stored)).includes(codes[0].slice(4)));
      assert.equal(await tablet.page.eval(() => document.querySelector('#card').value), '');

      await enters(tablet, codes[1]);
      await tablet.marks({ choice: 'design' });
      await tablet.send();
      await tablet.click('[data-action="next-person"]');
      await tablet.seesView('card');

      // As a barcode scanner types it. This turn replaces card 1's ballot.
      await tablet.page.raw.keyboard.type(`${codes[0]}\n`);
      await seesElement(tablet, '[data-notice="card_voted"]');
      assert.deepEqual(await tablet.marked(), {}, 'the earlier ballot is not shown');
      await tablet.marks({ choice: 'design' });
      await tablet.send();
      await tablet.seesView('pass');
      assert.match(await seesElement(tablet, '[data-slips]'), /2/);
      await desk.act('close', { item: 'one' });
      const { ballots, result: counted } = await result('one');
      assert.deepEqual([ballots, counted.scores.design], [2, 2]);
    });
  },
  ['chromium'],
);
