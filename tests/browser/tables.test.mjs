// Tables write down their projects: the wall shows how far they are, then each project as large as a slide, then the plan.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Desk, Stage } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const SPACE = { key: ' ', code: 'Space' };
const themes = { lab: 'مختبر فحص', school: 'تدريب مهني' };
const agenda = {
  sawt: 1,
  sample: true,
  title: { ar: 'يوم التخطيط', en: 'Strategy day' },
  languages: ['ar', 'en'],
  items: [
    {
      id: 'priorities',
      kind: 'vote',
      title: { ar: 'أولوياتنا', en: 'Our priorities' },
      method: 'approval',
      params: { seats: 2 },
      options: Object.entries(themes).map(([id, text]) => ({ id, text })),
    },
  ],
};
const tables = {
  id: 'tables',
  kind: 'vote',
  title: { ar: 'ماذا نفعل، ومن يقوده؟', en: 'What do we do, and who leads it?' },
  method: 'sheets',
  params: { each: 3, costs: [10000, 50000], money: 'EUR' },
  options: ['lab', 'lab', 'school'].map((id, at) => ({
    id: String(at + 1),
    text: themes[id],
    from: [{ item: 'priorities', round: 1, options: [id] }],
  })),
  carries: 'priorities',
};

inEachEngine(
  'tables that write',
  (place) => {
    test('the wall tells how far each is, the next key shows each project, and the day ends with the plan', async (t) => {
      const running = await server(t, agenda),
        byWire = await facilitator(t, running),
        hall = await voters(t, running, [null, null]);
      const cast = async (item, ballots) => {
        ballots.forEach((ballot, at) => hall[at].cast(item, ballot));
        await Promise.all(hall.map((voter) => voter.settled()));
      };
      await byWire.act('open', { item: 'priorities' });
      await cast('priorities', [{ approve: ['lab', 'school'] }, { approve: ['lab'] }]);
      for (const act of ['close', 'reveal']) await byWire.act(act, { item: 'priorities' });
      await byWire.act('add', { what: tables, after: 'priorities' });
      await byWire.act('open', { item: 'tables' });
      await byWire.act('countdown', { item: 'tables', seconds: 600, then: 'warn' });

      const stage = await Stage.open(await place.context(t), running),
        desk = await Desk.open(await place.context(t), running);
      await stage.shows({ view: 'tables', status: 'open' });
      await cast('tables', [
        { table: '1', after: 0, sheets: [{ what: 'تجهيز المختبر', lead: 'مثال', cost: 'b' }] },
        { table: '3', after: 0, sheets: [{ what: 'دورة من ستة أشهر', by: '2027-01' }] },
      ]);
      await stage.sees('each tile has its answers', () =>
        ['3', '0', '2'].every((count, at) => document.querySelectorAll('.tile')[at]?.dataset.answers === count),
      );
      await stage.seesTextIn('[data-table="1"]', 'تجهيز المختبر');
      await desk.presses('countdown');
      await desk.presses('countdown-more');
      await stage.sees('the tables have five minutes more', () =>
        /^1[45]:/.test(document.querySelector('.clock-digits').textContent),
      );

      for (const act of ['close', 'reveal']) await byWire.act(act, { item: 'tables' });
      await desk.sees('the next step is a project', () => !!document.querySelector('[data-act="turn"]'));
      const shows = (words) =>
        desk.keyUntil(SPACE, () =>
          stage.page.eval((text) => document.querySelector('.poster h1')?.textContent === text, words),
        );
      await shows('تجهيز المختبر');
      await shows('دورة من ستة أشهر');
      await desk.keyUntil(SPACE, () => stage.isShowing({ view: 'plan' }));
      await stage.sees('the plan is there', () => document.querySelectorAll('.objective').length === 2);
      assert.deepEqual(
        await stage.page.eval(() => [...document.querySelectorAll('.project-what')].map((node) => node.textContent)),
        ['تجهيز المختبر', 'دورة من ستة أشهر'],
      );
      await desk.keyUntil({ key: 'p', code: 'KeyP' }, () => stage.isShowing({ view: 'tables' }));
      await desk.presses('show-plan');
      await stage.shows({ view: 'plan' });
      await desk.sees(
        'the button is on',
        () => document.querySelector('[data-act="show-plan"]').ariaPressed === 'true',
      );
    });
  },
  few('chromium'),
);
