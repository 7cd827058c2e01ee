// A participant joins, votes and asks by keyboard with Orca, which must say each event once. Run it with ./dev test screen-reader.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaWith } from '../browser/phone/forms.mjs';
import { atEnd, facilitator, server } from '../browser/room/suite.mjs';
import { Orca } from './orca.mjs';

/** Orca may also read the question as the heading that has the focus. */
const OPENED = /Voting is open. What should we work on/;

/** @param {string} said @param {...RegExp} phrases */
function assertOnce(said, ...phrases) {
  for (const phrase of phrases) assert.equal(said.split(phrase).length - 1, 1, `${phrase} in "${said}"`);
}

test('Orca says each event once', async (t) => {
  const running = await server(t, agendaWith('choice', 'dots', 'agreement')),
    desk = await facilitator(t, running),
    orca = new Orca();
  atEnd(t, () => orca.close());
  const after = async (command, item, ...phrases) => {
    await desk.act(command, item);
    assertOnce(await orca.hears(phrases[0]), ...phrases);
  };
  await orca.open(running.address('phone', { lang: 'en' }));

  await orca.tabTo(/Tanneries/);
  assertOnce(await orca.press('Return'), /You have joined/);

  await after('open', { item: 'choice' }, OPENED);
  await orca.tabTo(/radio/);
  await orca.press('space');
  await orca.tabTo(/Submit vote/);
  assertOnce(await orca.press('Return', /recorded/), /Your vote is recorded/);
  await after('close', { item: 'choice' }, /Voting is closed/);
  await after('reveal', { item: 'choice' }, /Adopted: Testing laboratory/);

  await after('open', { item: 'dots' }, OPENED);
  await orca.tabTo(/Add a point to Testing laboratory/);
  assertOnce(await orca.press('space'), /One point\. 4 points left|1 point\. 4 points left/i);
  await orca.tabTo(/Submit vote/);
  assertOnce(await orca.press('Return', /still have/), /You still have 4 points/);
  await orca.tabTo(/Use the rest/);
  await orca.press('Return');
  await after('countdown', { item: 'dots', seconds: 18 }, /seconds left/, /not submitted yet/);
  await after('close', { item: 'dots' }, /Voting is closed/, /You did not submit your answer/);

  await after('open', { item: 'agreement' }, OPENED);
  await orca.tabTo(/Strongly agree/);
  await orca.press('space');
  await orca.tabTo(/Next/);
  assertOnce(await orca.press('Return'), /We attend a trade fair together/);
  await after('close', { item: 'agreement' }, /Voting is closed/);

  await desk.act('questions', { mode: 'open' });
  await orca.tabTo(/Questions/);
  assertOnce(await orca.press('Return'), /Audience questions/);
  await orca.tabTo(/Your question/);
  orca.type('Who pays');
  assert.doesNotMatch(await orca.press('Tab'), /without your name|of 280/);
  assertOnce(await orca.press('Return', /received/), /Your question was received/);
});
