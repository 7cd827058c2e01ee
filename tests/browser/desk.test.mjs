// The facilitator's hands: the clicker and the keys on an Arabic board, a pasted list that is open in a moment, and a
// stage that comes back after a reload as it was.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { agenda } from './room/agenda.mjs';
import { addsItem, editsItem, entersMode, pastes, saves, unfolds } from './room/editor.mjs';
import { Desk, Phone, Stage } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

inEachEngine('the desk', (place) => {
  test('obeys a clicker, and letters by their place on an Arabic board', async (t) => {
    const running = await server(t, agenda());
    const desk = await Desk.open(await place.context(t), running);
    const stage = await Stage.open(await place.context(t), running);
    await desk.strikes('PageDown');
    await stage.shows({ view: 'slide', item: 'welcome' });
    await desk.keyUntil({ key: 'PageDown', code: 'PageDown' }, () => stage.isShowing({ item: 'one' }));
    await desk.keyUntil({ key: 'PageUp', code: 'PageUp' }, () => stage.isShowing({ item: 'welcome' }));
    await desk.setsLanguage('ar');
    // In Arabic the page runs to the left, and so does "on".
    await desk.keyUntil({ key: 'ArrowLeft', code: 'ArrowLeft' }, () => stage.isShowing({ item: 'one' }));
    await desk.keyUntil({ key: 'ز', code: 'Period' }, () => stage.isShowing({ view: 'black' }));
    await desk.keyUntil({ key: 'ز', code: 'Period' }, () => stage.isShowing({ item: 'one', view: 'hidden' }));
    await desk.keyUntil({ key: ' ', code: 'Space' }, () => stage.isShowing({ status: 'open' }));
    await desk.keyUntil({ key: 'ق', code: 'KeyR' }, () => stage.isShowing({ view: 'results' }));
    await desk.keyUntil({ key: 'ض', code: 'KeyQ' }, () =>
      stage.page.eval(() => !!document.querySelector('.qr-card')?.getClientRects().length),
    );
    await desk.keyUntil({ key: 'ؤ', code: 'KeyC', stays: true }, () =>
      desk.page.eval(() => !!document.querySelector('[data-act="cancel-close"]')),
    );
    assert.equal(await stage.isShowing({ status: 'open' }), true, 'one press does not close a vote');
    await desk.keyUntil({ key: 'ؤ', code: 'KeyC' }, () => stage.isShowing({ status: 'closed' }));
    await desk.setsLanguage('en');
    await desk.keyUntil({ key: 'ArrowRight', code: 'ArrowRight' }, () => stage.isShowing({ item: 'several' }));
  });

  test('scrolls a long agenda to the current item, but keeps the controls in sight on a tablet', async (t) => {
    const items = Array.from({ length: 40 }, (_, at) => ({ id: `s${at}`, kind: 'slide', title: `Slide ${at}` })),
      running = await server(t, { ...agenda(), items }),
      byWire = await facilitator(t, running),
      desk = await Desk.open(await place.context(t), running);
    for (const [width, item] of [
      [1100, 's39'],
      [1100, 's0'],
      [820, 's38'],
    ]) {
      await desk.page.viewport(width, 700);
      await desk.sees('the window is resized', (wanted) => innerWidth === wanted, width);
      await byWire.act('show', { item });
      const seen = await desk.sees(
        `${item} is the current item`,
        (id) => {
          const row = document.querySelector(`.agenda [aria-current][data-item="${id}"]`)?.getBoundingClientRect(),
            list = document.querySelector('.agenda-list').getBoundingClientRect();
          return row && { scrollY, in_list: row.top >= list.top - 1 && row.bottom <= list.bottom + 1 };
        },
        item,
      );
      assert.deepEqual(seen, { scrollY: 0, in_list: true }, item);
    }
  });

  test('makes an open vote of a pasted list, and keys that are typed do nothing else', async (t) => {
    const running = await server(t, agenda());
    const desk = await Desk.open(await place.context(t), running);
    const stage = await Stage.open(await place.context(t), running);
    const phone = await Phone.open(await place.context(t), running, { group: 'designers' });
    const id = await addsItem(desk);
    await desk.page.type('[data-field="question"]', 'What is r?');
    await pastes(desk, '[data-field="options"]', '1. brick b\n2. cork c.\n3. قماش');
    await desk.click('[data-act="purpose-selection"]');
    await unfolds(desk, 'rules');
    await desk.click('[data-field="seats"]'); // WebKit's driver would type without a click
    await desk.page.press('2');
    const seats = await desk.page.eval(() => document.querySelector('[data-field="seats"]').value);
    assert.equal(seats, '2', 'a number that is typed takes the place of the old one');
    await saves(desk);
    await entersMode(desk, 'present');
    await desk.opens(id);
    await stage.shows({ view: 'results', status: 'open' });
    await phone.seesVote('What is r?');
    assert.deepEqual(
      await phone.page.eval(() => [...document.querySelectorAll('.option-name')].map((name) => name.textContent)),
      ['brick b', 'cork c.', 'قماش'],
    );
    assert.deepEqual(
      await phone.page.eval(() => [...document.querySelectorAll('.option .badge')].map((badge) => badge.textContent)),
      ['1', '2', '3'],
    );
    await desk.strikes('Space');
    await desk.sees('Space asks to close the vote', () => !!document.querySelector('[data-act="cancel-close"]'));
  });

  test('makes a budget of a pasted list of projects and costs', async (t) => {
    const running = await server(t, agenda());
    const desk = await Desk.open(await place.context(t), running);
    await addsItem(desk, 'pb_mes');
    await pastes(desk, '[data-field="options"]', 'Which projects?\n1. Lab; 120 000\n2. ورشة؛ ٤٥٠٠٠\n3. Brand - 30000');
    await desk.sees('it asks for the budget', () => !!document.querySelector('[data-field="budget"][aria-invalid]'));
    await desk.page.type('[data-field="budget"]', '150,000');
    await saves(desk);
    const { what } = (await running.log('jsonl'))
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
      .findLast(({ type }) => type === 'add' || type === 'replace');
    assert.equal(what.title, 'Which projects?');
    assert.deepEqual(
      what.options.map(({ text }) => text),
      ['Lab', { en: 'ورشة' }, 'Brand'],
      'an option belongs to its question’s language, whatever its script',
    );
    assert.equal(what.method, 'pb_mes');
    assert.equal(what.params.budget, 150000);
    assert.deepEqual(what.params.costs, { o1: 120000, o2: 45000, o3: 30000 });
  });

  test('keeps a half-written slide and half-changed groups over a reload', async (t) => {
    const running = await server(t, agenda());
    const desk = await Desk.open(await place.context(t), running);
    const written = async (form, field) => {
      await desk.click(`[data-act="${form}"]`);
      return desk.page.eval((where) => document.querySelector(where).value, `dialog [data-field="${field}"]`);
    };
    await addsItem(desk, 'slide');
    await desk.page.type('[data-field="note"]', 'Coffee at ten');
    await desk.page.reload();
    await desk.sees(
      'the slide is back',
      () => document.querySelector('[data-field="note"]')?.value === 'Coffee at ten',
    );
    await written('workshop', 'title');
    await desk.page.type('[data-dialog="workshop"] [data-field="title"]', '!');
    await desk.page.reload();
    assert.match(await written('workshop', 'title'), /!/);
    await desk.click('[data-dialog="workshop"] [data-act="save"]');
    await desk.sees('the new title is in the head', () =>
      document.querySelector('.head-title').textContent.includes('!'),
    );
  });

  // A hand is aimed at a button before it presses: neither the first ballot nor a result may move it away meanwhile.
  test('keeps each button in its place while the room votes, and nothing changes under a finger', async (t) => {
    const running = await server(t, agenda());
    const desk = await Desk.open(await place.context(t), running);
    const stage = await Stage.open(await place.context(t), running);
    const [first, second] = await voters(t, running, ['tanneries', 'designers']);
    await desk.opens('one');
    await desk.sees('the desk knows of the wall', () => !document.querySelector('.wall-none'));
    const acts = ['close', 'projector-menu', 'more-steps', 'forward'];
    const places = () =>
      desk.page.eval(
        (all) =>
          Object.fromEntries(
            all.map((act) => {
              const { top, left, width, height } = document
                .querySelector(`[data-pane="now"] [data-act="${act}"]`)
                .getBoundingClientRect();
              return [act, [top + height / 2, left + width / 2].map(Math.round)];
            }),
          ),
        acts,
      );
    const counts = (n) =>
      desk.sees(
        `the desk counts ${n}`,
        (wanted) => document.querySelector('[data-part="turnout"]').dataset.voted === String(wanted),
        n,
      );
    const before = await places();
    /** Those that moved by more than a hand misses anyway: words beside them may grow or shrink by a letter. */
    const moved = async () =>
      Object.entries(await places()).filter(([act, place]) =>
        place.some((at, i) => Math.abs(at - before[act][i]) > 10),
      );
    first.cast('one', { choice: 'lab' });
    await counts(1);
    assert.deepEqual(await moved(), [], 'after the first ballot');
    await desk.reveals();
    await stage.showsCounts({ lab: 1, design: 0, training: 0, export: 0 });
    await desk.sees(
      'the picture of the wall has the result',
      () => !!document.querySelector('[data-act="face-table"]'),
    );
    assert.deepEqual(await moved(), [], 'with the result on the wall');

    const touch = (kind) =>
      desk.page.eval(
        (type) =>
          void document
            .querySelector('[data-act="projector-menu"]')
            .dispatchEvent(new PointerEvent(type, { bubbles: true, pointerId: 1 })),
        kind,
      );
    await touch('pointerdown');
    second.cast('one', { choice: 'export' });
    await stage.showsCounts({ lab: 1, design: 0, training: 0, export: 1 });
    assert.equal(await desk.page.eval(() => document.querySelector('[data-part="turnout"]').dataset.voted), '1');
    await touch('pointerup');
    await counts(2);
  });

  test('and the stage come back after a reload as they were', async (t) => {
    const running = await server(t, agenda());
    const desk = await Desk.open(await place.context(t), running);
    const stage = await Stage.open(await place.context(t), running);
    const [voter] = await voters(t, running, ['tanneries']);
    await desk.opens('points');
    voter.cast('points', { points: { lab: 3 } });
    await desk.reveals();
    await stage.showsCounts({ lab: 3, design: 0, training: 0, export: 0 });
    await Promise.all([desk.page.reload(), stage.page.reload()]);
    await stage.showsCounts({ lab: 3, design: 0, training: 0, export: 0 });
    await desk.seesStatus('open');
    assert.equal(await desk.page.eval(() => document.querySelector('[data-item-now]').dataset.itemNow), 'points');
  });

  test('does not open with a wrong key', async (t) => {
    const running = await server(t, agenda());
    const page = await (await place.context(t)).page();
    for (const kind of ['desk', 'records']) {
      await page.open(running.address(kind, { key: running.keys.stage }));
      await until(`${kind} says that the key is wrong`, () =>
        page.eval(() => document.body.dataset.view === 'ended' || !!document.querySelector('[data-reason]')),
      );
      assert.equal(await page.eval((title) => document.body.innerText.includes(title), 'ما الأولوية الأولى؟'), false);
    }
  });
});

inEachEngine(
  'two consoles',
  (place) => {
    test('keep each other’s changes, and the later one is asked about a conflict', async (t) => {
      const running = await server(t, agenda());
      const desk = await Desk.open(await place.context(t), running),
        other = await facilitator(t, running);
      await editsItem(desk, 'one');
      // With one option the vote cannot be saved, so the other console is first.
      for (const id of ['design', 'training', 'export']) {
        await desk.click(`[data-option-row="${id}"] [data-act="remove-row"]`);
        if (id !== 'export') await saves(desk);
      }
      await desk.page.type('[data-field="question"]', '!');
      await other.act('amend', { item: 'one', option: 'lab', text: 'Their lab' });
      const { entry } = await other.act('amend', { item: 'one', text: 'Their question' });
      await desk.sees('the changes have arrived', (last) => Number(document.body.dataset.entry) >= last, entry);
      await desk.click('[data-act="add-row-options"]');
      await desk.page.type('[data-list="options"] li:nth-child(2) textarea', 'Fair');
      await desk.click('[data-act="conflict-theirs"]');
      await saves(desk);
      const entries = (await running.log('jsonl'))
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line));
      const { what } = entries.findLast(({ type }) => type === 'replace');
      assert.deepEqual(
        [
          what.title,
          what.options.find(({ id }) => id === 'lab').text,
          what.options.some(({ text }) => text.ar === 'Fair'),
        ],
        ['Their question', 'Their lab', true],
      );
    });
  },
  few('chromium'),
);
