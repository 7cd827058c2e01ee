// One person, one vote, as far as a hall can have it: a laptop that makes voters is noticed, the door is locked on it, and a round is counted
// without it. And what voters write is under a hand.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Voter } from '../support/client.mjs';
import { agenda, groups } from './room/agenda.mjs';
import { Desk, Phone, Records, Stage } from './room/people.mjs';
import { recount } from './room/recount.mjs';
import { few } from './room/sampling.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const words = {
  sawt: 1,
  title: 'What we need',
  languages: ['en'],
  items: [{ id: 'needs', kind: 'vote', title: 'What do we need most?', method: 'words', results: 'live' }],
};

/** One connection after the other, each somebody new: no hall fills like that. */
async function invent(running, many, item, ballot) {
  for (let made = 0; made < many; made++) {
    const ghost = new Voter(running, groups[0]);
    await ghost.start();
    ghost.setName('Sample voter');
    ghost.cast(item, ballot);
    await ghost.settled();
    ghost.stop();
  }
}

const scoresOf = async (running, item) =>
  (await running.results()).items.find(({ id }) => id === item).rounds[0].result.scores;

inEachEngine(
  'the door of the hall',
  (place) => {
    test('is locked on a laptop that makes voters, whose named ballots are then left out', async (t) => {
      const items = agenda().items.map((item) => (item.id === 'one' ? { ...item, secrecy: 'named' } : item)),
        running = await server(t, { ...agenda(), items, sample: false }),
        byWire = await facilitator(t, running);
      await byWire.act('open', { item: 'one' });
      const people = await voters(t, running, [...groups, ...groups]);
      people.forEach((voter) => voter.setName('Sample voter'));
      people.forEach((voter) => voter.cast('one', { choice: 'lab' }));
      await Promise.all(people.map((voter) => voter.settled()));
      const desk = await Desk.open(await place.context(t), running);
      await desk.setsLanguage('en');
      await invent(running, 45, 'one', { choice: 'design' });

      await desk.sees('the desk warns', () => !!document.querySelector('[data-door="rush"]'));
      await desk.strikes('l');
      await desk.sees('the desk says that it is locked', () => !!document.querySelector('[data-door="locked"]'));
      const late = await Phone.open(await place.context(t), running);
      await late.sees('the phone says why it cannot vote', () => !!document.querySelector('[data-line="outside"]'));
      await late.seesView('waiting');
      const stage = await Stage.open(await place.context(t), running);
      await stage.sees('the wall says so too', () => !!document.querySelector('#scene [data-locked]:not([hidden])'));

      await desk.closes();
      await desk.presses('late');
      await desk.sees('the form says how many would go', () =>
        document.querySelector('[data-field="since"]')?.selectedOptions[0].textContent.includes('51'),
      );
      // Here all came in the same seconds, so the moment is between two that can be chosen by hand.
      const joins = recount(await running.log('jsonl')).entries.filter(({ type }) => type === 'join');
      await desk.click('[data-act="cancel"]');
      await byWire.act('exclude', { item: 'one', since: joins[people.length].entry });
      assert.deepEqual(await scoresOf(running, 'one'), { lab: 6, design: 0, training: 0, export: 0 });
      await byWire.act('reveal', { item: 'one' });
      await stage.showsCounts({ lab: 6, design: 0, training: 0, export: 0 });
      await stage.sees('the wall tells what is left out', () =>
        /45|٤٥/.test(document.querySelector('.verdict')?.textContent ?? ''),
      );
      const records = await Records.open(await place.context(t), running);
      assert.equal(await records.checks(), 'right');

      await desk.presses('late');
      await desk.click('[data-act="late-back"]');
      await stage.showsCounts({ lab: 6, design: 45, training: 0, export: 0 });
    });

    test('is locked on the late joiners of an anonymous vote, which is repeated without them', async (t) => {
      const running = await server(t, { ...agenda(), sample: false }),
        byWire = await facilitator(t, running);
      await byWire.act('open', { item: 'one' });
      const [late] = await voters(t, running, [groups[0]]);
      late.cast('one', { choice: 'design' });
      await late.settled();
      const desk = await Desk.open(await place.context(t), running);
      await desk.closes();
      await desk.presses('late');
      await desk.sees('the console offers to vote again', () => !!document.querySelector('[data-act="late-again"]'));
      assert.equal(await desk.page.eval(() => !!document.querySelector('[data-act="late-sure"]')), false);
      await desk.click('[data-act="late-again"]');
      await desk.seesStatus('waiting');
      const commands = recount(await running.log('jsonl')).entries.filter(({ type }) =>
        ['lock', 'exclude', 'void'].includes(type),
      );
      assert.deepEqual(
        commands.map(({ type, since }) => [type, since > 0]),
        [
          ['lock', true],
          ['void', false],
        ],
      );
      assert.match(commands[1].text.en, /locked out/);
    });

    test('stays locked when the server is started anew, and lets in who was there', async (t) => {
      const running = await server(t, agenda()),
        byWire = await facilitator(t, running),
        phone = await Phone.open(await place.context(t), running, { group: groups[0] });
      await byWire.act('lock');
      await running.kill();
      await running.restart();
      const again = await facilitator(t, running);
      await again.act('open', { item: 'one' });
      await phone.seesPaper();
      await phone.marks({ choice: 'lab' });
      await phone.click('[data-action="send"]');
      await phone.seesState('counted');
      const late = await Phone.open(await place.context(t), running);
      await late.sees('a newcomer looks on', () => !!document.querySelector('[data-line="outside"]'));
      await again.act('unlock');
      await late.joins(groups[1]);
      await late.seesPaper();
    });
  },
  few('chromium'),
);

inEachEngine(
  'a word on the wall',
  (place) => {
    test('is taken down with one press, and shown again with another', async (t) => {
      const running = await server(t, words),
        byWire = await facilitator(t, running);
      await byWire.act('open', { item: 'needs' });
      const crowd = await voters(t, running, [null, null, null]);
      ['machines', 'training', 'An Insult'].forEach((word, i) => crowd[i].cast('needs', { words: [word, 'machines'] }));
      await Promise.all(crowd.map((voter) => voter.settled()));
      const stage = await Stage.open(await place.context(t), running),
        desk = await Desk.open(await place.context(t), running);
      const onWall = () => document.querySelector('#scene').textContent.includes('An Insult');
      await stage.sees('the word is on the wall', onWall);

      await desk.click('[data-act="cover"][data-word="an insult"]');
      await stage.sees('the word is gone', () => !document.querySelector('#scene').textContent.includes('An Insult'));
      assert.deepEqual(await scoresOf(running, 'needs'), { machines: 3, training: 1 });
      await byWire.act('close', { item: 'needs' });
      assert.doesNotMatch(await running.log('csv'), /an insult/i);
      const report = await running.get(`/api/workshops/${running.code}/report.html?lang=en`, running.keys.organiser);
      assert.doesNotMatch(report, /an insult/i);
      assert.match(await running.log('jsonl'), /An Insult/);

      const records = await Records.open(await place.context(t), running);
      await records.click('[data-act="download-jsonl"]');
      await records.seesTextIn('[data-download="events"] [data-part="hidden-texts"]', 'هذا الملف: 1');
      await records.seesTextIn('[data-download="events"] [data-audience]', 'وللمدقّقين فقط');
      await records.seesTextIn('[data-download="pdf"] [data-audience="publishing"]', 'للنشر');

      await desk.click('[data-covered="an insult"] [data-act="uncover"]');
      await stage.sees('the word is back', onWall);
    });
  },
  few('chromium'),
);
