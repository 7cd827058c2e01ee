// A ballot that needs no explanation: what a tap does, what Submit asks, and that nothing moves under a finger.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaWith, itemOf } from './phone/forms.mjs';
import { applyView, faultsOf } from './phone/layout.mjs';
import { prioritiesAgenda } from './phone/priorities.mjs';
import { violations } from './room/axe.mjs';
import { storedBallots } from './room/ballots.mjs';
import { Link } from './room/link.mjs';
import { Phone } from './room/phone.mjs';
import { settle } from './room/settle.mjs';
import { few } from './room/sampling.mjs';
import { atEnd, facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const SLIDE = { id: 'slide', kind: 'slide', title: 'A slide' };
const QUESTION = { ar: 'ما الذي يبدأ به قطاعنا؟', en: 'What should our sector do first?' };
const LONG_OPTION = {
  ar: 'مختبر مشترك تفحص فيه الورش الصغيرة جلودها وفق المواصفات',
  en: 'A shared laboratory in which small workshops can test their leather',
};

/** An open vote whose question is also the workshop's title, as the start page makes it. */
async function openVote(t, name, { first_option = LONG_OPTION, more_items = [], ...change } = {}) {
  const item = { ...itemOf(name), title: QUESTION, ...change };
  item.options[0].text = first_option;
  const running = await server(t, { ...agendaWith(), title: QUESTION, groups: [], items: [item, ...more_items] }),
    desk = await facilitator(t, running);
  await desk.act('open', { item: name });
  return { running, desk };
}

async function newPhone(place, t, look) {
  const phone = new Phone(await (await place.context(t, look)).page());
  await phone.page.viewport(360, 640);
  await settle(phone.page);
  return phone;
}

async function phoneAt(place, t, running, { lang = 'en', touch = false } = {}) {
  const phone = await newPhone(place, t, { touch });
  await phone.page.open(running.address('phone', { lang }));
  await phone.isKnown();
  await phone.seesPaper();
  return phone;
}

/** Holds back the requests that match. @returns {Promise<() => void>} lets them through */
async function holdBack(phone, pattern) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await phone.page.raw.route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

/** Where the matching elements are on the screen. */
const boxesOf = (phone, selector = '.option') =>
  phone.page.eval(
    (wanted) =>
      [...document.querySelectorAll(wanted)].map((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return [x, y, width, height].map(Math.round);
      }),
    selector,
  );

/** A page scrolls by whole pixels, so one pixel is allowed. */
async function assertStill(phone, before, selector) {
  const now = await boxesOf(phone, selector),
    rounded = now.map((box, at) =>
      box.map((edge, side) => (Math.abs(edge - before[at]?.[side]) <= 1 ? before[at][side] : edge)),
    );
  assert.deepEqual(rounded, before);
}

const textOf = (phone, selector = 'body') =>
  phone.page.eval((wanted) => document.querySelector(wanted).innerText, selector);
const ballotsIn = async (running) => (await storedBallots(running)).map(({ ballot }) => ballot);
const seesResultsModule = (phone) =>
  phone.sees('the results module has come', () => !!document.querySelector('.position'));

inEachEngine(
  'a field for points',
  (place) => {
    test('replaces its number with the typed one', async (t) => {
      const { running } = await openVote(t, 'allocation'),
        phone = await phoneAt(place, t, running),
        field = '[data-option="lab"] input[data-points]';
      for (const digit of ['5', '3']) {
        await phone.click(field);
        await phone.page.typeAtCursor(`${digit}\n`);
        assert.equal(await phone.valueIn(field), digit);
      }
    });
  },
  few('chromium', 'webkit'),
);

inEachEngine('a ballot with steppers', (place) => {
  test('is filled in and submitted by keyboard alone', async (t) => {
    const { running } = await openVote(t, 'dots', { params: { dots: 1 } }),
      phone = await phoneAt(place, t, running);
    /** Tab until the control has the focus, and then Enter. */
    async function pressOn(selector) {
      const hasFocus = () => phone.page.eval((wanted) => document.activeElement.matches(wanted), selector);
      for (let tabs = 0; tabs < 30 && !(await hasFocus()); tabs++) await phone.page.press('Tab');
      assert.ok(await hasFocus(), selector);
      await phone.page.press('Enter');
    }
    await pressOn('[data-option="design"] [data-action="plus"]');
    await phone.seesTextIn('[data-left]', '0 points left');
    await pressOn('[data-action="send"]');
    await phone.seesState('counted');
    assert.deepEqual(await ballotsIn(running), [{ points: { design: 1 } }]);
  });

  test('gives a point for a click on the text, and none for one on the count', async (t) => {
    const { running } = await openVote(t, 'dots'),
      phone = await phoneAt(place, t, running);
    for (const part of ['[data-option="lab"] [data-points]', '[data-option="design"] .option-name']) {
      const [[x, y, width, height]] = await boxesOf(phone, part);
      await phone.page.clickAt(x + width / 2, y + height / 2);
    }
    await phone.seesTextIn('[data-option="design"] [data-points]', '1');
    assert.deepEqual(await phone.marked(), { design: 1 });
  });
});

inEachEngine(
  'a ballot with points',
  (place) => {
    for (const name of ['dots', 'allocation', 'quadratic'])
      test(`takes a tap on a card's text and margins, and nothing moves (${name})`, async (t) => {
        const { running } = await openVote(t, name),
          phone = await phoneAt(place, t, running, { touch: true }),
          before = await boxesOf(phone),
          [x, y, width, height] = before[0],
          given = () => phone.page.eval(() => document.querySelector('[data-left]').textContent),
          seen = [await given()];
        for (const spot of [
          [x + 8, y + 8],
          [x + width / 3, y + height / 2],
          [x + width / 3, y + height - 3],
        ]) {
          await phone.page.raw.touchscreen.tap(...spot);
          await phone.sees(
            'the tap counts',
            (was) => document.querySelector('[data-left]').textContent !== was,
            seen.at(-1),
          );
          seen.push(await given());
          await assertStill(phone, before);
        }
        await phone.page.raw.tap('[data-option="lab"] [data-action="minus"]');
        await phone.seesTextIn('[data-left]', seen.at(-2));
      });

    for (const name of ['dots', 'quadratic'])
      test(`gives no point for a tap on the count, on a disabled minus or just beside it (${name})`, async (t) => {
        const { running } = await openVote(t, name, { params: name === 'dots' ? { dots: 5 } : { credits: 20 } }),
          phone = await phoneAt(place, t, running, { touch: true }),
          targets = await boxesOf(phone, '[data-option="design"] :is([data-action="minus"], [data-points])');
        assert.equal(targets.length, 2);
        for (const [x, y, width, height] of targets) {
          await phone.page.raw.touchscreen.tap(x + width / 2, y + height / 2);
          await phone.page.raw.touchscreen.tap(x + width / 2, y + 3);
          await phone.page.raw.touchscreen.tap(x + 2, y + height - 3);
        }
        const [[minus_x, minus_y, minus_width, minus_height], [count_x]] = targets;
        for (const gap of [6, 20])
          await phone.page.raw.touchscreen.tap(
            minus_x < count_x ? minus_x - gap : minus_x + minus_width + gap,
            minus_y + minus_height / 2,
          );
        await phone.marks({ points: { lab: 1 } });
        assert.deepEqual(await phone.marked(), { lab: 1 });
      });

    test('puts the stepper below a long option, and beside a short one', async (t) => {
      const { running } = await openVote(t, 'dots'),
        phone = await phoneAt(place, t, running);
      async function isBelow(id) {
        const [[, top, , height], [, stepper]] = await boxesOf(
          phone,
          `[data-option="${id}"] :is(.option-text, .stepper)`,
        );
        return stepper >= top + height - 1;
      }
      assert.deepEqual([await isBelow('lab'), await isBelow('design')], [true, false]);
    });

    for (const lang of ['ar', 'en'])
      test(`shows its question, its rules and six of nine options, or one with text at 200% (${lang})`, async (t) => {
        const running = await server(t, prioritiesAgenda()),
          desk = await facilitator(t, running),
          phone = await newPhone(place, t);
        await phone.page.open(running.address('phone', { lang }));
        await phone.sees('the font has come', (is_needed) => !is_needed || document.fonts.size > 0, lang === 'ar');
        await desk.act('open', { item: 'priorities' });
        await phone.seesPaper();
        for (const [percent, least_options] of [
          [100, 6],
          [200, 1],
        ]) {
          await applyView(phone, { width: 360, height: 640, percent, lang, theme: 'light' });
          assert.deepEqual(await faultsOf(phone.page, { least_options }), [], `${percent}%`);
          const [[, first_option]] = await boxesOf(phone),
            lines = await boxesOf(phone, 'h1, .rule:not([hidden])');
          assert.equal(lines.length, 2);
          assert.ok(lines[0][1] < 24, 'no bar is above the question');
          for (const [, y, , height] of lines) assert.ok(y >= 0 && height > 0 && y + height <= first_option);
          const header_paint = await phone.page.eval(
            () => getComputedStyle(document.querySelector('#head')).backgroundColor,
          );
          assert.equal(header_paint, 'rgba(0, 0, 0, 0)', 'nothing covers the question');
        }
      });

    test('gives no point when it is scrolled', async (t) => {
      const { running } = await openVote(t, 'dots'),
        phone = await phoneAt(place, t, running, { touch: true }),
        [x, y] = (await boxesOf(phone))[3],
        touch = (type, ...touchPoints) => phone.page.protocol.send('Input.dispatchTouchEvent', { type, touchPoints });
      await touch('touchStart', { x: x + 100, y: y + 20 });
      for (const distance of [20, 40, 60]) await touch('touchMove', { x: x + 100, y: y + 20 - distance });
      await touch('touchEnd');
      await phone.sees('the page has scrolled', () => scrollY > 0);
      await settle(phone.page);
      assert.deepEqual(await phone.marked(), {});
    });

    test('says how to choose, and asks before it submits unused points', async (t) => {
      const { running } = await openVote(t, 'dots'),
        phone = await phoneAt(place, t, running);
      await phone.presses('send');
      assert.equal(await textOf(phone, '.hint'), 'First tap an option that you want to support.');
      await phone.marks({ points: { lab: 1 } });
      await phone.presses('send');
      assert.equal(await textOf(phone, '.dock'), 'You still have 4 points.\n\nSubmit anyway\nUse the rest');
      assert.deepEqual(await violations(phone.page), []);
      await phone.presses('use-rest');
      assert.match(await textOf(phone, '.dock'), /^4 points left\s+Submit vote$/);
      await phone.presses('send');
      await phone.presses('confirm');
      await phone.seesState('counted');
      await phone.takesUp();
      await phone.marks({ points: { lab: 2, design: 2 } });
      await phone.presses('send');
      await phone.seesState('counted');
      assert.deepEqual(await ballotsIn(running), [{ points: { lab: 1 } }, { points: { design: 2, lab: 3 } }]);
    });

    test('does not ask in the last seconds', async (t) => {
      const { running, desk } = await openVote(t, 'dots'),
        phone = await phoneAt(place, t, running);
      await phone.marks({ points: { lab: 1 } });
      await desk.act('countdown', { item: 'dots', seconds: 12 });
      await phone.seesTextIn('.hint', 'not submitted yet');
      await phone.presses('send');
      await phone.seesState('counted');
    });

    test('shows its question once, and a whole long option with text at 200%', async (t) => {
      const { running } = await openVote(t, 'dots', { results: 'live' }),
        phone = await phoneAt(place, t, running);
      for (const lang of ['ar', 'en']) {
        await applyView(phone, { width: 360, height: 640, percent: 200, lang, theme: 'light' });
        assert.deepEqual(await faultsOf(phone.page, { least_options: 1 }), [], lang);
        assert.equal((await textOf(phone, '#head')).includes(QUESTION[lang]), false, lang);
        assert.equal(await textOf(phone, 'h1'), QUESTION[lang]);
      }
    });

    test('is shown once after voting, and its only result has no position, tabs or list of names', async (t) => {
      const { running, desk } = await openVote(t, 'dots', { results: 'live', params: { dots: 5, seats: 2 } }),
        phone = await phoneAt(place, t, running);
      await phone.votes({ points: { lab: 3, design: 2 } });
      await phone.seesTextIn('.bar[data-mine]', 'My vote: 3 points');
      assert.doesNotMatch(await textOf(phone, '.slip'), /laboratory/);
      await desk.act('close', { item: 'dots' });
      await phone.seesTextIn('.decision', '2 options adopted');
      assert.doesNotMatch(await textOf(phone), /Item 1|Now\s+Results/);
      await phone.sees('two bars are adopted', () => document.querySelectorAll('.bar[data-lead]').length === 2);
      assert.doesNotMatch(await textOf(phone, '.bars-figure'), /%/);
      const ticked = await phone.page.eval(() =>
        [...document.querySelectorAll('.bar-sign circle')]
          .filter((circle) => circle.getBoundingClientRect().width > 0)
          .map((circle) => circle.closest('.bar').dataset.option),
      );
      assert.deepEqual(ticked, ['lab', 'design']);
      await phone.seesTextIn('#status', `Adopted: ${LONG_OPTION.en}, Shared design centre`);
      await desk.act('add', { what: SLIDE });
      await desk.act('show', { item: 'slide' });
      await phone.seesTextIn('.tabs [data-action="results"]:not([hidden])', 'Results');
    });
  },
  ['chromium'],
);

inEachEngine(
  'nothing moves',
  (place) => {
    for (const [name, percent] of [
      ['dots', 100],
      ['dots', 200],
      ['choice', 100],
    ])
      test(`while the welcome and the late modules arrive (${name}, ${percent}%)`, async (t) => {
        const { running, desk } = await openVote(t, name, { results: 'live', more_items: [SLIDE] });
        for (const command of ['close', 'round', 'open']) await desk.act(command, { item: name });
        await desk.act('show', { item: 'slide' });
        const link = await Link.open({ port: running.port }),
          phone = await newPhone(place, t);
        atEnd(t, () => link.close());
        link.requestsAllowed = 1;
        await phone.page.protocol.send('Page.setFontSizes', { fontSizes: { standard: 0.16 * percent } });
        await phone.page.raw.goto(running.address('phone', { port: link.port, lang: 'en' }), { waitUntil: 'commit' });
        await phone.seesPaper();
        const before = await boxesOf(phone, 'h1, .option');
        assert.equal(await phone.page.eval(() => document.body.dataset.link), 'connecting');
        link.flow();
        await phone.sees('the tabs are there', () => !!document.querySelector('.segment[data-item="slide"]'));
        await seesResultsModule(phone);
        await assertStill(phone, before, 'h1, .option');
      });

    test('when tabs and the connection line come and go above a ballot', async (t) => {
      const { running, desk } = await openVote(t, 'choice', { more_items: [SLIDE] });
      await desk.act('show', { item: 'slide' });
      const link = await Link.open({ port: running.port }),
        phone = await newPhone(place, t);
      atEnd(t, () => link.close());
      await phone.page.open(running.address('phone', { port: link.port, lang: 'en' }));
      await seesResultsModule(phone);
      await phone.page.eval(() => scrollTo(0, 0));
      const before = await boxesOf(phone);
      await desk.act('show', { item: 'choice' });
      await phone.sees('the tabs have gone', () => document.querySelector('.main > .segments').hidden);
      await assertStill(phone, before);
      link.cut();
      await phone.sees('the line is in view', () => {
        const line = document.querySelector('[data-line="lost"]');
        return !!line && document.elementFromPoint(180, line.getBoundingClientRect().top + 5) === line;
      });
      await assertStill(phone, before);
    });

    test('when a timer starts, which stays in view', async (t) => {
      const { running, desk } = await openVote(t, 'dots'),
        phone = await phoneAt(place, t, running),
        before = await boxesOf(phone);
      await desk.act('countdown', { item: 'dots', seconds: 600 });
      await phone.sees(
        'the timer is in the bottom bar',
        () => document.querySelector('.dock [data-time]')?.offsetWidth > 0,
      );
      await assertStill(phone, before);
      await phone.votes({ points: { lab: 1 } });
      await phone.sees(
        'the timer is in the header',
        () => document.querySelector('#head [data-time]')?.offsetWidth > 0,
      );
    });

    test('when the line about written answers comes', async (t) => {
      const running = await server(t, { ...agendaWith(), groups: [], items: [itemOf('words')] }),
        desk = await facilitator(t, running);
      await desk.act('open', { item: 'words' });
      const phone = await phoneAt(place, t, running),
        fields = '[data-paper] input:not([hidden]), [data-paper] textarea',
        before = await boxesOf(phone, fields);
      assert.ok(before.length > 0);
      await desk.act('reveal', { item: 'words' });
      await phone.sees('the line is there', () => !document.querySelector('[data-notice="privacy"]').hidden);
      await assertStill(phone, before, fields);
    });

    test('when the Arabic font arrives, which waits until the ballot has gone', async (t) => {
      const { running } = await openVote(t, 'dots'),
        phone = await newPhone(place, t),
        release = await holdBack(phone, /woff2/);
      await phone.page.open(running.address('phone', { lang: 'ar' }));
      await seesResultsModule(phone);
      // Enlarged, it breaks lines elsewhere than the system's font, whichever that is.
      await phone.page.eval(() => {
        const { add } = document.fonts;
        document.fonts.add = (font) => {
          window.font = Object.assign(font, { sizeAdjust: '150%' });
          return add.call(document.fonts, font);
        };
      });
      const before = await boxesOf(phone);
      release();
      await phone.sees('the font has loaded', () => !!window.font);
      await assertStill(phone, before);
      assert.equal(await phone.page.eval(() => document.fonts.has(window.font)), false);
      await phone.votes({ points: { lab: 1 } });
      await phone.sees('the page has the font', () => document.fonts.has(window.font));
    });

    test('on a slide when its position line and the tabs arrive', async (t) => {
      const { running, desk } = await openVote(t, 'choice', { more_items: [SLIDE, itemOf('dots')] }),
        phone = await phoneAt(place, t, running),
        parts = '.segment, h1, [data-action="receipts"]';
      for (const command of ['close', 'reveal']) await desk.act(command, { item: 'choice' });
      await desk.act('open', { item: 'dots' });
      await phone.seesView('vote');
      await phone.votes({ points: { lab: 1 } });
      await desk.act('show', { item: 'slide' });
      const release = await holdBack(phone, /\/m\/results/);
      await phone.page.reload();
      await phone.seesView('slide');
      const before = await boxesOf(phone, parts);
      release();
      await phone.seesTextIn('.position:not([hidden])', 'Item 2 of 3');
      await phone.seesTextIn('.tabs', 'Results');
      await assertStill(phone, before, parts);
    });
  },
  ['chromium'],
);

inEachEngine(
  'an unusual option',
  (place) => {
    async function showResult(t, running, desk, phone) {
      const [voter] = await voters(t, running, [null]);
      voter.cast('choice', { choice: 'water' });
      await voter.settled();
      for (const command of ['close', 'reveal']) await desk.act(command, { item: 'choice' });
      await phone.sees('the bars are drawn', () => !!document.querySelector('.bar[data-lead]'));
    }

    test('in Arabic with a Latin first word runs from right to left, on the ballot and in the result', async (t) => {
      const { running, desk } = await openVote(t, 'choice', { first_option: 'ISO للمصانع قبل HACCP' }),
        phone = await phoneAt(place, t, running, { lang: 'ar' });
      const startsAtRight = (row) =>
        phone.page.eval((wanted) => {
          const text = document.querySelector(`${wanted}[data-option="lab"] bdi`).firstChild;
          const [first, last] = ['ISO', 'HACCP'].map((word) => {
            const range = document.createRange();
            range.setStart(text, text.data.indexOf(word));
            range.setEnd(text, text.data.indexOf(word) + word.length);
            return range.getBoundingClientRect().left;
          });
          return first > last;
        }, row);
      assert.ok(await startsAtRight('.option'));
      await showResult(t, running, desk, phone);
      assert.ok(await startsAtRight('.bar'));
    });

    test('with a very long word leaves the numbers of a result on the screen', async (t) => {
      const { running, desk } = await openVote(t, 'choice', { first_option: 'Wastewater'.repeat(12) }),
        phone = await phoneAt(place, t, running);
      await showResult(t, running, desk, phone);
      const ends = (await boxesOf(phone, '.bar-count, .bar-share')).map(([x, , width]) => x + width);
      assert.ok(Math.max(...ends) <= 360, String(ends));
    });

    test('with stacked accents draws nothing outside its row', async (t) => {
      const { running, desk } = await openVote(t, 'choice', { first_option: `a${'\u0301\u0316'.repeat(20)}` }),
        phone = await phoneAt(place, t, running);
      async function assertContained(row) {
        const [[, y, , height]] = await boxesOf(phone, row),
          around = () =>
            Promise.all(
              [y - 46, y + height + 6].map((top) =>
                phone.page.screenshot(undefined, { clip: { x: 0, y: top, width: 360, height: 40 } }),
              ),
            ),
          drawn = await around();
        await phone.page.eval((wanted) => (document.querySelector(`${wanted} bdi`).style.visibility = 'hidden'), row);
        assert.ok(
          (await around()).every((image, at) => image.equals(drawn[at])),
          row,
        );
      }
      await assertContained('.option[data-option="lab"]');
      await showResult(t, running, desk, phone);
      await assertContained('.bar[data-option="lab"]');
    });
  },
  ['chromium'],
);
