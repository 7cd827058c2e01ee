// Ideas in categories: written on a phone, and shown on the projector as quadrants or columns.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agenda } from './room/agenda.mjs';
import { ideasVote, seesElement, swot } from './room/audience.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { Phone, Stage } from './room/people.mjs';
import { press } from './room/pictures.mjs';
import { settle } from './room/settle.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

/** The texts that can be seen, by category; what is cut off or too small to read is marked. */
const cardsOn = (stage) =>
  stage.page.eval(() =>
    Object.fromEntries(
      [...document.querySelectorAll('[data-category]')].map((cell) => [
        cell.dataset.category,
        [...cell.querySelectorAll('.card:not(.visually-hidden)')].map((card) => {
          const isWhole = card.getBoundingClientRect().bottom <= cell.getBoundingClientRect().bottom + 1,
            isLarge = parseFloat(getComputedStyle(card).fontSize) >= innerHeight * 0.029;
          return isWhole && isLarge ? card.querySelector('span').textContent : 'unreadable';
        }),
      ]),
    ),
  );

const rowsOfCells = (stage) =>
  stage.page.eval(() => new Set([...document.querySelectorAll('[data-category]')].map((cell) => cell.offsetTop)).size);

inEachEngine('ideas in categories', (place) => {
  test('a phone writes into a SWOT, and cards that are moved or merged follow on the projector', async (t) => {
    const running = await server(t, { ...agenda(), items: [ideasVote('swot', swot, 3)] }),
      desk = await facilitator(t, running);
    await desk.act('open', { item: 'swot' });
    const phone = await Phone.open(await place.context(t), running, { group: 'tanneries' }),
      stage = await Stage.open(await place.context(t), running);
    await phone.page.type('[data-word="threats/0"]', 'الاستيراد');
    await phone.page.type('[data-word="strengths/0"]', 'الخبرة');
    await phone.page.reload();
    await phone.page.type('[data-word="strengths/1"]', 'المهارة');
    await seesElement(phone, '[data-word="weaknesses/0"]:disabled');
    assert.deepEqual(await violationsWherePossible(phone.page), []);
    await phone.send();
    await phone.seesState('counted');
    await desk.act('close', { item: 'swot' });
    await desk.act('reveal', { item: 'swot' });
    await seesElement(stage, '[data-category] .card');
    const empty = { strengths: [], weaknesses: [], opportunities: [], threats: [] };
    assert.deepEqual(await cardsOn(stage), { ...empty, strengths: ['الخبرة', 'المهارة'], threats: ['الاستيراد'] });
    assert.equal(await rowsOfCells(stage), 2);
    assert.equal(await seesElement(phone, '[data-category="threats"] [data-mine] bdi'), 'الاستيراد');
    await settle(phone.page);
    for (const { page } of [stage, phone]) assert.deepEqual(await violationsWherePossible(page), []);

    await desk.act('categorise', { item: 'swot', options: ['الاستيراد'], category: 'opportunities' });
    await desk.act('sort', {
      item: 'swot',
      options: ['المهارة', 'الخبرة'],
      what: { topic: 'alike', new: true, category: 'strengths' },
    });
    await seesElement(stage, '[data-category="strengths"] .card[data-pile][data-count="2"]');
    assert.deepEqual(await cardsOn(stage), { ...empty, strengths: ['المهارة'], opportunities: ['الاستيراد'] });
  });

  test('300 cards in three columns are each shown whole and large on some page', async (t) => {
    const categories = ['a', 'b', 'c'].map((id) => ({ id, name: `تصنيف ${id}` }));
    const running = await server(t, { ...agenda(), items: [ideasVote('many', categories, 30)] }),
      desk = await facilitator(t, running),
      crowd = await voters(t, running, Array(10).fill('tanneries'));
    const texts = Array.from({ length: 300 }, (_, n) => `${'فكرة طويلة '.repeat(n % 50 === 0 ? 10 : 1)}${n}`);
    await desk.act('open', { item: 'many' });
    for (const [at, voter] of crowd.entries()) {
      const words = texts.slice(at * 30, (at + 1) * 30);
      voter.cast('many', { words, categories: words.map((_, n) => categories[n % 3].id) });
    }
    await Promise.all(crowd.map((voter) => voter.settled()));
    await desk.act('close', { item: 'many' });
    await desk.act('reveal', { item: 'many' });
    await desk.act('show', { page: 1 });
    const stage = await Stage.open(await place.context(t), running);
    await seesElement(stage, '[data-category] .card');
    // The pages are fitted again when the font has come.
    await stage.sees('the font is there', () => [...document.fonts].some(({ status }) => status === 'loaded'));
    await settle(stage.page);
    await desk.act('show', { page: 2 });
    await stage.seesPage(2);
    await desk.act('show', { page: 1 });
    await stage.seesPage(1);
    assert.equal(await rowsOfCells(stage), 1);
    const pages = Number(/\d+$/.exec(await seesElement(stage, '#scene .page'))),
      seen = new Set();
    for (let page = 1; page <= pages; page++) {
      await stage.seesPage(page);
      for (const text of Object.values(await cardsOn(stage)).flat()) seen.add(text);
      await (page === 1 ? press(stage, 'PageDown') : desk.act('show', { page: page + 1 }));
    }
    assert.deepEqual([...seen].sort(), texts.sort());
  });
});
