// Results of which a page has only a part, because they are long: it says so, and has all of them in the end.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { books } from '../../web/words/books.js';
import { Desk, Stage } from './room/people.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const said = books.get('ar');
const reads = (person, text) => person.sees(`"${text}"`, (words) => document.body.innerText.includes(words), text);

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
  },
  ['chromium'],
);
