// Phones on the networks of a real hall: no WebSockets at all, a link that is forgotten during sleep, a page that nobody sees, a
// browser without storage, and one whose clock is set.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { agendaOf, poll } from '../support/agenda.mjs';
import { connect } from '../support/client.mjs';
import { until } from '../support/until.mjs';
import { descendants, signal } from './engines/bare.mjs';
import { storedBallots } from './room/ballots.mjs';
import { recordMessages } from './room/messages.mjs';
import { agenda } from './room/agenda.mjs';
import { Link } from './room/link.mjs';
import { Phone } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';
import { Witness } from './room/witness.mjs';

const titles = Object.fromEntries(agenda().items.map((item) => [item.id, item.title.ar]));

async function hall(t) {
  const running = await server(t, agenda()),
    link = await Link.open({ port: running.port }),
    witness = await Witness.open(running.port);
  atEnd(t, () => [link, witness].forEach((one) => one.close()));
  return { running, link, witness, desk: await facilitator(t, running) };
}

inEachEngine(
  'a phone on a bad network',
  (place) => {
    for (const how of ['refused', 'swallowed'])
      test(`goes through a whole workshop where WebSockets are ${how} from the start`, async (t) => {
        const { running, desk, witness } = await hall(t);
        witness.breakSockets(how);
        const phone = await Phone.open(await place.context(t), running, { port: witness.port, group: 'tanneries' });
        await phone.hearsBy('requests');
        await desk.connection.waitFor(
          'the desk counts the phone',
          ({ connected, voters }) => connected === 1 && voters === 1,
        );
        await desk.act('show', { item: 'welcome' });
        await phone.seesView('slide');
        const ballots = { one: { choice: 'lab' }, points: { points: { design: 2 } } };
        for (const [item, ballot] of Object.entries(ballots)) {
          await desk.act('open', { item });
          await phone.seesVote(titles[item]);
          await phone.seesPaper();
          await phone.votes(ballot);
          if (item === 'one') await phone.changesTo({ choice: 'export' });
          await desk.act('close', { item });
          await phone.seesView('closed');
          await desk.act('reveal', { item });
          await phone.sees('the result', () => document.querySelectorAll('[data-view="results"] [data-option]').length);
        }
        await phone.opensReceipts();
        assert.deepEqual(
          (await phone.verdicts()).map(([, verdict]) => verdict),
          ['found', 'found'],
        );
        await phone.sees('both count', () => document.querySelectorAll('[data-fate="counts"]').length === 2);
        assert.deepEqual(
          (await storedBallots(running)).map(({ ballot }) => ballot),
          [ballots.one, { choice: 'export' }, ballots.points],
        );
        assert.deepEqual([witness.sockets, witness.stopped], [0, []]);
        if (how === 'refused') return; // Firefox itself waits up to a minute after so many refusals
        witness.broken = false;
        await phone.page.eval(() => dispatchEvent(new Event('online')));
        await phone.hearsBy('socket');
      });

    test('wakes up to the next question, and does not wait for the end of a link that was forgotten', async (t) => {
      const { running, desk, link } = await hall(t);
      await desk.act('open', { item: 'one' });
      const phone = await Phone.open(await place.context(t), running, { port: link.port, group: 'tanneries' });
      await phone.hearsBy('socket');
      await phone.marks({ choice: 'lab' });
      await phone.sees('the late parts are there', () =>
        performance.getEntriesByType('resource').some(({ name }) => name.includes('/m/results')),
      );
      const browser = descendants(process.pid).filter((pid) => pid !== running.child.pid);
      signal(browser, 'SIGSTOP');
      try {
        await sleep(2500); // a sign of life comes, and is read after the sleep
        link.forget();
        await desk.act('close', { item: 'one' });
        await desk.act('open', { item: 'several' });
        await sleep(2500);
      } finally {
        signal(browser, 'SIGCONT');
      }
      await phone.seesVote(titles.several);
      assert.equal(link.story[0], 'opens');
      await phone.votes({ approve: ['lab'] });
      await desk.act('close', { item: 'several' });
      await phone.sees(
        'what was chosen before the sleep is named',
        () => !!document.querySelector('[data-missed="one"]'),
      );
    });
  },
  few('chromium'),
);

inEachEngine(
  'a phone',
  (place) => {
    test('that nobody sees hears nothing, still counts as here, and catches up when it is seen', async (t) => {
      const { running, desk } = await hall(t),
        phone = new Phone(await (await place.context(t)).page()),
        { sent, received } = await recordMessages(phone.page),
        takeTypes = () => [...sent.splice(0), ...received.splice(0)].map((text) => JSON.parse(text).type);
      await phone.page.open(running.address('phone'));
      await phone.joins('tanneries');
      await phone.hearsBy('socket');
      const becomes = (value) => {
        Object.defineProperty(document, 'visibilityState', { value, configurable: true });
        document.dispatchEvent(new Event('visibilitychange'));
      };
      const rooms = () => desk.connection.messages.filter(({ type }) => type === 'room'),
        twoBeats = (from = rooms().length) => until('two signs of life', () => rooms().length >= from + 2);
      await phone.page.eval(becomes, 'hidden');
      await twoBeats();
      assert.ok(takeTypes().includes('rest'));
      await desk.act('open', { item: 'one' });
      await twoBeats();
      assert.deepEqual([takeTypes(), rooms().at(-1).connected], [[], 1]);
      await phone.page.eval(becomes, 'visible');
      await phone.seesVote(titles.one);
    });

    test('gets live tallies only while it shows them', async (t) => {
      const running = await server(t, agendaOf([poll('one', { results: 'live' })])),
        desk = await facilitator(t, running),
        phone = new Phone(await (await place.context(t)).page()),
        counts = [];
      phone.page.raw.on('websocket', (socket) =>
        socket.on('framereceived', ({ payload }) => {
          const { type, ballots } = typeof payload === 'string' ? JSON.parse(payload) : {};
          if (type === 'tally' && ballots > 0) counts.push(ballots);
        }),
      );
      const older = await connect(running),
        seesCount = (count) =>
          phone.sees(
            `${count} votes`,
            (n) => document.querySelector(`.so-far [data-option="a"][data-count="${n}"]`),
            count,
          );
      async function anotherVotes(total) {
        await (await connect(running)).cast('one', { choice: 'a' });
        await older.waitFor('the tally', ({ type, ballots }) => type === 'tally' && ballots === total);
      }
      await phone.page.open(running.address('phone'));
      await phone.hearsBy('socket');
      await desk.act('open', { item: 'one' });
      await phone.seesPaper();
      await anotherVotes(1);
      await anotherVotes(2);
      assert.deepEqual(counts, []);
      await phone.votes({ choice: 'a' });
      await seesCount(1); // two are held back
      await anotherVotes(4);
      await seesCount(2);
      await phone.takesUp();
      await anotherVotes(5);
      await anotherVotes(6);
      assert.equal(counts.at(-1), 4);
      await phone.presses('keep');
      await seesCount(4);
    });

    test('without storage says so before the vote, and follows the server when its clock is set', async (t) => {
      const { running, desk } = await hall(t),
        context = await place.context(t);
      await context.raw.addInitScript(() => {
        for (const name of ['localStorage', 'indexedDB']) Object.defineProperty(window, name, { value: null });
      });
      await desk.act('open', { item: 'one' });
      await desk.act('countdown', { item: 'one', seconds: 600 });
      const phone = await Phone.open(context, running, { group: 'tanneries' });
      await phone.sees('the notice', () => !!document.querySelector('[data-state="draft"] [data-notice="memory"]'));
      await phone.page.eval(() => void (Date.now = () => Number(new Date()) - 34 * 60_000));
      await phone.votes({ choice: 'lab' });
      assert.match(await phone.page.eval(() => document.querySelector('[data-time]').textContent), /\b(\d|10):\d\d/);
    });

    test('whose scripts break is shown the way to the plain form', async (t) => {
      const { running, witness } = await hall(t),
        phone = new Phone(await (await place.context(t)).page());
      witness.liesAbout = () => true;
      witness.lies = (_, page) => page.replaceAll('<script>', '<script>@@');
      await phone.page.open(running.address('phone', { port: witness.port }));
      await phone.click('#floor a');
      await phone.sees('the plain form', (path) => location.pathname === path, `/plain/${running.code}`);
    });
  },
  ['chromium'],
);

inEachEngine(
  'a phone at a full server',
  (place) => {
    test('says that the server is full, and joins by itself later', async (t) => {
      const running = await server(t, agenda()),
        page = await (await place.context(t)).page(),
        bye = JSON.stringify({ type: 'bye', reason: 'full', text: 'Sample: the server is full', retry_ms: 200 });
      let is_full = true;
      await page.raw.routeWebSocket(/\/ws\//u, async (socket) => {
        if (!is_full) return void socket.connectToServer();
        socket.send(bye);
        await socket.close({ code: 4503 });
      });
      await page.raw.route(/\/api\/workshops\//u, (route) => (is_full ? route.abort() : route.continue()));
      await page.open(running.address('phone', { lang: 'en' }));
      const text = () => page.eval(() => document.body.innerText);
      await until('the reason is shown', async () => (await text()).includes('Sample: the server is full'));
      assert.doesNotMatch(await text(), /Connection lost/u);
      is_full = false;
      await until('the phone has joined', async () => !(await text()).includes('is full'));
    });
  },
  ['chromium'],
);
