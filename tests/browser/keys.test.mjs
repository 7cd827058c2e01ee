// The keys of desk, wall and records stay with the pages: the address bar may be mirrored to a projector, and the hall's Wi-Fi has
// listeners.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { request } from '../support/http.mjs';
import { agenda } from './room/agenda.mjs';
import { Listener } from './room/listener.mjs';
import { Desk, Phone, Records, Stage } from './room/people.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';
import { Witness } from './room/witness.mjs';

const addressOf = (person) => person.page.eval(() => location.href);

async function listened(t) {
  const running = await server(t, agenda()),
    listener = await Listener.open(running.port);
  atEnd(t, () => listener.close());
  const { pages } = (await facilitator(t, running)).connection.messages.find(({ type }) => type === 'welcome');
  const keys = [
    running.ready.admin_key,
    ...Object.values(running.keys),
    new URL(pages.tablet.url).hash.slice('#tablet='.length),
  ];
  return { running, listener, keys, at: { port: listener.port } };
}

inEachEngine('keys', (place) => {
  test('leave the address, and a reload and the address without them go on working', async (t) => {
    const running = await server(t, agenda()),
      context = await place.context(t);
    const desk = await Desk.open(context, running);
    assert.equal(new URL(await addressOf(desk)).hash, '');
    await desk.page.reload();
    await desk.sees('the desk is there again', () => document.body.dataset.view === 'cockpit');
    const links = await desk.page.eval(() => [...document.querySelectorAll('a[href]')].map(({ href }) => href));
    assert.ok(links.some((link) => link.endsWith(`/stage/${running.code}`)));
    assert.deepEqual(
      links.filter((link) => link.includes('#')),
      [],
      'and stand in no link, whose address a browser shows',
    );

    // What the desk handed on is enough for the other pages of this browser.
    const wall = new Stage(await context.page());
    await wall.page.open(running.address('stage').split('#')[0]);
    await wall.shows({ view: 'join' });
    const records = new Records(await context.page());
    await records.page.open(running.address('records').split('#')[0]);
    await records.sees('the records are there', () => document.body.dataset.view === 'records');

    const stranger = new Desk(await (await place.context(t)).page());
    await stranger.page.open(running.address('desk').split('#')[0]);
    await stranger.sees('without a key there is no desk', () => document.body.dataset.view === 'ended');
  });

  test('are not heard, and neither is anything else that staff and the projector are told', async (t) => {
    const { running, listener, keys, at } = await listened(t),
      context = await place.context(t);
    const desk = await Desk.open(context, running, at),
      wall = await Stage.open(context, running, at),
      records = await Records.open(context, running, at);
    await desk.opens('one');
    await wall.shows({ item: 'one', status: 'open' });
    await desk.closes();
    await records.sees('the records are there', () => document.body.dataset.view === 'records');
    await records.click('[data-act="check"]');
    await records.sees('the log came, and was counted', () => !!document.querySelector('[data-check="right"]'));
    const lobby = new Desk(await context.page());
    await lobby.page.open(running.startPageUrl().replace(`:${running.port}/`, `:${listener.port}/`));
    await lobby.sees('the lobby lists the workshop', () => !!document.querySelector('[data-act="enter"]'));
    await lobby.click('[data-act="enter"]');
    await lobby.sees('and leads to its desk', () => document.body.dataset.view === 'cockpit');

    const heard = listener.heard();
    assert.ok(heard.includes('"type":"key"') && heard.includes('log.jsonl'), 'the listener hears what is said');
    assert.doesNotMatch(heard, /"type":"(hello|welcome|change|tally|room|receipt)"/);
    assert.deepEqual(
      keys.filter((key) => heard.includes(key)),
      [],
    );

    // A request that was overheard is of no use to whoever repeats it.
    const [, path, ticket] = /GET (\S+log\.jsonl) [\s\S]*?authorization: (Box \S+)/i.exec(heard) ?? [];
    const again = await fetch(`http://127.0.0.1:${running.port}${path}`, { headers: { authorization: ticket } });
    assert.equal(again.status, 400);
  });

  test('with a long code the picture lets a phone in, and the six digits do not', async (t) => {
    const running = await server(t, { ...agenda(), settings: { long_code: true } }),
      desk = await facilitator(t, running),
      witness = await Witness.open(running.port);
    atEnd(t, () => witness.close());
    const wall = await Stage.open(await place.context(t), running);
    await wall.shows({ view: 'join' });
    await wall.sees(
      'the wall asks nobody to type',
      () => !!document.querySelector('.join-scan .qr') && !document.querySelector('.join-code'),
    );
    await desk.act('open', { item: 'one' });
    const phone = await Phone.open(await place.context(t, { touch: true }), running, { lang: 'en' });
    await phone.sees('the phone says what to do', () =>
      document.body.innerText.includes('with the six-digit code alone'),
    );
    await phone.page.open(running.address('phone', { port: witness.port }) + new URL(desk.welcome.join.url).search);
    await phone.joins('tanneries');
    await phone.seesView('vote');
    witness.breakSockets();
    await phone.votes({ choice: 'lab' });
    await phone.opensReceipts();
    assert.deepEqual(
      (await phone.verdicts()).map(([, verdict]) => verdict),
      ['found'],
    );
  });

  test('are changed at the desk once somebody has seen one: the old ones are out at once, and after a restart', async (t) => {
    const { running, listener, keys, at } = await listened(t);
    const desk = await Desk.open(await place.context(t), running, at),
      other = await Desk.open(await place.context(t), running),
      wall = await Stage.open(await place.context(t), running),
      phone = await Phone.open(await place.context(t, { touch: true }), running, { group: 'tanneries' });
    await wall.shows({ view: 'join' });
    await desk.click('[data-act="addresses"]');
    await desk.click('[data-dialog="addresses"] summary');
    await desk.click('[data-act="new-keys"]');
    await desk.click('[data-act="new-keys-sure"]');
    await other.sees('another desk is told why it ends', () => !!document.querySelector('[data-reason="key-changed"]'));
    await wall.sees('and the wall says where its new address is', () =>
      /الميسّر/.test(document.querySelector('.sentence:not([hidden]), [data-mark="link"]:not([hidden])')?.textContent),
    );
    await desk.sees(
      'the desk is back with the new addresses',
      () => document.body.dataset.view === 'cockpit' && !!document.querySelector('[data-dialog="addresses"]'),
    );
    const old = await request(running, `/api/workshops/${running.code}/log.csv`, { key: running.keys.organiser });
    assert.equal(old.status, 401);

    const [{ keys: fresh }] = await running.workshops();
    assert.equal(new Set([...Object.values(fresh), ...keys]).size, 3 + keys.length);
    assert.ok(
      !Object.values(fresh).some((key) => listener.heard().includes(key)),
      'who has the old key does not hear the new one',
    );
    await running.kill();
    await running.restart();
    assert.deepEqual((await running.workshops())[0].keys, fresh);
    await desk.sees('the desk comes back by itself', () => document.body.dataset.view === 'cockpit');
    await desk.page.eval(() => document.querySelector('dialog')?.close());
    await desk.opens('one');
    await phone.votes({ choice: 'lab' });
  });

  test('that are sent all the same are heard, so the listener can hear', async (t) => {
    const { running, listener, keys } = await listened(t);
    await request(listener, `/api/workshops/${running.code}/log.csv`, { key: running.keys.organiser });
    assert.deepEqual(
      keys.filter((key) => listener.heard().includes(key)),
      [running.keys.organiser],
    );
  });
});
