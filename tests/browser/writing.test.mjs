// Ideas on the phone: written and not voted, sent by themselves when the time ends, and found again in the options that came from them.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { violations } from './room/axe.mjs';
import { Link } from './room/link.mjs';
import { Phone } from './room/people.mjs';
import { sampled } from './room/sampling.mjs';
import { settle } from './room/settle.mjs';
import { onlyInChromium } from './room/skipped_checks.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';

const title = {
  ar: 'ما الذي ينقص قطاعنا؟',
  en: 'What is missing in our sector?',
  fr: 'Que manque-t-il ?',
  es: '¿Qué falta?',
};
const agenda = () => ({
  sawt: 1,
  title: { ar: 'عيّنة للأفكار', en: 'Sample for ideas', fr: 'Exemple pour des idées', es: 'Ejemplo para ideas' },
  languages: ['ar', 'en', 'fr', 'es'],
  sample: true,
  settings: { group_limit: 1 }, // one phone is enough to look at
  groups: [
    { id: 'tanneries', name: { ar: 'المدابغ', en: 'Tanneries', fr: 'Tanneries', es: 'Curtidurías' } },
    { id: 'designers', name: { ar: 'المصممون', en: 'Designers', fr: 'Créateurs', es: 'Diseñadores' } },
  ],
  items: [
    { id: 'ideas', kind: 'vote', method: 'words', as: 'cards', secrecy: 'secret', params: { max_words: 3 }, title },
    {
      id: 'first',
      kind: 'vote',
      method: 'dots',
      params: { dots: 5 },
      title: {
        ar: 'أين نضع نقاطنا؟',
        en: 'Where do our dots go?',
        fr: 'Où vont nos points ?',
        es: '¿Adónde van los puntos?',
      },
      options: [{ id: 'road', text: { ar: 'طريق', en: 'A road', fr: 'Une route', es: 'Una carretera' } }],
    },
  ],
});

const said = (phone) => phone.page.eval(() => document.querySelector('main').innerText);
const written = (phone) =>
  phone.page.eval(() => [...document.querySelectorAll('main [data-chosen] bdi')].map((text) => text.textContent));

async function collecting(t) {
  const running = await server(t, agenda());
  const desk = await facilitator(t, running);
  await desk.act('open', { item: 'ideas' });
  return { running, desk };
}

/** The texts of each ballot on ideas: secret ones, so they are there once the vote is closed. */
async function ideasIn(running) {
  const entries = (await running.log('jsonl'))
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
  return entries.filter(({ type, item }) => type === 'opened' && item === 'ideas').map(({ ballot }) => ballot.words);
}

inEachEngine('somebody with an idea', (place) => {
  const accessible = async (phone, where) => {
    if (onlyInChromium(place, 'accessibility')) assert.deepEqual(await violations(phone.page), [], where);
  };
  for (const lang of place.engine === 'chromium' ? sampled(['ar', 'en', 'fr', 'es'], ['ar', 'fr']) : ['ar'])
    test(`writes and is never asked for a vote (${lang})`, async (t) => {
      const { running, desk } = await collecting(t);
      const phone = await Phone.open(await place.context(t), running, { group: 'tanneries', lang });
      const speaks_of_ideas = async (where) => {
        await settle(phone.page);
        assert.doesNotMatch(await said(phone), /صوت|امتناع|\bvot(?!re)|abst\p{L}/iu, where);
        await accessible(phone, where);
      };
      await phone.seesPaper();
      await speaks_of_ideas('on the paper');
      const long = 'w'.repeat(120);
      await phone.marks({ words: ['مختبر فحص الجلود', long] });
      assert.ok(
        await phone.page.eval(() => {
          const field = document.querySelector('[data-word="1"]');
          return field.scrollWidth <= field.clientWidth && field.scrollHeight <= field.clientHeight + 1;
        }),
        'a field shows all that is in it',
      );
      await phone.send();
      await phone.seesState('counted');
      await speaks_of_ideas('once sent');
      assert.deepEqual(await written(phone), ['مختبر فحص الجلود', long]);
      await desk.act('close', { item: 'ideas' });
      await phone.seesView('closed');
      await speaks_of_ideas('once closed');
      await desk.act('reveal', { item: 'ideas' });
      await phone.seesView('results');
      await phone.sees(
        'the ideas are shown, and secret ones are not marked as mine',
        () => document.querySelectorAll('.idea').length === 2 && !document.querySelector('.idea[data-mine]'),
      );
      await speaks_of_ideas('in the result');
      assert.ok(
        await phone.page.eval(() => document.documentElement.scrollWidth <= innerWidth),
        'nothing runs out of sight',
      );
    });

  test('finds it sent when the time ends; who wrote nothing sends nothing', async (t) => {
    const { running, desk } = await collecting(t);
    const [phone, idle] = [
      await Phone.open(await place.context(t), running, { group: 'tanneries' }),
      await Phone.open(await place.context(t), running, { group: 'designers' }),
    ];
    await phone.seesPaper();
    await phone.marks({ words: ['معرض دائم'] });
    await idle.seesPaper();
    await idle.click('[data-word="0"]');
    await desk.act('countdown', { item: 'ideas', seconds: 4, then: 'close' });
    for (const one of [phone, idle]) await one.seesView('closed');
    await phone.seesState('counted');
    assert.deepEqual(await written(phone), ['معرض دائم']);
    assert.equal(await idle.state(), 'draft');
    await until('the ballot is decrypted', async () => (await ideasIn(running)).length > 0);
    assert.deepEqual(await ideasIn(running), [['معرض دائم']]);
  });

  test('keeps it where the network was gone at the end, and can still copy what came too late', async (t) => {
    const { running, desk } = await collecting(t);
    const link = await Link.open({ port: running.port });
    atEnd(t, () => link.close());
    const phone = await Phone.open(await place.context(t), running, { port: link.port, group: 'tanneries' });
    await phone.seesPaper();
    await phone.marks({ words: ['مدرسة للجلود'] });
    await desk.act('countdown', { item: 'ideas', seconds: 5, then: 'close' });
    await phone.sees('the phone knows the time', () => !document.querySelector('[data-time]').hidden);
    link.stall();
    await desk.connection.waitFor(
      'the end of the time',
      ({ type, items }) => type === 'change' && items?.some(({ id, status }) => id === 'ideas' && status === 'closed'),
    );
    link.flow();
    await phone.seesView('closed');
    await phone.seesState('refused');
    assert.deepEqual(await written(phone), ['مدرسة للجلود']);
    await desk.act('reveal', { item: 'ideas' });
    await phone.seesView('results');
    assert.deepEqual(await written(phone), ['مدرسة للجلود'], 'also when all others are shown');
    assert.deepEqual(await ideasIn(running), []);
  });

  test('sees into which option it went, also after a reload, and reads once where it is kept if into none', async (t) => {
    const { running, desk } = await collecting(t);
    const [author, other, silent] = [
      await Phone.open(await place.context(t), running, { group: 'tanneries' }),
      await Phone.open(await place.context(t), running, { group: 'designers' }),
      await Phone.open(await place.context(t), running, { group: 'designers' }),
    ];
    for (const [phone, words] of [
      [author, ['مُختبر فحص الجلود']],
      [other, ['طريق أوسع']],
    ]) {
      await phone.seesPaper();
      await phone.votes({ words });
    }
    await desk.act('close', { item: 'ideas' });
    await desk.act('reveal', { item: 'ideas' });
    const { items } = agenda();
    const from = [{ item: 'ideas', round: 1, options: ['مختبر فحص الجلود'] }];
    await desk.act('replace', {
      item: 'first',
      what: { ...items[1], options: [...items[1].options, { id: 'lab', text: 'مختبر فحص الجلود', from }] },
    });
    await desk.act('open', { item: 'first' });
    const marked = () =>
      [...document.querySelectorAll('main .own-idea')]
        .filter((mark) => mark.offsetParent)
        .map((mark) => mark.closest('[data-option]').dataset.option)
        .join();
    const kept = () => !!document.querySelector('main .own-none')?.offsetParent;
    await author.sees('the options that came from it are marked', marked);
    assert.equal(await author.page.eval(marked), 'lab');
    await other.sees('it reads where the idea is kept', kept);
    assert.equal(await other.page.eval(marked), '');
    for (const phone of [author, other]) {
      await phone.page.reload();
      await phone.seesPaper();
    }
    await author.sees('it is marked again', marked);
    assert.equal(await other.page.eval(kept), false, 'once is enough');
    await accessible(author, 'with the mark');
    await author.votes({ points: { road: 1 } });
    await desk.act('close', { item: 'first' });
    await desk.act('reveal', { item: 'first' });
    await author.seesView('results');
    await author.sees(
      'the result says it too',
      () => !!document.querySelector('[data-option="lab"] .bar-note:not([hidden])'),
    );
    assert.equal(
      await silent.page.eval(() =>
        performance.getEntriesByType('resource').some(({ name }) => name.includes('/thread')),
      ),
      false,
      'who wrote nothing fetches nothing for it',
    );
  });
});
