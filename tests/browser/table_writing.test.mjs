// Tables write their projects: any phone goes on with a table's sheet, two who write at once lose nothing, and neither does whoever
// writes while the server is dead.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { recordMessages } from './room/messages.mjs';
import { violations } from './room/axe.mjs';
import { Link } from './room/link.mjs';
import { Phone } from './room/people.mjs';
import { onlyInChromium } from './room/skipped_checks.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';

const agenda = {
  sawt: 1,
  sample: true,
  title: { ar: 'يوم التخطيط', en: 'Strategy day' },
  languages: ['ar', 'en', 'fr', 'es'],
  items: [
    {
      id: 'tables',
      kind: 'vote',
      method: 'sheets',
      title: { ar: 'ماذا ستفعل طاولتكم؟', en: 'What will your table do?' },
      note: 'Sit where you want to work',
      options: [
        { id: '1', text: { ar: 'مختبر فحص', en: 'Testing laboratory' } },
        { id: '3', text: { ar: 'مركز تصميم', en: 'Design centre' } },
      ],
    },
  ],
};

/** Sits down at table 3 and writes for it. */
async function writer(t, place, running, port = running.port) {
  const phone = await Phone.open(await place.context(t), running, { lang: 'en', port });
  await phone.sees('the phone asks for the table', () => !!document.querySelector('[data-option="3"]'));
  await phone.click('[data-option="3"]');
  await phone.sees('the number of the table', () => document.querySelector('[data-table]').textContent === '3');
  await phone.presses('write');
  return phone;
}

const asks = (phone, name) =>
  phone.sees(`the phone asks ${name}`, (wanted) => !!document.querySelector(`[data-field="${wanted}"]`), name);

/** Waits until the server has these answers, by default for the first project of table 3. */
async function has(running, wanted, project = '3-1') {
  await until('the server has the sheet', async () => {
    const { items } = await running.results();
    const sheet = items[0].rounds[0].result?.sheets[project];
    assert.deepEqual(sheet, wanted);
    return true;
  });
}

inEachEngine('a table that writes', (place) => {
  test('goes on from any phone, through a killed server, and keeps both texts of two who write at once', async (t) => {
    const running = await server(t, agenda),
      byWire = await facilitator(t, running);
    await byWire.act('open', { item: 'tables' });
    const one = await writer(t, place, running);
    await asks(one, 'what');
    await one.page.type('[data-field="what"]', 'A small centre');
    await has(running, { what: 'A small centre' });

    const two = await writer(t, place, running);
    await asks(two, 'lead');
    if (onlyInChromium(place, 'accessibility')) assert.deepEqual(await violations(two.page), []);
    await one.presses('next');
    await asks(one, 'lead');

    await running.kill();
    await one.page.type('[data-field="lead"]', 'The union');
    await two.page.type('[data-field="lead"]', 'The university');
    await running.restart();
    const other = await Promise.any(
      [one, two].map(async (phone) => {
        await phone.sees('what the other wrote', () => !!document.querySelector('.notice:not([hidden]) [data-action]'));
        return phone;
      }),
    );
    await has(running, { lead: other === one ? 'The university' : 'The union', what: 'A small centre' });
    await other.click('[data-action="take-other"]');
    await has(running, { lead: other === one ? 'The union' : 'The university', what: 'A small centre' });
  });
});

inEachEngine(
  'a table whose phones come and go',
  (place) => {
    test('a deadline can be a day, a cost is a range or an amount in either kind of digits, and the writer can change tables', async (t) => {
      const running = await server(t, {
          ...agenda,
          items: [{ ...agenda.items[0], params: { costs: [10000, 50000], money: 'EUR' } }],
        }),
        desk = await facilitator(t, running);
      await desk.act('open', { item: 'tables' });
      const phone = await writer(t, place, running);
      for (let question = 0; question < 4; question++) await phone.presses('next');
      const by = '2031-03-01';
      await phone.page.raw.fill('[type="date"]', by);
      await phone.presses('next');
      await asks(phone, 'amount');
      await phone.page.type('[data-field="amount"]', '٣٥ تقريبًا');
      await phone.sees(
        'it is not called saved',
        () => document.querySelector('.writing [data-left]').textContent === '',
      );
      await phone.presses('next');
      await phone.sees('the field keeps the text', () => document.activeElement.value === '٣٥ تقريبًا');
      await phone.page.raw.fill('[data-field="amount"]', '');
      await phone.page.type('[data-field="amount"]', '٣٥,٠٠٠');
      await has(running, { by, cost: '35000' });
      await phone.sees(
        'the whole range',
        () => document.querySelector('[data-value="b"]').innerText.replace(/\p{Cf}/gu, '') === '10,000 to 50,000 EUR',
      );
      await phone.click('[data-value="b"]');
      await has(running, { by, cost: 'b' });
      await phone.sees('the amount is cleared', () => document.querySelector('[data-field="amount"]').value === '');

      for (const action of ['next', 'next', 'stop', 'move']) await phone.presses(action);
      await phone.sees('the buttons have rested', () => !document.querySelector('.resting'));
      await phone.click('[data-option="1"]');
      await phone.presses('write');
      await phone.page.type('[data-field="what"]', 'A tester');
      await has(running, { what: 'A tester' }, '1-1');
      await has(running, { by, cost: 'b' });
    });

    test('the note and the length limit are shown, unbroken text fits a narrow phone, and a link leads to the plan', async (t) => {
      const running = await server(t, agenda),
        desk = await facilitator(t, running);
      await desk.act('open', { item: 'tables' });
      const phone = await Phone.open(await place.context(t), running, { lang: 'en' });
      await phone.page.viewport(320, 640);
      await phone.sees('the note', () => document.body.innerText.includes('Sit where you want to work'));
      await phone.click('[data-option="3"]');
      await phone.presses('write');
      await asks(phone, 'what');
      await phone.sees(
        'the counter',
        () => document.querySelector('[data-limit]').innerText === 'Characters left: 120',
      );
      await phone.page.type('[data-field="what"]', 'W'.repeat(120));
      await phone.sees('the limit', () => document.querySelector('[data-limit]').innerText.startsWith('Limit reached'));
      await has(running, { what: 'W'.repeat(120) });
      for (const act of ['close', 'reveal']) await desk.act(act, { item: 'tables' });
      await phone.sees('the project', () => document.querySelector('[data-project="3-1"]')?.innerText.includes('WWW'));
      assert.equal(await phone.sees('its width', () => document.documentElement.scrollWidth), 320);
      await desk.act('show', { view: 'plan' });
      const link = await phone.sees('the link', () =>
        document.querySelector('[data-action="plan"]')?.getAttribute('href'),
      );
      assert.ok((await running.get(link)).includes('W'.repeat(120)));
    });

    // The other's text once stood only at its own question, which whoever wrote without a link had left long before.
    test('one writes on without a link, one is gone in mid-sentence, and a third ends the sheet by keys in each language', async (t) => {
      const running = await server(t, agenda),
        link = await Link.open({ port: running.port });
      atEnd(t, () => link.close());
      await (await facilitator(t, running)).act('open', { item: 'tables' });
      const one = await writer(t, place, running),
        two = await writer(t, place, running, link.port);
      const answers = async (phone, name, text) => {
        await asks(phone, name);
        await phone.page.type(`[data-field="${name}"]`, text);
        await phone.presses('next');
      };
      await asks(two, 'what');
      link.cut();
      await answers(one, 'what', 'A centre');
      await answers(one, 'lead', 'The union');
      await has(running, { lead: 'The union', what: 'A centre' });
      await one.page.close();
      await answers(two, 'what', 'A studio');
      await two.presses('next');
      await answers(two, 'with', 'The school');
      link.mend();
      await two.sees('both texts, three questions later', () =>
        /A centre[^]*A studio/.test(document.querySelector('.writing .notice:not([hidden])')?.innerText),
      );
      await two.click('[data-action="leave-other"]');
      await two.page.type('[data-field="step"]', 'Ask for');
      const sheet = { lead: 'The union', step: 'Ask for', what: 'A centre', with: 'The school' };
      await has(running, sheet);
      await two.page.close();

      const third = await Phone.open(await place.context(t), running);
      const { received } = await recordMessages(third.page);
      const enters = async (selector, lang) => {
        await third.sees(
          selector,
          (where) => !!document.querySelector(where)?.offsetParent && !document.querySelector('.resting'),
          selector,
        );
        if (lang) {
          await third.setsLanguage(lang);
          assert.deepEqual(await violations(third.page), [], `${lang}: ${selector}`);
        }
        await third.tabTo(selector);
        await third.page.press('Enter');
      };
      await enters('[data-option="3"]', 'fr');
      received.length = 0;
      await third.page.reload();
      await until('it is welcome again', () => received.join().includes('welcome'));
      await third.sees('the sheet, without being the note-taker', () =>
        /A centre[^]*The union/.test(document.querySelector('.overview')?.innerText),
      );
      await enters('[data-action="write"]', 'es');
      await enters('.write-by button', 'ar');
      const by = await third.sees(
        'a month is chosen',
        () => document.querySelector('.write-by [aria-pressed="true"]')?.dataset.value,
      );
      await enters('[data-action="next"]');
      await enters('[data-field="sign"]');
      await enters('[data-action="stop"]', 'en');
      await has(running, { by, ...sheet });
    });
  },
  ['chromium'],
);
