// What the projector, phone and console say beside a result, rendered from the state of a real server.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { poll } from '../support/agenda.mjs';
import { Page } from '../support/page.mjs';
import { renderConsole, renderPhone, renderProjector, visibleText } from '../support/screens.mjs';
import { until } from '../support/until.mjs';
import { openWorkshop } from './vote_log.mjs';

/** A workshop with one open vote, its three pages, and nine more voters. */
async function openVote(t, vote, more) {
  const day = await openWorkshop(t, [poll('vote', vote)], Array(9).fill({}), more),
    pages = {};
  for (const role of ['stage', 'facilitator', 'voter']) {
    pages[role] = await Page.open(day.server, { role, key: day.server.keys[role] });
    t.after(() => pages[role].close());
  }
  await day.act('open', { item: 'vote' });
  const { stage, facilitator, voter } = pages;
  const render = async (change) => ({
    projector: await renderProjector(change(await stage.reload())),
    desk: await renderConsole(change(await facilitator.reload())),
    phone: await renderPhone(change(await voter.reload()), 'en', { ballots: voter.ballots }),
  });
  return Object.assign(day, {
    phoneVotes: (choice) => voter.request({ type: 'cast', item: 'vote', round: 1, ballot: { choice } }),
    /** Waits until `check` passes, because the server may count in the background. `change` edits each page's state. */
    shows: (check, change = (state) => state) =>
      until('the screens pass the check', async () => {
        check(await render(change));
        return true;
      }),
  });
}

const says = (bodies, pattern) => bodies.forEach((body) => assert.match(visibleText(body), pattern));

test('a phone’s turnout is never behind the chart beside it', async (t) => {
  const day = await openVote(t, { results: 'live' });
  await day.phoneVotes('a');
  for (const [voter, choice] of [...'aab'].entries()) await day.cast(voter, 'vote', { choice });
  const withTurnout = (turnout) => (state) => ({ ...state, room: { ...state.room, turnout } });
  await day.shows(({ phone }) => says([phone], /Voted: 4 of 10/), withTurnout({ voted: 1, of: 10, source: 'joined' }));
  await day.shows(({ phone }) => says([phone], /Voted: 4(?! of)/), withTurnout({ voted: 1, of: 2, source: 'joined' }));
});

test('a notice of an unknown kind is on the phone, the projector and the console', async (t) => {
  const day = await openVote(t, { decides: true }),
    notice = { kind: 'unknown-kind', message: { say: 'notice_annulled_round', why: { text: 'INJECTED' } } };
  for (const [voter, choice] of [...'aabab'].entries()) await day.cast(voter, 'vote', { choice });
  for (const command of ['close', 'reveal']) await day.act(command, { item: 'vote' });
  function addNotice(state) {
    const copy = structuredClone(state);
    copy.items.vote.rounds[0].notices = [notice];
    return copy;
  }
  await day.shows((screens) => {
    says(Object.values(screens), /INJECTED/);
    assert.ok(Object.values(screens).every((body) => body.querySelector('[data-notice=unknown-kind]')));
  }, addNotice);
});

test('a frozen chart says what it lacks', async (t) => {
  const day = await openVote(t, { decides: false, results: 'live' });
  for (const voter of [0, 1, 2]) await day.cast(voter, 'vote', { choice: 'a' });
  await day.shows(({ projector }) => assert.ok(projector.querySelector('[data-option="a"][data-count="1"]')));
  await day.act('freeze');
  await day.phoneVotes('b');
  await day.shows(({ projector, phone }) => {
    says([projector, phone], /This chart shows 1 of 4 answers\./);
    assert.doesNotMatch(visibleText(phone), /My vote|Receipt/);
  });
  await day.act('thaw');
  await day.shows(({ projector, phone }) => says([projector, phone], /the chart shows 2 of 4 votes until/));
});

test('a live chart says that it holds two ballots back, and marks my vote only at the close', async (t) => {
  const day = await openVote(t, { decides: true, results: 'live' });
  await day.phoneVotes('a');
  await day.shows((screens) => {
    says(Object.values(screens), /the chart starts at 3 votes/);
    assert.match(screens.projector.querySelector('.invitation').textContent, /^To keep votes/);
    assert.ok(screens.phone.querySelector('.figure').hidden, 'no zeros under the receipt');
  });
  for (const voter of [0, 1, 2, 3]) await day.cast(voter, 'vote', { choice: 'a' });
  await day.shows((screens) => {
    says(Object.values(screens), /Not final: .* the chart shows 3 of 5 votes until voting closes/);
    says([screens.phone], /Your vote or change counts/);
    says([screens.projector], /Voted: 5 of 10/);
    assert.equal(screens.phone.querySelector('.figure [data-mine]'), null);
  });
  await day.act('close', { item: 'vote' });
  await day.shows((screens) => {
    for (const body of Object.values(screens)) assert.doesNotMatch(visibleText(body), /keep votes anonymous/);
    assert.ok(screens.phone.querySelector('.figure [data-mine]'), 'my vote is marked');
  });
});

test('only the ballot of a reopened vote says that the result can reveal an answer', async (t) => {
  const day = await openVote(t, { results: 'live' });
  await day.shows(({ phone }) => assert.doesNotMatch(visibleText(phone), /can reveal your answer/));
  await day.cast(0, 'vote', { choice: 'a' });
  for (const command of ['close', 'open']) await day.act(command, { item: 'vote' });
  await day.shows(({ phone }) => says([phone], /reopened, so the result can reveal your answer/));
});
