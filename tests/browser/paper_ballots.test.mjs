// The teller's screen, the change to paper when the phones are lost, and printed ballots.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { assistantKey, assistantLink } from '../support/assistant.mjs';
import { connect } from '../support/client.mjs';
import { call } from '../support/http.mjs';
import { lastRound } from '../support/piles.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { Desk, Phone, Records } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { settle } from './room/settle.mjs';
import { onlyInChromium } from './room/skipped_checks.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';

const options = Array.from({ length: 15 }, (_, at) => ({ id: `o${at + 1}`, text: `Option <b>${at + 1}` }));
const agenda = agendaOf(
  [
    poll('points', { method: 'dots', params: { dots: 5, cap: 3 }, options, shuffle: true, results: 'live' }),
    poll('secret', { secrecy: 'secret' }),
  ],
  { groups: ['north', 'south'].map((id) => ({ id, name: id })) },
);

const sees = (person, selector) => person.sees(selector, (wanted) => !!document.querySelector(wanted), selector);
const types = (person, keys) => person.page.typeAtCursor(keys);
async function presses(person, ...acts) {
  for (const act of acts) await person.click(`dialog [data-act="${act}"], body:not(:has(dialog)) [data-act="${act}"]`);
}

inEachEngine(
  'paper ballots',
  (place) => {
    test('replace the lost phones, through a spoiled paper, a correction, a reload and a restart', async (t) => {
      const running = await server(t, agenda),
        context = await place.context(t);
      await (await facilitator(t, running)).act('open', { item: 'points' });
      const phones = await Promise.all([1, 2, 3, 4].map(() => connect(running, { group: 'north' })));
      await phones[0].cast('points', { points: { o1: 3 } });
      for (const phone of phones) phone.close();
      const desk = await Desk.open(context, running);
      await sees(desk, '[data-paper="phones-lost"]');
      assert.match(
        await desk.sees('the turnout', () => document.querySelector('[data-part="turnout"] .people-line')?.textContent),
        /1\D+4/,
      );
      await desk.click('[data-paper="phones-lost"] button');
      await presses(desk, 'paper-only-sure');
      await sees(desk, 'body:not(:has(dialog)) .acts-main [data-act="enter-papers"]');
      await presses(desk, 'enter-papers');
      await types(desk, '4\n1\n11 12 13 14 15\n2\n1 2 3 4 5 6\n1\n7\n');
      await sees(desk, '[data-paper="2"] [data-fault="over"]');
      assert.equal(await desk.valueIn('[data-field="paper-marks"]'), '1 2 3 4 5 6');
      await settle(desk.page);
      assert.deepEqual(await violationsWherePossible(desk.page), []);
      await presses(desk, 'paper-spoiled');
      await types(desk, '١\n٢ ٢\n');

      await running.kill();
      await running.restart();
      await desk.page.reload();
      await presses(desk, 'close', 'finish-piles');
      await sees(desk, '[data-paper="4"]');
      await types(desk, '0\n0\n\n');
      await presses(desk, 'add-pile');
      await sees(desk, '[data-pile="added"]');
      await presses(desk, 'withdraw-pile', 'withdraw-pile-sure', 'correct-pile', 'review-papers', 'paper-3');
      await desk.click('.paper-options [data-option="o15"] button:last-child');
      await presses(desk, 'paper-save', 'add-pile');
      await sees(desk, '[data-pile="added"]');
      await presses(desk, 'leave-teller');
      await desk.closes(); // it asks, because without a head count nobody knows whether another pile follows
      await desk.sees('the drafts are erased', () => !Object.keys(localStorage).some((key) => key.includes('.piles.')));
      const { round, voters, result } = await lastRound(running, 'points');
      assert.deepEqual([round, voters, result.turnout.empty, result.turnout.spoiled], [2, 4, 2, 1]);
      assert.deepEqual(options.map(({ id }) => result.scores[id]).join(''), '020000000011112');
      assert.equal(await (await Records.open(context, running)).checks(), 'right');
    });

    test('an assistant types a pile and leaves, and the facilitator adds it; phones are told to use paper', async (t) => {
      const running = await server(t, agenda),
        remote = await facilitator(t, running),
        context = await place.context(t);
      await remote.act('paper', { item: 'secret', mode: 'only' });
      await remote.act('open', { item: 'secret' });
      const assistant = new Desk(await context.page());
      await assistant.page.open(
        running.address('desk', { key: await assistantKey(running) }).replace('#', '?view=assistant#'),
      );
      await sees(assistant, '[data-field="pile-count"]');
      await types(assistant, '5\n1\n1\n2\n1\n2\n');
      await presses(assistant, 'hand-in-pile');
      await sees(assistant, '[data-pile="ready"]:not(:has([data-act="accept-pile"]))');
      const phone = new Phone(assistant.page);
      await phone.page.open(running.address('phone'));
      await phone.joins('north');
      await sees(phone, '[data-view="paper-only"]');

      const desk = await Desk.open(context, running);
      await sees(desk, '[data-paper="unfinished"]');
      await presses(desk, 'enter-papers', 'accept-pile');
      await sees(desk, '[data-pile="added"]');
      await remote.act('close', { item: 'secret' });
      assert.deepEqual((await lastRound(running, 'secret')).result.scores, { a: 3, b: 2 });
    });

    test('that an assistant typed are erased with the link, on an open page and on one that returns', async (t) => {
      const running = await server(t, agenda),
        assistant = new Desk(await (await place.context(t)).page()),
        hasDrafts = () => assistant.page.eval(() => Object.keys(localStorage).some((key) => key.includes('.piles.')));
      const remote = await facilitator(t, running);
      await remote.act('paper', { item: 'secret', mode: 'only' });
      await remote.act('open', { item: 'secret' });
      for (const is_away of [false, true]) {
        const { id, key } = await assistantLink(running),
          url = running.address('desk', { key }).replace('#', '?view=assistant#'),
          leave = () => assistant.page.open(running.address('phone'));
        await leave();
        await assistant.page.open(url);
        if (is_away) await presses(assistant, 'new-pile');
        await sees(assistant, '[data-field="pile-count"]');
        await types(assistant, '5\n1\n2\n');
        await sees(assistant, '[data-paper="3"]');
        if (is_away) await leave();
        assert.equal(await hasDrafts(), true);
        await call(running, 'assistant-link/revoke', { id });
        if (is_away) await assistant.page.open(url);
        await sees(assistant, 'main.ended');
        assert.equal(await hasDrafts(), false);
      }
    });

    test('with 36 options and seven groups fit one page of Letter and of A4', async (t) => {
      const many = Array.from({ length: 36 }, (_, at) => ({ id: `o${at}`, text: `Option ${at + 1}` })),
        groups = [...'abcdefg'].map((id) => ({ id, name: `Sample stakeholders ${id}` })),
        running = await server(t, agendaOf([poll('long', { method: 'approval', options: many })], { groups })),
        desk = await Desk.open(await place.context(t), running);
      await desk.page.eval(() => void (window.print = () => {}));
      await presses(desk, 'mode-prepare', 'checklist', 'print-spare-ballots', 'print');
      await sees(desk, '.printout');
      if (!onlyInChromium(desk.page, 'printing to PDF')) return;
      const sheets = await desk.page.eval(() => document.querySelectorAll('.printout > div').length);
      for (const format of ['Letter', 'A4']) {
        const pdf = await desk.page.raw.pdf({ format });
        assert.equal(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g).length, sheets, format);
      }
    });

    test('are printed two to a page, with a box for each point, and without groups in a secret vote', async (t) => {
      const running = await server(t, agenda),
        desk = await Desk.open(await place.context(t), running);
      await desk.page.eval(() => void (window.print = () => {}));
      await presses(desk, 'mode-prepare', 'checklist', 'print-spare-ballots');
      await desk.picks('[data-field="ballot-rows"]', '30');
      await presses(desk, 'print');
      await sees(desk, '.printout');
      const pages = await desk.page.eval(() =>
        [...document.querySelectorAll('.printout > div')].map(({ children }) => [
          children.length,
          ...['li', 'li i', '.printed-groups i'].map((part) => children[0].querySelectorAll(part).length),
        ]),
      );
      assert.deepEqual(pages, [
        [2, 15, 45, 2],
        [2, 2, 2, 0],
        [1, 30, 30, 0],
      ]);
    });
  },
  few('chromium'),
);
