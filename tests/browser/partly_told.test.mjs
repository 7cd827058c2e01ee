// Results of which a page has only a part, because they are long or move in steps: it says so, and has all of them in the end.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { books } from '../../web/words/books.js';
import { kindsAgenda } from './room/kinds.mjs';
import { Desk, Phone, Stage } from './room/people.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const said = books.get('ar');
const reads = (person, text, wanted = true) =>
  person.sees(`"${text}": ${wanted}`, ([words, is]) => document.body.innerText.includes(words) === is, [text, wanted]);

inEachEngine(
  'a result that is partly told',
  (place) => {
    test('of 300 ideas comes whole to wall and desk, once, also over a link that fails, and to nobody else', async (t) => {
      const ideas = {
        id: 'ideas',
        kind: 'vote',
        as: 'cards',
        title: 'ما الذي ينقص؟',
        method: 'words',
        params: { max_words: 3 },
      };
      const running = await server(t, {
          sawt: 1,
          sample: true,
          title: 'يوم التخطيط',
          languages: ['ar'],
          items: [ideas],
        }),
        byWire = await facilitator(t, running),
        round = (query, key) =>
          running.get(`/api/workshops/${running.code}/round?item=ideas&${query}`, key).then(JSON.parse);
      await assert.rejects(round('role=stage', running.keys.stage), / 404 /);
      await byWire.act('open', { item: 'ideas' });
      const crowd = await voters(t, running, Array(100).fill(null));
      crowd.forEach((voter, at) =>
        voter.cast('ideas', { words: [0, 1, 2].map((n) => `فكرة للتجربة عن الجلود والأحذية ${3 * at + n}`) }),
      );
      await Promise.all(crowd.map((voter) => voter.settled()));

      const context = await place.context(t),
        [stage, desk] = [await Stage.open(context, running), await Desk.open(context, running)];
      let fetched = 0,
        letThrough;
      const gate = new Promise((open) => (letThrough = open));
      await stage.page.raw.route('**/round?*', async (route) => {
        fetched += 1;
        await gate;
        await route.continue();
      });
      await desk.page.raw.route('**/round?*', (route) => route.abort());
      await byWire.act('close', { item: 'ideas' });
      await reads(desk, said.pages.whole_coming);
      await desk.page.raw.unroute('**/round?*');
      await desk.sees('nothing is left out', () => !document.querySelector('[data-part="untold"]'));

      for (const key of [undefined, running.keys.stage]) await assert.rejects(round('', key), / 401 /);
      assert.equal((await round('role=stage', running.keys.facilitator)).result, undefined);
      await byWire.act('reveal', { item: 'ideas' });
      await byWire.act('freeze');
      await stage.sees('a part is frozen', () => !!document.querySelector('#wall[data-frozen] .card'));
      letThrough();
      const hasAll = () => stage.sees('a card for each idea', () => document.querySelectorAll('.card').length === 300);
      await hasAll();
      await byWire.act('show', { view: 'black' });
      await stage.shows({ view: 'black' });
      await byWire.act('show', { view: 'item' });
      await hasAll();
      assert.equal(fetched, 1);
      assert.ok(byWire.connection.messages.every((message) => Buffer.byteLength(JSON.stringify(message)) <= 32 * 1024));
    });

    test('of a live vote is said to lag on wall and phone, until the close', async (t) => {
      const running = await server(t, { ...kindsAgenda({ results: 'live' }), settings: { group_limit: 5 } }),
        byWire = await facilitator(t, running),
        stage = await Stage.open(await place.context(t), running),
        phone = await Phone.open(await place.context(t), running, { group: 'tanneries' });
      await byWire.act('open', { item: 'plurality' });
      await phone.seesPaper();
      await phone.marks({ choice: 'lab' });
      await phone.presses('send');
      // Each wave ends where a batch fills, so the batches do not depend on when the server counts.
      for (const [wave, ballots] of [
        [4, 5],
        [5, 10],
      ]) {
        for (const voter of await voters(t, running, Array(wave).fill('tanneries')))
          voter.cast('plurality', { choice: 'lab' });
        await byWire.connection.waitFor('a step', (message) => message.type === 'tally' && message.ballots === ballots);
      }
      const coverage = said.result.chart_covers.replace('{shown}', '5').replace('{cast}', '10');
      for (const person of [stage, phone]) await reads(person, `${coverage} ${said.result.rest_at_close}`);
      await phone.sees('my vote is not marked', () => !document.querySelector('.figure [data-mine]'));
      await byWire.act('close', { item: 'plurality' });
      for (const person of [stage, phone]) await reads(person, coverage, false);
      await phone.sees('my vote is marked', () => !!document.querySelector('.figure [data-mine]'));
    });
  },
  ['chromium'],
);
