// Outdated translations reach only the console, and everyone else reads the current text.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { markOutdated } from '../../web/desk/translations/outdated.js';
import { agendaOf, vote } from '../releases/client.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { Server } from '../support/server.mjs';

test('phones and exports get the changed text, also when it is not in the main language', async (t) => {
  const poll = vote('poll', 'plurality', { title: { en: 'Former question', fr: 'Ancienne question' } });
  const server = await Server.start(agendaOf([poll]));
  t.after(() => server.stop());
  const desk = await Facilitator.open(server);
  const what = markOutdated(poll, { ...poll, title: { ...poll.title, fr: 'Nouvelle question' } }, ['fr', 'en']);
  await desk.act('replace', { item: 'poll', what });
  await desk.act('open', { item: 'poll' });
  const voter = await connect(server, { lang: 'en' });
  await voter.cast('poll', { choice: 'a' });
  await desk.act('close', { item: 'poll' });

  const read = [JSON.stringify(voter.welcome)];
  for (const route of ['results', 'report.html?lang=en', 'log.csv']) read.push(await server.read(route));
  for (const text of read) assert.deepEqual([/Nouvelle question/.test(text), /Former/.test(text)], [true, false]);
  const outdated = async () => (await Facilitator.open(server)).welcome.workshop.items[0].outdated;
  assert.deepEqual(await outdated(), { title: { en: 'Former question' } });

  const text = { en: 'New question', fr: 'Nouvelle question' };
  await assert.rejects(
    desk.act('amend', { item: 'poll', text, what: { outdated: { title: 7 } } }),
    /what.outdated.title/,
  );
  await desk.act('amend', { item: 'poll', text, what: { outdated: {} } });
  assert.equal(await outdated(), undefined);
});

test('the workshop’s translations reach documents and the console only', async (t) => {
  const server = await Server.start(
    agendaOf([vote('ideas', 'words', { options: undefined })], { languages: ['ar', 'en'] }),
  );
  t.after(() => server.stop());
  const desk = await Facilitator.open(server);
  await desk.act('open', { item: 'ideas' });
  await (await connect(server, { lang: 'ar' })).cast('ideas', { words: ['مختبر'] });
  for (const command of ['close', 'reveal']) await desk.act(command, { item: 'ideas' });
  const translate = (translations) => desk.act('agenda', { what: { translations } });
  await translate({ مختبر: { en: '<Laboratory>' } });
  await translate({ آخر: { en: 'Another' } });
  await assert.rejects(translate({ مختبر: 'Lab' }), /translations/);

  assert.match(await server.read('report.html?lang=en'), /&lt;Laboratory&gt;/);
  const voter = await connect(server, { lang: 'en' });
  for (const text of [JSON.stringify(voter.welcome), await server.read('agenda.json')])
    assert.doesNotMatch(text, /Laboratory/);
  await translate({ مختبر: {} });
  assert.deepEqual((await Facilitator.open(server)).welcome.workshop.translations, { آخر: { en: 'Another' } });
});
