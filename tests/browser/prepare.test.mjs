// Prepare mode: typing, saving, previews, reordering and undo, as a facilitator does them.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { METHODS } from '../../web/desk/editor/catalogue.js';
import { until } from '../support/until.mjs';
import { agenda } from './room/agenda.mjs';
import { violations } from './room/axe.mjs';
import {
  addsItem,
  addsVote,
  editsItem,
  pastes,
  saves,
  seesInPreview,
  seesSaveStatus,
  thumbnailIds,
  unfolds,
} from './room/editor.mjs';
import { Link } from './room/link.mjs';
import { Desk } from './room/people.mjs';
import { emptyAgenda, savedAgenda, savesDialog } from './room/presenting.mjs';
import { atEnd, facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const QUESTION = '[data-field="question"]';
const option = (number) => `[data-list="options"] li:nth-child(${number})`;
const valuesOf = (desk, selector) =>
  desk.page.eval((all) => [...document.querySelectorAll(all)].map(({ value }) => value), selector);
const savedItem = async (running, id) => (await savedAgenda(running)).items.find((item) => item.id === id);
const hasSaved = (what, running, id, check) => until(what, async () => check(await savedItem(running, id)));
const hasOrder = (desk, ids) =>
  until(`the order is ${ids}`, async () => (await thumbnailIds(desk)).join() === ids.join());

/** Drags with the mouse, to just past the middle of another element. */
async function drags({ page: { raw } }, from, to) {
  const [start, end] = [await raw.locator(from).boundingBox(), await raw.locator(to).boundingBox()];
  await raw.mouse.move(start.x + start.width / 2, start.y + start.height / 2);
  await raw.mouse.down();
  await raw.mouse.move(start.x + start.width / 2, end.y + end.height / 2 + 8 * Math.sign(end.y - start.y), {
    steps: 4,
  });
  await raw.mouse.up();
}

inEachEngine(
  'Prepare',
  (place) => {
    async function open(t, content = agenda()) {
      const running = await server(t, content),
        desk = await Desk.open(await place.context(t), running, { mode: 'prepare' });
      await desk.setsLanguage('en');
      return { running, desk };
    }

    test('the phone preview of a Q&A slide invites questions', async (t) => {
      const items = [{ id: 'qa', kind: 'slide', title: 'Over to you', questions: 5 }],
        { desk } = await open(t, { sawt: 1, title: 'Test', languages: ['en'], items });
      await editsItem(desk, 'qa');
      await desk.click('[data-act="preview-phone"]');
      await seesInPreview(desk, 'Ask a question');
    });

    test('ten questions are pasted, two reordered, one deleted and restored, in at most 15 clicks and key presses', async (t) => {
      const { running, desk } = await open(t, emptyAgenda());
      await desk.page.eval(() => {
        window.presses = 0;
        for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => (window.presses += 1), true);
      });
      const titles = Array.from({ length: 10 }, (_, at) => `Question ${String.fromCharCode(65 + at)}?`);
      await desk.click('[data-act="first-paste-agenda"]');
      await desk.page.raw.fill('dialog textarea', titles.map((title) => `${title}\n- Yes\n- No`).join('\n\n'));
      await savesDialog(desk, 'paste-agenda-sure');
      await until('there are ten', async () => (await thumbnailIds(desk)).length === 10);
      const [a, b, c, ...rest] = await thumbnailIds(desk);
      await desk.page.eval(() => document.querySelector('.thumb-list').scrollTo(0, 0));
      await drags(desk, `.thumb[data-item="${a}"]`, `.thumb[data-item="${b}"]`);
      await hasOrder(desk, [b, a, c, ...rest]);
      await editsItem(desk, c);
      await desk.click('.item-head [data-act="remove"]');
      await hasOrder(desk, [b, a, ...rest]);
      await desk.page.press('Control+z');
      await hasOrder(desk, [b, a, c, ...rest]);
      await seesSaveStatus(desk, 'saved');
      const saved = (await savedAgenda(running)).items.map(({ title }) => title);
      assert.deepEqual(saved, [titles[1], titles[0], ...titles.slice(2)]);
      const presses = await desk.page.eval(() => window.presses);
      t.diagnostic(`${presses} clicks and key presses`);
      assert.ok(presses <= 15, `${presses} clicks and key presses`);
    });

    test('a sentence reaches the preview, is a few log entries and one undo step, and outdates its translations', async (t) => {
      const { running, desk } = await open(t);
      const sentence = 'أين نعقد اجتماعنا القادم في الربيع؟';
      await editsItem(desk, 'one');
      await desk.page.raw.fill(QUESTION, '');
      await desk.page.raw.keyboard.type(sentence);
      await seesInPreview(desk, sentence);
      await hasSaved('a pause saves it', running, 'one', ({ title }) => title.ar === sentence);
      const replaced = (await running.log('jsonl')).split('\n').filter((line) => line.includes('"replace"'));
      assert.ok(replaced.length <= 4, `${replaced.length} entries for ${sentence.length} keys`);
      await desk.sees('the badge', () =>
        document.querySelector('[data-item="one"] [data-badge="outdated"]')?.textContent.includes('Français'),
      );
      await desk.click('[data-act="edit-in-fr"]');
      await desk.page.type(QUESTION, 'Où ?');
      await saves(desk);
      assert.deepEqual((await savedItem(running, 'one')).title, { ar: sentence, fr: 'Où ?' });
      for (const key of ['Control+z', 'Control+z', 'Control+y', 'Control+Shift+z', 'Control+z', 'Control+z'])
        await desk.page.press(key);
      await seesSaveStatus(desk, 'saved');
      assert.deepEqual((await savedItem(running, 'one')).title, agenda().items[1].title);
      assert.deepEqual(await valuesOf(desk, QUESTION), [agenda().items[1].title.ar], 'Undo shows what it changed');
    });

    test('a half-written vote stays a marked draft over a reload, and typing outlives a lost connection', async (t) => {
      const running = await server(t, agenda()),
        link = await Link.open({ port: running.port });
      atEnd(t, () => link.close());
      const desk = await Desk.open(await place.context(t), running, { port: link.port });
      const id = await addsItem(desk);
      await desk.page.raw.keyboard.type('Which first?\nLab');
      await desk.page.reload();
      await desk.sees(
        'the draft is marked',
        (item) => !!document.querySelector(`[data-item="${item}"][aria-current] [data-badge="draft"]`),
        id,
      );
      assert.deepEqual(await valuesOf(desk, `${QUESTION}, [data-field="options"]`), ['Which first?', 'Lab', '']);
      assert.equal(await savedItem(running, id), undefined);
      await desk.page.type(`${option(2)} textarea`, 'Fair');
      await desk.page.reload();
      await hasSaved('the reload has lost nothing', running, id, (item) => item?.options[1].text === 'Fair');

      await editsItem(desk, id);
      link.cut();
      await desk.page.raw.fill(QUESTION, 'Typed without a connection');
      await seesSaveStatus(desk, 'offline');
      link.mend();
      await hasSaved(
        'it is saved once the connection is back',
        running,
        id,
        ({ title }) => title === 'Typed without a connection',
      );
    });

    test('items and options are reordered, duplicated and deleted by keyboard, and a deletion names what depends on it', async (t) => {
      const content = agenda();
      content.items.push({ id: 'next', kind: 'vote', title: 'The runoff', method: 'plurality', carries: 'one' });
      const { running, desk } = await open(t, content);
      const optionsAre = (ids) =>
        hasSaved(`the options are ${ids}`, running, 'one', ({ options }) => options.map(({ id }) => id).join() === ids);
      await desk.tabTo('.thumb');
      for (const key of ['ArrowDown', 'Alt+ArrowDown', 'Alt+ArrowDown']) await desk.page.press(key);
      await hasOrder(desk, ['welcome', 'several', 'points', 'one', 'next']);
      assert.match(await desk.page.eval(() => document.querySelector('[data-badge="source"]').textContent), /item 4/);
      await desk.tabTo('.grip');
      for (const key of ['ArrowDown', 'ArrowDown']) await desk.page.press(key);
      await optionsAre('design,training,lab,export');
      await drags(desk, `${option(4)} .grip`, option(1));
      await optionsAre('export,design,training,lab');

      await desk.tabTo('.thumb', { back: true });
      await desk.page.press('Delete');
      assert.equal(
        await desk.sees('it asks', () => document.querySelector('[data-dialog="remove"] li')?.textContent),
        'The runoff',
      );
      await savesDialog(desk, 'cancel');
      await desk.page.press('Control+d');
      const { items } = await until('there is a copy', () =>
        savedAgenda(running).then((saved) => saved.items.length === 6 && saved),
      );
      assert.deepEqual({ ...items[4], id: 'one' }, items[3]);
    });

    test('every method can be chosen, is saved, and is shown on the projector and on a phone', async (t) => {
      const { running, desk } = await open(t, emptyAgenda());
      const id = await addsItem(desk);
      await pastes(
        desk,
        QUESTION,
        'Which project?\n1. Laboratory; 120 000\n2. School; 45000\n3. Fair; 9000\n4. Brand; 3000',
      );
      const shows = (selector) =>
        desk.sees(
          selector,
          (where) => !!document.querySelector('.prepare iframe').contentDocument?.querySelector(where),
          selector,
        );
      for (const method of METHODS) {
        await desk.picks('[data-field="method"]', method);
        if (method.startsWith('pb_')) await desk.page.raw.fill('[data-field="budget"]', '150,000');
        await desk.page.raw.fill(QUESTION, `By ${method}?`);
        await seesInPreview(desk, `By ${method}?`);
        await shows({ sheets: '.tile', number: '.standing' }[method] ?? '.chart [data-option]');
        await saves(desk);
        const { method: saved, params } = await savedItem(running, id);
        assert.equal(saved, method);
        if (method === 'pb_mes') assert.deepEqual(params.costs, { o1: 120000, o2: 45000, o3: 9000, o4: 3000 });
      }
      await desk.click('[data-act="preview-phone"]');
      for (const method of METHODS) {
        await desk.picks('[data-field="method"]', method);
        await desk.page.raw.fill('[data-field="question"]', `On a phone by ${method}?`);
        await seesInPreview(desk, method === 'sheets' ? 'Laboratory' : `On a phone by ${method}?`);
        if (method !== 'sheets') await shows('[data-paper="there"]');
      }
      assert.deepEqual(desk.page.errors, []);
    });

    test('Present lists every item that was added, and names the unfinished ones', async (t) => {
      const { desk } = await open(t, agenda());
      await desk.setsLanguage('en');
      await addsItem(desk, 'questions');
      await saves(desk);
      await addsItem(desk, 'number');
      await desk.page.type(QUESTION, 'Which year?');
      await saves(desk);
      const draft = await addsItem(desk);
      await desk.page.type(QUESTION, 'No options yet');
      await desk.switchesTo('present');
      for (const title of ['Audience questions', 'Which year?']) await desk.seesTextIn('.agenda-list', title);
      await desk.seesTextIn('[data-part="drafts"]', 'No options yet');
      await desk.click('[data-part="drafts"] button');
      await desk.sees('the draft is open', (id) => !!document.querySelector(`[data-editing="${id}"]`), draft);
    });

    test('a SWOT gets a prompt and a line, and a pasted poll becomes a decision with an option that answers it', async (t) => {
      const { running, desk } = await open(t, emptyAgenda());
      const swot = await addsItem(desk, 'swot');
      await desk.page.type('[data-field="title"]', 'Where we stand');
      await desk.click('[data-act="add-row-weaknesses"]');
      await desk.page.type('[data-field="weaknesses"]', 'What do we lack?');
      for (const name of ['prompts', 'prompt-w1']) await desk.click(`[data-act="${name}"]`);
      await desk.sees('the prompt is a placeholder', () => {
        const { value, placeholder } = document.querySelector('[data-field="weaknesses"]');
        return value === '' && placeholder === 'What do we lack?';
      });
      await desk.page.type('[data-field="weaknesses"]', 'No tests');
      await saves(desk);
      assert.deepEqual((await savedItem(running, swot)).lines.weaknesses, [{ id: 'w1', text: 'No tests' }]);

      const id = await addsVote(desk, { list: 'Which?\n1. Fair\n2. Lab' });
      assert.equal((await savedItem(running, id)).decides, false);
      await unfolds(desk, 'note');
      await desk.page.type('[data-field="note"]', 'This year');
      await desk.click('[data-option-row="o2"] [data-act="option-details"]');
      await desk.page.type('[data-field="detail"]', 'For all');
      await desk.click('[data-answers="w1"]');
      await desk.click('[data-act="purpose-selection"]');
      await desk.picks('[data-field="tie_break"]', 'order');
      await saves(desk);
      assert.deepEqual(await violations(desk.page), []);
      const { title, note, params, options } = await savedItem(running, id);
      assert.deepEqual([title, note, params.tie_break], ['Which?', 'This year', 'order']);
      assert.deepEqual(options, [
        { id: 'o1', text: 'Fair' },
        { id: 'o2', text: 'Lab', detail: 'For all', answers: ['w1'] },
      ]);
    });

    test('translating a vote that was held in one language keeps its wording', async (t) => {
      const options = [
          { id: 'lab', text: 'مختبر فحص' },
          { id: 'school', text: 'مدرسة مهنية' },
        ],
        items = [{ id: 'one', kind: 'vote', title: 'ما أولويتنا؟', method: 'plurality', options }],
        { running, desk } = await open(t, { sawt: 1, title: 'Test', languages: ['ar', 'en'], items }),
        [voter] = await voters(t, running, [null]);
      await (await facilitator(t, running)).act('open', { item: 'one' });
      voter.cast('one', { choice: 'lab' });
      await voter.settled();
      await desk.click('[data-act="amend"]');
      await desk.page.raw.fill('dialog [data-option="lab"][data-lang="en"]', 'Testing laboratory');
      await savesDialog(desk);
      assert.deepEqual(
        (await savedItem(running, 'one')).options.map(({ text }) => text),
        [{ ar: 'مختبر فحص', en: 'Testing laboratory' }, 'مدرسة مهنية'],
      );
    });

    test('a vote with ballots can only be amended, and what was being typed stays a draft', async (t) => {
      const { running, desk } = await open(t, agenda({ groupRequired: false }));
      const remote = await facilitator(t, running),
        [voter] = await voters(t, running, [null]);
      await editsItem(desk, 'one');
      for (let left = 4; left > 1; left--) await desk.click(`${option(left)} [data-act="remove-row"]`);
      await seesSaveStatus(desk, 'draft');
      await remote.act('open', { item: 'one' });
      voter.cast('one', { choice: 'lab' });
      await voter.settled();
      await desk.click('[data-act="amend"]');
      await desk.page.raw.fill(
        'dialog [data-option="lab"][data-lang="en"]',
        'Testing Laboratory (ISO 17025) for leather',
      );
      await desk.page.raw.fill('dialog [data-option="design"][data-lang="ar"]', 'شيء آخر');
      await desk.sees('it warns', () => !!document.querySelector('dialog .draft-notice'));
      assert.deepEqual(await violations(desk.page), []);
      await savesDialog(desk);
      const { options } = await savedItem(running, 'one');
      assert.deepEqual(
        options.map(({ text }) => Object.keys(text).join()),
        ['ar,en,fr', 'ar'],
        'only a changed original outdates translations',
      );
      await desk.click('[data-act="discard"]');
      await seesSaveStatus(desk, 'saved');
    });

    test('passes the accessibility checks on a laptop, a tablet and a phone, in both directions', async (t) => {
      const { desk } = await open(t);
      await editsItem(desk, 'points');
      for (const setting of ['secrecy', 'timer', 'rules', 'source', 'order', 'note']) await unfolds(desk, setting);
      await desk.click(`${option(1)} [data-act="option-details"]`);
      for (const [width, height, lang] of [
        [1366, 768, 'en'],
        [820, 1180, 'ar'],
        [360, 740, 'ar'],
      ]) {
        await desk.setsLanguage(lang);
        await desk.page.raw.setViewportSize({ width, height });
        await desk.sees('the preview fills its place', () => {
          const frame = document.querySelector('.projector-frame iframe'),
            [inner, outer] = [frame, frame.parentElement].map((node) => node.getBoundingClientRect());
          return Math.abs(inner.left - outer.left) < 1 && Math.abs(inner.right - outer.right) < 1;
        });
        assert.deepEqual(await violations(desk.page), [], `${width} px`);
        assert.ok(
          await desk.page.eval(() => document.querySelector('.prepare').scrollWidth <= innerWidth),
          `${width} px`,
        );
      }
    });
  },
  ['chromium'],
);
