// An assembly in the console: its rules are set once, and every way of making a decision follows them.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { replay } from '../../web/recount/replay.js';
import { agendaOf, poll } from '../support/agenda.mjs';
import { until } from '../support/until.mjs';
import { entersMode, saves } from './room/editor.mjs';
import { Desk, Stage } from './room/people.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const field = (name) => `[data-field="${name}"]`;
const act = (name) => `[data-act="${name}"]`;
const seesIn = (person, selector, text) =>
  until(`${selector} says ${text}`, async () => {
    const shown = await person.page.eval(
      (where) =>
        [...document.querySelectorAll(where)]
          .filter((node) => node.checkVisibility())
          .map((node) => node.textContent.replace(/\s+/g, ' ')),
      selector,
    );
    return shown.some((one) => (text instanceof RegExp ? text.test(one) : one.includes(text)));
  });
const agendaNow = async (running) => JSON.parse(await running.read('agenda.json'));
const meeting = { members: 12, quorum: '1/2', secrecy: 'secret' };

inEachEngine('the rules of a meeting', (place) => {
  test('reach earlier and added decisions, survive edits, and show an override', async (t) => {
    const running = await server(t, agendaOf([poll('board', { role: 'election', secrecy: 'pseudonymous' })])),
      desk = await Desk.open(await place.context(t), running);
    await desk.setsLanguage('en');
    await entersMode(desk, 'prepare');
    await desk.click(act('meeting-rules'));
    await desk.picks(field('meeting-quorum'), '1/2');
    await desk.click(act('save-meeting'));
    await seesIn(desk, 'dialog', 'A quorum needs it');
    await desk.fills(field('meeting-members'), '١٢');
    await desk.picks(field('meeting-secrecy'), 'secret');
    await desk.click(act('save-meeting'));
    await seesIn(desk, '[data-part="meeting-rules"]', 'Secret vote · Quorum: 6 of 12');

    for (const name of ['add', 'add-motion']) await desk.click(act(name));
    await desk.fills(field('question'), 'Amend the statutes');
    await desk.click(act('setting-rules'));
    await desk.picks(field('majority'), '>=2/3');
    await desk.picks(field('majority_of'), 'members');
    await seesIn(desk, '.field', 'With 12 members, it needs 8 votes');
    await desk.picks(field('quorum'), '0');
    await seesIn(desk, '[data-part="own-rules"]', 'Quorum');
    await saves(desk);
    await desk.click(act('follow-meeting'));
    await saves(desk);
    const agenda = await agendaNow(running);
    assert.deepEqual([agenda.meeting, ...agenda.items.map(({ secrecy }) => secrecy)], [meeting, undefined, undefined]);
    assert.deepEqual(agenda.items[1].params, {
      ...{ majority: '2/3', majority_rule: 'at_least', majority_of: 'members', eligible: 'cards', group_weights: {} },
    });
  });

  test('show the quorum, lead a tied election to its runoff, and apply to a quick motion', async (t) => {
    const board = poll('board', { role: 'election' }),
      running = await server(t, agendaOf([board], { meeting })),
      context = await place.context(t),
      stage = await Stage.open(context, running),
      desk = await Desk.open(context, running),
      chair = await facilitator(t, running);
    await desk.setsLanguage('en');
    await entersMode(desk, 'present');
    await chair.act('show', { item: 'board' });
    await seesIn(desk, '[data-part="quorum"]', /6 of 12.*too few/);
    const room = await voters(t, running, Array(6).fill(undefined));
    await seesIn(desk, '[data-part="quorum"]', 'enough');
    await chair.act('open', { item: 'board' });
    await seesIn(stage, '[data-fact="quorum-needed"]', '6 of 12');
    room.forEach((voter, at) => voter.cast('board', { choice: board.options[at % 2].id }));
    await seesIn(stage, '[data-fact="quorum-needed"]', 'Quorum reached');
    await chair.act('close', { item: 'board' });
    await desk.click(act('reveal'));
    await seesIn(stage, 'p', 'Candidates tied: 2, seats left: 1');
    await desk.click(act('carry'));
    await desk.seesTextIn('.acts-main > .button', 'Create the runoff');
    await desk.click('.acts-main > .button');
    await until('the runoff is added', async () => (await running.results()).items.length === 2);

    for (const name of ['quick-question', 'method-motion']) await desk.click(act(name));
    await desk.fills(`dialog ${field('question')}`, 'Adjourn');
    await desk.click(act('save-open'));
    await seesIn(desk, '[data-part="quorum"]', 'Ballots still needed: 6');
    await seesIn(desk, '[data-part="unfilled-seats"]', 'Unfilled seats: 1');
    assert.deepEqual(
      [...replay(await running.read('log.jsonl')).items.values()].map(({ secrecy }) => secrecy),
      ['secret', 'secret', 'secret'],
    );
  });
});
