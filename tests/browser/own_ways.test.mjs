// People use a page in their own ways: they correct the middle of what they typed, let the browser translate, hold the phone sideways,
// and have large text or colours of their own.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { kinds, kindsAgenda } from './room/kinds.mjs';
import { Desk, Records, Stage } from './room/people.mjs';
import { Phone } from './room/phone.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

/** One method for each way in which a paper looks. */
const PAPERS =
  'plurality approval dots allocation quadratic agreement majority_judgment priority_matrix borda pairwise_comparison pb_greedy words'.split(
    ' ',
  );
const HOLDS = [
  { name: 'sideways', size: [740, 300], text_px: 16 },
  { name: 'large', size: [320, 640], text_px: 32 },
];

async function roomWithPhone(place, t, more) {
  const agenda = kindsAgenda(more);
  agenda.items.push({ ...agenda.items[0], id: 'sheets', method: 'sheets' });
  const running = await server(t, agenda);
  const byWire = await facilitator(t, running);
  const phone = await Phone.open(await place.context(t), running, { group: 'tanneries' });
  async function opens(method) {
    await byWire.act('open', { item: method });
    await phone.seesVote(`تصويت: ${method}`);
    await phone.seesPaper();
  }
  return { running, byWire, phone, opens };
}

/** In the page: does what a browser's translation does, and keeps in `window.undone` each text that came back as it was. */
function translate() {
  const originals = new Map();
  const isBack = (node, text) => originals.get(node) === text;
  window.undone = [];
  const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walk.nextNode()) {
    const text = walk.currentNode;
    if (!/\p{L}/u.test(text.data) || text.parentElement.matches('script, style')) continue;
    originals.set(text.parentElement, text.data);
    text.data = `«${text.data}»`;
  }
  for (const field of document.querySelectorAll('[placeholder]')) {
    originals.set(field, field.placeholder);
    field.placeholder = `«${field.placeholder}»`;
  }
  document.documentElement.lang = 'de';
  new MutationObserver((changes) => {
    window.drawn = true;
    for (const { target } of changes) {
      const text = target.placeholder ?? target.firstChild?.data;
      if (text && isBack(target, text)) window.undone.push(text);
      // What has said something else meanwhile, as a counter does, may rightly say the same again.
      else if (text !== `«${originals.get(target)}»`) originals.delete(target);
    }
  }).observe(document, { subtree: true, childList: true, attributeFilter: ['placeholder'] });
}

/** In the page: what keeps a choice out of sight. */
function hindrances() {
  scrollTo(0, 0);
  const { scrollWidth, clientWidth } = document.documentElement;
  const boxOf = (selector) => document.querySelector(selector).getBoundingClientRect();
  const narrow = [...document.querySelectorAll('main .option-text')].some(
    (text) => text.offsetWidth > 0 && text.offsetWidth < 4 * parseFloat(getComputedStyle(text).fontSize),
  );
  return [
    scrollWidth > clientWidth && `${scrollWidth - clientWidth} px too wide`,
    boxOf('.dock').bottom > innerHeight + 1 && 'the main button is out of sight',
    boxOf('.dock').height > 0.4 * innerHeight && 'the bottom bar covers the options',
    narrow && 'a name has no room for a word',
  ].filter(Boolean);
}

/** In the page: for each mark of a choice, whether it is filled with another colour than the page. */
const marksFilled = () =>
  [
    ...document.querySelectorAll(
      '.mine > * > .tick-box, [data-picked] .cell-box, span[data-picked], .pips [data-filled]',
    ),
  ]
    .filter((mark) => mark.checkVisibility())
    .map((mark) => getComputedStyle(mark).backgroundColor !== getComputedStyle(document.body).backgroundColor);

inEachEngine(
  'in their own ways',
  (place) => {
    test('people correct the middle of a field that the page rewrites', async (t) => {
      const { running, phone, opens } = await roomWithPhone(place, t);
      const { page } = phone;
      async function after(keys) {
        for (const key of keys.split(' ')) await page.press(key);
        return page.eval(() => document.activeElement.value);
      }
      await opens('words');
      await page.type('[data-word="0"]', 'ad');
      await after('ArrowLeft');
      await page.raw.keyboard.insertText('\nb');
      await phone.sees('the text is one line', () => document.activeElement.value === 'a bd');
      assert.equal(await after('c'), 'a bcd');

      await page.open(running.address('join'));
      await page.type('#code', '١٢945');
      assert.equal(await after('ArrowLeft ArrowLeft ArrowLeft Backspace 3'), '123 45');
      assert.equal(await after('Delete'), '123 5');
      assert.equal(await after('ArrowRight Backspace'), '125');
      assert.equal(await after('7'), '127 5');
    });

    test('people read a translation, which no page undoes', async (t) => {
      const { running, phone, opens } = await roomWithPhone(place, t, { results: 'live', seconds: 600 });
      await opens('words');
      const context = await place.context(t);
      const [stage, desk, records] = await Promise.all([Stage, Desk, Records].map((who) => who.open(context, running)));
      await stage.shows({ item: 'words' });
      await records.sees('the records have the vote', () => !!document.querySelector('[data-item="words"]'));
      const readers = Object.entries({ phone, stage, desk, records });
      for (const [, { page }] of readers) await page.eval(translate);
      const [voter] = await voters(t, running, ['tanneries']);
      voter.cast('words', { words: ['leather'] });
      await stage.sees('the word is on the wall', () => !!document.querySelector('.cloud-word'));
      for (const [name, reader] of readers) {
        await reader.sees(`the ${name} has drawn again`, () => window.drawn);
        assert.deepEqual(await reader.page.eval(() => [document.documentElement.lang, ...window.undone]), ['de'], name);
      }
    });

    test('people see their choice sideways, in text of 200 % and in a contrast theme', async (t) => {
      const { byWire, phone, opens } = await roomWithPhone(place, t);
      const { page } = phone;
      await page.raw.emulateMedia({ forcedColors: 'active', colorScheme: 'dark', reducedMotion: 'reduce' });
      const wrong = [];
      for (const method of PAPERS) {
        await opens(method);
        if (method !== 'pairwise_comparison') await phone.marks(kinds.find((kind) => kind.method === method).ballot);
        for (const { name, size, text_px } of HOLDS) {
          await page.viewport(...size);
          await page.protocol.send('Page.setFontSizes', { fontSizes: { standard: text_px } });
          await phone.sees(name, (px) => getComputedStyle(document.documentElement).fontSize === `${px}px`, text_px);
          wrong.push(...(await page.eval(hindrances)).map((what) => `${method}, ${name}: ${what}`));
        }
        if ((await page.eval(marksFilled)).includes(false)) wrong.push(`${method}: a choice looks like none`);
        await byWire.act('close', { item: method });
      }
      assert.deepEqual(wrong, []);

      await byWire.act('open', { item: 'sheets' });
      await phone.click('[data-option="lab"]');
      await phone.presses('write');
      await page.type('[data-field="what"]', 'A laboratory');
      while (!(await page.eval(() => !!document.querySelector('.write-by')))) await phone.presses('next');
      await phone.click('.write-by .button');
      await phone.sees('a table sees which date it chose', () => {
        const [chosen, other] = [...document.querySelectorAll('.write-by .button')].map((each) => each.clientTop);
        return chosen > other && document.documentElement.scrollWidth <= innerWidth;
      });
    });
  },
  ['chromium'],
);
