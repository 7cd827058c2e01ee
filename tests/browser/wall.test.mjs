// What is on the wall is the room's and no window's: it is turned from the desk, from a second desk and from the wall's own window, all
// of them agree, and so does a server that was started again. The desk sees it in a small picture, which is the wall's own page.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agenda } from './room/agenda.mjs';
import { Desk, Stage } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { arrivesInConsole, backToStart } from './room/start_page.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

/** More options than a wall holds at once. */
const long = () => {
  const whole = agenda(),
    one = whole.items.find(({ id }) => id === 'one');
  one.options = Array.from({ length: 26 }, (_, at) => ({ id: `o${at + 1}`, text: `Project number ${at + 1}` }));
  return whole;
};

inEachEngine(
  'the wall',
  (place) => {
    test('is turned from the desk, and a second desk, a second wall and a restart agree', async (t) => {
      const running = await server(t, long());
      const context = await place.context(t);
      const desk = await Desk.open(context, running);
      await desk.sees('the desk says that no wall is open', () => !!document.querySelector('.wall-none'));
      const stage = await Stage.open(context, running);
      await desk.sees('the desk knows of the wall', () => !document.querySelector('.wall-none'));
      const byWire = await facilitator(t, running);
      await byWire.act('open', { item: 'one' });
      await byWire.act('reveal', { item: 'one' });
      await byWire.act('close', { item: 'one' });
      await stage.shows({ view: 'closed', item: 'one' });

      await desk.presses('page-next');
      await stage.seesPage(2);
      await desk.presses('face-table');
      await desk.presses('wall-theme');
      await desk.picks('[data-act="wall-language"]', 'en');
      const looks = (who) =>
        who.sees(
          'the wall is an English table in the dark',
          () =>
            document.querySelector('.results')?.dataset.face === 'table' &&
            document.documentElement.lang === 'en' &&
            document.documentElement.dataset.theme === 'dark',
        );
      await looks(stage);
      await desk.presses('page-next');
      await stage.seesPage(2);

      const second = await Desk.open(await place.context(t), running);
      const late = await Stage.open(await place.context(t), running);
      const agree = async () => {
        await looks(late);
        await late.seesPage(2);
        await second.sees(
          'the second desk has the same switches',
          () =>
            document.querySelector('[data-act="face-table"]')?.ariaPressed === 'true' &&
            document.querySelector('[data-act="wall-theme"]')?.ariaPressed === 'true' &&
            document.querySelector('[data-act="wall-language"]')?.value === 'en' &&
            /2/.test(document.querySelector('.wall-page').textContent),
        );
      };
      await agree();
      await running.kill();
      await running.restart();
      await late.page.reload();
      await second.page.reload();
      await agree();
    });

    test('leaves it to the desk to say that a long live result comes whole at the close', async (t) => {
      const options = Array.from({ length: 200 }, (_, at) => ({ id: `o${at}`, text: `Project number ${at + 1}` })),
        item = { id: 'one', kind: 'vote', title: 'Projects', method: 'score', params: { min: 1, max: 5 }, options },
        whole = { ...agenda(), settings: { group_limit: 2 }, items: [{ ...item, results: 'live' }] },
        running = await server(t, whole),
        context = await place.context(t),
        stage = await Stage.open(context, running),
        desk = await Desk.open(context, running),
        byWire = await facilitator(t, running),
        [voter] = await voters(t, running, [whole.groups[0].id]);
      await stage.setsLanguage('en');
      await byWire.act('open', { item: 'one' });
      voter.cast('one', { scores: Object.fromEntries(options.map(({ id }, at) => [id, 1 + (at % 5)])) });
      await voter.settled();
      await stage.showsTurnout(1, 1);
      await desk.sees('it is short', () => !!document.querySelector('[data-part=untold]'));
      await byWire.act('close', { item: 'one' });
      await desk.sees('it is whole', () => !document.querySelector('[data-part=untold]'));
    });

    test('has the same next step at its own window as the desk has', async (t) => {
      const running = await server(t, agenda());
      const context = await place.context(t);
      const desk = await Desk.open(context, running);
      const stage = await Stage.open(context, running);
      await stage.shows({ view: 'join' });
      const goesOn = async (key, facts) => {
        await new Promise((rested) => setTimeout(rested, 350)); // a hand, not a bounce
        await stage.page.press(key);
        await stage.shows(facts);
      };
      await goesOn('PageDown', { item: 'welcome' });
      await goesOn('Space', { item: 'one' });
      await goesOn('PageDown', { item: 'one', status: 'open' });
      await goesOn('Space', { item: 'one', status: 'open' });
      await stage.sees('the wall asks again before the vote closes', () =>
        document.querySelector('[data-mark="hint"]:not([hidden])')?.textContent.trim(),
      );
      await goesOn('PageDown', { item: 'one', status: 'closed' });
      await goesOn('PageUp', { item: 'welcome' });
      await desk.sees('the desk went along', () => !!document.querySelector('[data-item-now="welcome"]'));

      // Where no desk is open beside it, the wall says why nothing happens.
      const alone = await Stage.open(await place.context(t), running);
      await alone.shows({ item: 'welcome' });
      await alone.page.press('Space');
      await alone.sees('the wall says where one goes on', () =>
        document.querySelector('[data-mark="hint"]:not([hidden])')?.textContent.trim(),
      );
      assert.equal(await alone.isShowing({ item: 'welcome' }), true);
    });

    test('moves to a new workshop of the same browser, unless somebody has joined its own', async (t) => {
      const running = await server(t, agenda()),
        context = await place.context(t),
        stage = await Stage.open(context, running),
        desk = new Desk(await context.page());
      async function creates(title) {
        await backToStart(desk, running);
        await desk.click('[data-act="blank"]');
        await desk.page.type('[data-field="title"]', title);
        await desk.click('[data-act="new-workshop"]');
        return arrivesInConsole(desk, running);
      }
      await stage.shows({ view: 'join' });
      const { code } = await creates('Today');
      await stage.sees('the projector has moved', () => document.title.includes('Today'));
      await voters(t, running, [null]);
      await stage.sees('somebody has joined', () => document.querySelector('[data-connected="1"]') !== null);
      await creates('Tomorrow');
      assert.equal(await stage.page.eval(() => location.pathname), `/stage/${code}`);
    });

    test('stands at the desk with all results of ten options, on a small laptop', async (t) => {
      const whole = agenda(),
        one = whole.items.find(({ id }) => id === 'one');
      one.options = Array.from({ length: 10 }, (_, at) => ({ id: `o${at + 1}`, text: `مشروع مشترك رقم ${at + 1}` }));
      const running = await server(t, whole);
      const desk = await Desk.open(await place.context(t), running);
      await desk.page.viewport(1366, 768);
      const byWire = await facilitator(t, running);
      await byWire.act('open', { item: 'one' });
      (await voters(t, running, ['tanneries']))[0].cast('one', { choice: 'o1' });
      await desk.sees('ten hidden results are in sight', () => {
        const rows = [...document.querySelectorAll('.live .bar[data-count]')],
          { bottom } = document.querySelector('.now-main').getBoundingClientRect();
        return rows.length === 10 && rows.every((row) => row.getBoundingClientRect().bottom <= bottom);
      });
      await byWire.act('reveal', { item: 'one' });
      await byWire.act('close', { item: 'one' });
      await desk.sees('the picture is the wall itself', () => {
        const inside = document.querySelector('.wall-picture').contentDocument;
        return inside.querySelectorAll('#scene [data-option]').length >= 10;
      });
    });
  },
  few('chromium'),
);
