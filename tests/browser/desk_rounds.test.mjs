// The facilitator steers the rounds of a vote: a frozen stage, the countdown, a second round, and what is made void.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { connect } from '../support/client.mjs';
import { call } from '../support/http.mjs';
import { firstWorkshop } from '../support/server.mjs';
import { agenda } from './room/agenda.mjs';
import { cardCodes } from './room/audience.mjs';
import { Desk, Phone, Records, Stage } from './room/people.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

inEachEngine('the desk', (place) => {
  test('freezes what the room sees and says how many ballots came since', async (t) => {
    const running = await server(t, agenda());
    const desk = await Desk.open(await place.context(t), running);
    const stage = await Stage.open(await place.context(t), running);
    const [first, second] = await voters(t, running, ['tanneries', 'designers']);
    await desk.opens('one');
    first.cast('one', { choice: 'lab' });
    await desk.reveals();
    await stage.showsCounts({ lab: 1, design: 0, training: 0, export: 0 });
    await desk.presses('freeze');
    await stage.shows({ frozen: '' });
    second.cast('one', { choice: 'export' });
    await second.settled();
    await stage.sees(
      'the stage says that one ballot came since',
      () => document.querySelector('[data-since]')?.dataset.since === '1',
    );
    assert.deepEqual(await stage.counts(), { lab: '1', design: '0', training: '0', export: '0' });
    await desk.page.reload(); // a desk that comes back is told too, and does not begin again at 0
    await desk.sees(
      'the desk says that one ballot came since',
      () => document.querySelector('[data-since]')?.dataset.since === '1',
    );
    // These appear once the projector preview has loaded, and move the freeze button.
    await desk.sees('the buttons for results', () => !!document.querySelector('[data-act="wall-sorted"]'));
    await desk.presses('freeze');
    await stage.showsCounts({ lab: 1, design: 0, training: 0, export: 1 });
  });

  test('opens again what the room has seen only when asked twice, and with the result hidden', async (t) => {
    const running = await server(t, agenda());
    const desk = await Desk.open(await place.context(t), running);
    const stage = await Stage.open(await place.context(t), running);
    const [voter] = await voters(t, running, ['tanneries']);
    await desk.opens('one');
    voter.cast('one', { choice: 'lab' });
    await voter.settled();
    await desk.closes();
    await desk.reveals();
    await stage.shows({ view: 'closed', status: 'closed' });
    await desk.presses('open-again');
    await desk.click('[data-dialog="reopen"] [data-act="cancel"]');
    await desk.seesStatus('closed');
    await desk.presses('open-again');
    await desk.click('[data-dialog="reopen"] [data-act="reopen-sure"]');
    await stage.shows({ view: 'hidden', status: 'open' });
    await desk.closes();
    await desk.presses('open-again');
    await desk.click('[data-dialog="reopen"] [data-act="round-sure"]');
    await desk.presses('open');
    await stage.shows({ status: 'open', round: '2' });
  });

  test('counts those ticked as present, reopens a live vote live, and corrects a copied title', async (t) => {
    const title = 'What shoud we fix?',
      options = [
        { id: 'a', text: 'Roads, lights' },
        { id: 'b', text: 'Clinic' },
      ],
      params = { majority: '1/2', majority_rule: 'at_least', majority_of: 'present' },
      items = [
        { id: 'one', kind: 'vote', title, options, method: 'plurality', decides: true, results: 'live', params },
      ];
    const running = await server(t, {
      ...agenda(),
      title,
      groups: [],
      items,
      settings: { admission: 'cards', group_limit: 1 },
    });
    await (await facilitator(t, running)).act('cards', { count: 3 });
    await call(firstWorkshop(running.ready), 'roster', {
      edition: 0,
      rows: [{ card: 2, name: 'Sample', present: true }],
    });
    const desk = await Desk.open(await place.context(t), running),
      voter = await connect(running, { card: (await cardCodes(running))[0] }),
      stage = await Stage.open(await place.context(t), running);
    t.after(() => voter.close());
    await desk.opens('one');
    await voter.cast('one', { choice: 'a' });
    await stage.showsTurnout(1, 2);
    await stage.showsCounts({ a: 0, b: 0 }); // with cards, even the first ballot is held back
    assert.doesNotMatch(await stage.page.eval(() => document.querySelector('#scene').textContent), /[%٪]/);
    await desk.sees('one of two', () => /[1١]\D+[2٢]/.test(document.querySelector('.people-line').textContent));
    await desk.presses('close');
    await desk.sees('the question', () => !!document.querySelector('[data-field="present"]'));
    assert.equal(await desk.valueIn('[data-field="present"]'), '2');
    await desk.sees(
      'that some may have left',
      () => !!document.querySelector('dialog [data-part="left"]')?.textContent,
    );
    await desk.click('[data-act="close-counted"]');
    await desk.seesStatus('closed');
    assert.equal(Number((await running.results()).items[0].rounds[0].result.decision.of), 2);
    await desk.sees('the quoted winner', () => /[«“].?Roads, lights/.test(document.body.textContent));
    await desk.presses('open-again');
    await desk.click('[data-act="reopen-sure"]');
    await stage.shows({ status: 'open' });
    await stage.showsCounts({ a: 1, b: 0 });
    await desk.presses('amend');
    await desk.fills('[data-dialog="amend"] input', 'What should we fix?');
    await desk.click('[data-dialog="amend"] [data-act="save"]');
    await desk.sees('the corrected title', () => document.title.includes('should'));
  });

  test('closes a vote by countdown, and a second round keeps the first', async (t) => {
    const running = await server(t, agenda());
    const byWire = await facilitator(t, running);
    const desk = await Desk.open(await place.context(t), running);
    const stage = await Stage.open(await place.context(t), running);
    const phone = await Phone.open(await place.context(t), running, { group: 'tanneries' });
    await desk.opens('one');
    await phone.seesVote('ما الأولوية الأولى؟');
    await phone.votes({ choice: 'lab' });
    await byWire.act('countdown', { item: 'one', seconds: 1, then: 'close' });
    await stage.shows({ status: 'closed' });
    await phone.seesView('closed');
    await desk.seesStatus('closed');
    await desk.presses('round');
    await desk.click('[data-act="round-sure"]');
    await desk.presses('open');
    await stage.shows({ status: 'open', round: '2' });
    await phone.seesVote('ما الأولوية الأولى؟');
    await phone.votes({ choice: 'export' });
    const { rounds } = (await running.results()).items.find(({ id }) => id === 'one');
    assert.deepEqual(
      rounds.map(({ round, ballots, result }) => [round, ballots, result.scores.lab, result.scores.export]),
      [
        [1, 1, 1, 0],
        [2, 1, 0, 1],
      ],
    );
  });

  test('makes an option void, and then the round: struck through everywhere, with the reason, and never erased', async (t) => {
    const running = await server(t, agenda());
    const desk = await Desk.open(await place.context(t), running);
    const stage = await Stage.open(await place.context(t), running);
    const phone = await Phone.open(await place.context(t), running, { group: 'tanneries' });
    const [voter, other] = await voters(t, running, ['designers', 'designers']);
    await desk.opens('one');
    await phone.votes({ choice: 'lab' });
    voter.cast('one', { choice: 'export' });
    other.cast('one', { choice: 'lab' });
    await Promise.all([voter.settled(), other.settled()]);
    await desk.reveals();
    await desk.closes();
    await desk.presses('void');
    await desk.click('[data-dialog="void"] [data-void-what="lab"]');
    await desk.click('[data-dialog="void"] [data-act="void-sure"]');
    await desk.sees(
      'the desk asks for a reason',
      () => document.querySelector('[data-dialog="void"] .wrong').textContent !== '',
    );
    await desk.page.type('[data-dialog="void"] [data-field="why"]', 'سُحب المشروع');
    await desk.click('[data-dialog="void"] [data-act="void-sure"]');
    const told = (what) => document.querySelector(`main [data-void="${what}"]`)?.textContent ?? '';
    for (const person of [desk, stage, phone]) {
      await person.sees(
        'the reason is told',
        (of) => (document.querySelector(`main [data-void="${of}"]`)?.textContent ?? '').includes('سُحب المشروع'),
        'lab',
      );
      await person.seesTextIn('main', 'والتالي في الترتيب: التسويق والتصدير');
      await person.sees('the laboratory alone is struck through', () => {
        const names = [...document.querySelectorAll('main [data-struck]')].map((each) => each.textContent);
        return names.length > 0 && names.every((name) => name.includes('مختبر'));
      });
    }
    await stage.showsCounts({ lab: 2, design: 0, training: 0, export: 1 });

    await desk.presses('void');
    await desk.page.type('[data-dialog="void"] [data-field="why"]', 'صوّت ضيوف');
    await desk.click('[data-dialog="void"] [data-act="void-sure"]');
    for (const person of [desk, stage, phone])
      await person.sees(
        'the reason is told',
        (of) => (document.querySelector(`main [data-void="${of}"]`)?.textContent ?? '').includes('صوّت ضيوف'),
        'round',
      );
    assert.equal(await desk.page.eval(() => !!document.querySelector('[data-act="open-again"]')), false);
    const records = await Records.open(await place.context(t), running);
    await records.sees('the records tell the reason', (of) => !!document.querySelector(`[data-void="${of}"]`), 'round');
    assert.equal(await records.checks(), 'right');
    assert.match(await records.page.eval(told, 'lab'), /سُحب المشروع/);

    await desk.presses('void');
    await desk.click('[data-dialog="void"] [data-act="void-restore"]');
    await stage.sees(
      'the round stands again',
      () => !document.querySelector('[data-void="round"]') && !!document.querySelector('[data-void="lab"]'),
    );
  });
});
