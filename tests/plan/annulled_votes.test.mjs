// The limits of the rule that a corrected slip changes only the history. pairs.test.mjs checks the rule itself.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { htmlText } from '../documents/html_text.mjs';
import { slidesText, wordText, workbookText } from '../documents/office_text.mjs';
import { poll } from '../support/agenda.mjs';
import { connect } from '../support/client.mjs';
import { Page } from '../support/page.mjs';
import { renderConsole, renderPhone, visibleText } from '../support/screens.mjs';
import { openWorkshop } from './vote_log.mjs';

const motion = (id, title, more) => poll(id, { title, role: 'motion', in_favour: 'a', ...more });
const priorities = (id, names, more) =>
  poll(id, {
    ...{ title: 'What comes first?', role: 'priorities', method: 'dots', params: { dots: 3, seats: 1 } },
    options: names.map((name) => ({ id: name, text: `Theme ${name}` })),
    ...more,
  });
const times = (count, value) => Array(count).fill(value);
const [YES, NO] = [{ choice: 'a' }, { choice: 'b' }];

const plain = (text) => text.replace(/[\u200e\u200f\u2066-\u2069]/gu, '');
const printed = async (day) => plain(htmlText(String(await day.file('report.html?layout=page'))));

async function openPage(t, day, hello) {
  const page = await Page.open(day.server, hello);
  t.after(() => page.close());
  return page;
}
const openConsole = (t, day) => openPage(t, day, { role: 'facilitator', key: day.server.keys.facilitator });

test('an annulled round keeps its wording when the next round has another, apart from corrected spelling', async (t) => {
  const [typo, wrong, right] = ['Rasie', 'Raise', 'Raise'].map(
      (verb, at) => `${verb} the annual fee to ${at < 2 ? 5000 : 50}`,
    ),
    day = await openWorkshop(t, [motion('fee', typo)], times(6, {}));
  await day.vote('fee', [YES, ...times(5, NO)]);
  for (const command of ['close', 'reveal']) await day.act(command, { item: 'fee' });
  await day.act('void', { item: 'fee', then: 'repeat', text: 'A wrong amount' });
  for (const text of [wrong, right]) await day.act('amend', { item: 'fee', text });
  await day.vote('fee', times(6, YES), 2);
  await day.act('close', { item: 'fee' });

  const questions = new Set((await day.csv()).map(({ question }) => question));
  assert.deepEqual([...questions], [`${wrong} · Round 1 of 2 (annulled)`, `${right} · Round 2 of 2`]);
  assert.match(
    await printed(day),
    /5000” \(annulled\): A \(1\) · B \(5\)\n[^]*“A wrong amount”\. The annulled vote, on the earlier wording,/,
  );
  assert.deepEqual(
    (await day.sheets()).map(({ sheet }) => sheet),
    ['1.1 Raise the annual fee to …', `1.2 ${right}`],
  );
  assert.match(plain(htmlText(String(await day.file('report.html')))), /Round 1 of 2 · Raise the annual fee to 5000/);
  assert.match(plain(wordText(await day.file('minutes.docx'))), /Until then, the motion had been rejected/);
  assert.match(String(await day.file('log.csv')), /,ballot,fee,Raise the annual fee to 5000,1,/);
});

test('the slides give the whole reason and outcome of an annulled vote', async (t) => {
  const reason =
      'Several members said that they had heard the old amount, so the chair read the motion aloud and asked everyone to vote again',
    day = await openWorkshop(t, [motion('fee', 'Raise the fee')], times(6, {}));
  await day.vote('fee', [YES, ...times(5, NO)]);
  await day.act('close', { item: 'fee' });
  await day.act('void', { item: 'fee', then: 'repeat', text: reason });
  await day.vote('fee', times(6, YES), 2);
  await day.act('close', { item: 'fee' });

  const slides = plain(slidesText(await day.file('slides.pptx')));
  assert.ok(slides.includes(`“${reason}”. The annulled vote would have had a different outcome (ballots: 6).`), slides);
});

test('the official round keeps its wording if it is a motion, or if an edit changes the meaning', async (t) => {
  const votes = [poll('one', { title: 'A van?' }), poll('two', { title: 'Sell?' }), motion('three', 'Pay 500')],
    day = await openWorkshop(t, votes, times(1, {}));
  for (const { id } of votes) {
    await day.vote(id, [YES]);
    await day.act('close', { item: id });
  }
  await day.act('amend', { item: 'one', text: 'Shall we buy a van?' });
  await day.act('amend', { item: 'two', text: 'Rent out?', changes_meaning: true });
  await day.act('amend', { item: 'three', text: 'Pay 50' });
  const questions = new Set((await day.csv()).map(({ question }) => question));
  assert.deepEqual([...questions], ['Shall we buy a van?', 'Sell?', 'Pay 500']);

  const body = await renderConsole((await openConsole(t, day)).state, 'en', { mode: 'results' });
  assert.equal(visibleText(body.querySelector('.results-main .question')), 'Pay 500');

  await day.act('round', { item: 'three' });
  await day.vote('three', [NO], 2);
  await day.act('close', { item: 'three' });
  assert.match(plain(wordText(await day.file('minutes.docx'))), /^Round 1 of 2: “Pay 500” · Approved/m);
});

test('a replaced secret motion has no figures beside the result if they would give one ballot away', async (t) => {
  const secret = { secrecy: 'secret', results: 'hidden' },
    day = await openWorkshop(t, [motion('old', 'Fee of 500', secret)], times(7, {}));
  await day.vote('old', [YES, ...times(5, NO)]);
  await day.act('void', { item: 'old', then: 'replace', text: 'A typo', what: motion('new', 'Fee of 50', secret) });
  await day.vote('new', [YES, YES, ...times(5, NO)]);
  await day.act('close', { item: 'new' });
  await (await openConsole(t, day)).reloadWhenCounted();
  assert.match(await printed(day), /“Fee of 500” \(annulled\)$/m);
});

test('an annulled round has no number present, even if somebody gave one', async (t) => {
  const of_present = { params: { majority: '2/3', majority_of: 'present' } },
    day = await openWorkshop(
      t,
      [motion('guessed', 'One', of_present), motion('counted', 'Two', of_present)],
      times(4, {}),
    );
  await day.vote('guessed', times(3, YES));
  await day.act('void', { item: 'guessed', text: 'The network failed' });
  await day.vote('counted', times(3, YES));
  await day.act('close', { item: 'counted', present: 9 });
  await day.act('void', { item: 'counted', text: 'A mistake' });
  assert.deepEqual(plain(await workbookText(await day.file('votes.xlsx'))).match(/of those present( \(\d+\))?\./g), [
    'of those present.',
    'of those present.',
  ]);
});

test('a device that joins after the last close takes part once it asks a question, or another vote opens', async (t) => {
  const day = await openWorkshop(t, [poll('first'), poll('second')], times(3, {})),
    participants = async () => /Participants: (\d+)/.exec(plain(wordText(await day.file('minutes.docx'))))[1];
  await day.act('questions', { mode: 'open' });
  await day.vote('first', times(3, YES));
  await day.act('close', { item: 'first' });
  const visitor = await connect(day.server, {});
  assert.equal(await participants(), '3');
  await visitor.request({ type: 'ask', text: 'When is the next meeting?' });
  assert.equal(await participants(), '4');
  await connect(day.server, {});
  await day.act('open', { item: 'second' });
  assert.equal(await participants(), '5');
});

test('hands that were miscounted and annulled do not raise the attendance', async (t) => {
  const day = await openWorkshop(t, [motion('fee', 'Fee')], times(3, {}));
  await day.act('open', { item: 'fee' });
  await day.act('hands', { item: 'fee', option: 'a', count: 300 });
  await day.act('void', { item: 'fee', then: 'repeat', text: 'A miscount' });
  await day.vote('fee', times(3, YES), 2);
  await day.act('close', { item: 'fee' });
  assert.match(plain(wordText(await day.file('minutes.docx'))), /Participants: 3 /);
});

for (const [name, more, change, draft, has_added] of [
  ['the same question', {}, {}, '2', true],
  ['another question', {}, { title: 'What comes last?' }, undefined, false],
  ['a secret vote', { secrecy: 'secret' }, {}, undefined, true],
])
  test(`after ${name} is put again, the phone has ${draft ? 'its earlier points' : 'an empty ballot'}`, async (t) => {
    const day = await openWorkshop(t, [priorities('old', ['lab', 'school'], more)], []),
      phone = await openPage(t, day, { role: 'voter' }),
      what = priorities('new', ['lab', 'school', 'water'], { ...more, ...change });
    await day.act('open', { item: 'old' });
    await phone.request({ type: 'cast', item: 'old', round: 1, ballot: { points: { school: 2 } } });
    await day.act('void', { item: 'old', then: 'replace', text: 'A missing theme', what });
    await day.act('open', { item: 'new' });

    const body = await renderPhone(await phone.reload(), 'en', { ballots: phone.ballots }),
      notice = visibleText(body.querySelector('[data-part="annulled-ballot"]'));
    assert.match(notice, /annulled/);
    assert.equal(notice.includes('Theme water'), has_added);
    assert.equal(/[1-9]/.exec(visibleText(body.querySelector('[data-option="school"] [data-points]')))?.[0], draft);
    assert.equal(visibleText(body).includes('comparing the results'), more.secrecy === 'secret');
  });

test('a replaced vote leaves the console’s agenda', async (t) => {
  const day = await openWorkshop(t, [priorities('old', ['lab', 'school']), poll('lunch')], times(1, {}));
  await day.vote('old', [{ points: { lab: 1 } }]);
  await day.act('void', { item: 'old', then: 'replace', text: 'A slip', what: priorities('new', ['lab', 'water']) });
  const body = await renderConsole((await openConsole(t, day)).state);
  assert.deepEqual(
    [...body.querySelectorAll('[data-pane="agenda"] [data-item]')].map(({ dataset }) => dataset.item),
    ['new', 'lunch'],
  );
});

test('Clear my test is offered only for one or two ballots from at most two phones', async (t) => {
  for (const [phones, ballots, hands, is_offered] of [
    [1, 0, 0, false],
    [1, 1, 0, true],
    [2, 2, 0, true],
    [3, 1, 0, false],
    [1, 1, 1, false],
  ]) {
    const day = await openWorkshop(t, [poll('vote')], times(phones, {}));
    await day.vote('vote', times(ballots, YES));
    if (hands > 0) await day.act('hands', { item: 'vote', option: 'a', count: hands });
    const body = await renderConsole(await (await openConsole(t, day)).reloadWhenCounted());
    assert.equal(!!body.querySelector('[data-act="clear-test"]'), is_offered, String([phones, ballots, hands]));
  }
});

test('the history gives no outcome for secret ballots that were never decrypted', async (t) => {
  const secret = { secrecy: 'secret', results: 'hidden' },
    day = await openWorkshop(
      t,
      [motion('annulled', 'Adopt the budget', secret), motion('few', 'Adopt the plan', secret)],
      times(8, {}),
    );
  await day.vote('annulled', times(6, YES));
  await day.act('void', { item: 'annulled', text: 'A guest voted' });
  await day.vote('few', times(2, YES));
  for (const command of ['close', 'reveal', 'open', 'close']) await day.act(command, { item: 'few' });
  const report = plain(htmlText(String(await day.file('report.html?lang=en'))));
  assert.match(report, /A guest voted/);
  assert.match(report, /and then reopened/);
  assert.doesNotMatch(report, /motion (is|was|had) (not|been rejected)/);
});
