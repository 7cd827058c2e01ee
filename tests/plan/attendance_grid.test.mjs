// Crosses cards, members, the head count, proxies, the kind of quorum, the state of the phones and the other ways of
// voting. In every case, all rendered screens and documents must give the numbers of a small independent model.
// SAWT_FULL=1 holds all cases, and other runs a seeded sample.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';

import { outcomeWith } from '../../web/desk/meeting/corrected_outcome.js';
import { asksBeforeClosing, atZero } from '../../web/desk/state/closing.js';
import { tallyOf } from '../../web/shared/store.js';
import { htmlText } from '../documents/html_text.mjs';
import { slidesText, wordText } from '../documents/office_text.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { assertRecountAgrees } from '../support/piles.mjs';
import { random } from '../support/random.mjs';
import { Server } from '../support/server.mjs';
import { until } from '../support/until.mjs';
import { Meeting } from './attendance/meeting.mjs';
import * as model from './attendance/model.mjs';
import { readConsole, readPhoneTurnout, readProjector } from './attendance/readings.mjs';
import { unzipped } from './word_file.mjs';

/** A server admits only so many new workshops and voters from one address in a minute. */
const CASES_PER_SERVER = 12;
const CASES_AT_ONCE = 4;
const SAMPLED_SHARE = 1 / 4;

const cases = model.CASES.filter(() => process.env.SAWT_FULL === '1' || random() < SAMPLED_SHARE);

const plain = (text) => text.replace(/[\u200e\u200f\u2066-\u2069]/gu, '').replace(/\s+/gu, ' ');

/** The console and the projector stay open, so they may need a moment. */
async function assertScreens({ desk, stage, situation }, id, status, expected) {
  const numbersOn = ({ state }) => {
    const { voted, of, quorum } = tallyOf(state, id).attendance;
    return { status: state.items[id].status, voted, of, quorum };
  };
  const numbers = Array(2).fill({ status, voted: expected.voted, of: expected.of, quorum: expected.quorum }),
    sentences = Array(2).fill(model.screenSentence(expected)),
    read = () => Promise.all([readConsole(desk.state), readProjector(stage.state)]),
    turnouts = async () => (await read()).map(({ turnout }) => turnout),
    agree = async () =>
      isDeepStrictEqual([desk, stage].map(numbersOn), numbers) && isDeepStrictEqual(await turnouts(), sentences);
  await until('the screens agree', agree, { timeoutMs: 5000 }).catch(() => {});
  assert.deepEqual([desk, stage].map(numbersOn), numbers);
  const readings = await read();
  assert.deepEqual(
    readings.map(({ turnout }) => turnout),
    sentences,
  );
  if (status === 'open')
    assert.deepEqual(
      readings.map(({ quorum }) => quorum),
      model.quorumSentences(situation, expected),
    );
}

/** The phone is opened again. */
async function assertPhone({ phones: [phone] }, expected) {
  assert.equal(await readPhoneTurnout(await phone.reload(), phone.ballots), model.screenSentence(expected));
}

async function assertOpenVote(meeting, id, expected) {
  await assertScreens(meeting, id, 'open', expected);
  await assertPhone(meeting, expected);
}

/** A phone gives the turnout of a closed vote only with its result. */
async function assertClosedVote(meeting, id, expected) {
  await assertScreens(meeting, id, 'closed', expected);
  await meeting.act('reveal', { item: id });
  await meeting.desk.reloadWhenCounted();
  await assertPhone(meeting, expected);
}

async function assertClosingAdvice({ desk: { state }, situation }, expected) {
  const { channel } = situation,
    { voted, of, quorum } = expected,
    item = state.items.first,
    is_complete = voted === of,
    { main_button: names } = await readConsole(state),
    awaits_others = !is_complete && ['paper', 'tablet'].includes(channel);
  assert.equal(
    asksBeforeClosing(state, item),
    !is_complete || model.lacksQuorum(situation, expected),
    'closing asks unless all have voted',
  );
  assert.equal(!!tallyOf(state, 'first').attendance.needs_number, situation.members === 'present' && voted < quorum);
  assert.equal(/Everyone has voted/.test(names), is_complete, names);
  assert.equal(atZero(state, item, 'close'), awaits_others ? 'warn' : 'close');
  if (awaits_others && of) assert.match(names, new RegExp(channel));
}

/** The numbers after each "Ballots" or "Votes cast", without repeats. */
const turnoutsIn = (text) => [
  ...new Set([...plain(text).matchAll(/(?:Ballots|Votes cast):? (\d+(?: of \d+)?)/g)].map(([, numbers]) => numbers)),
];

async function assertDocuments(meeting, votes) {
  const numbers = [...new Set(votes.map(({ voted, of }) => (of ? `${voted} of ${of}` : String(voted))))],
    texts = {
      minutes: wordText(await meeting.file('minutes.docx')),
      slides: slidesText(await meeting.file('slides.pptx')),
      report: htmlText(String(await meeting.file('report.html'))),
    };
  for (const [name, text] of Object.entries(texts)) {
    assert.deepEqual(turnoutsIn(text), numbers, name);
    const figures = [...plain(text).matchAll(/Participants:? (\d+)|(\d+) people took part/g)].map(([, a, b]) => a ?? b);
    assert.deepEqual([...new Set(figures)], [String(model.expectedParticipants(meeting.situation))], name);
  }
  const sheet = String(unzipped(await meeting.file('log.xlsx')).get('xl/worksheets/sheet1.xml')),
    cell = (name) => Number(new RegExp(`<c r="${name}"[^>]*><v>([^<]*)`).exec(sheet)?.[1]) || undefined;
  assert.deepEqual(
    [2, 3].map((row) => [cell(`D${row}`), cell(`E${row}`)]),
    votes.map(({ voted, of }) => [voted, of]),
    'workbook',
  );
}

/** The dialog's preview must be what the model expects. */
async function correctPresent(meeting, { of: present, decision }) {
  const state = await meeting.desk.reloadWhenCounted();
  assert.equal(outcomeWith(state.items.second, tallyOf(state, 'second'), present).is, decision.split(' ')[0]);
  await meeting.act('attendance', { item: 'second', present, text: 'Mistyped' });
}

async function hold(ready, situation) {
  const meeting = await Meeting.open(ready, situation),
    { commands, dialogs } = meeting.console,
    [first, second] = [model.expectedTurnout(situation), model.expectedMotion(situation)];
  try {
    await meeting.vote('first');
    const head_count = model.headCountOf(situation);
    if (head_count > 0) await meeting.act('agenda', { what: { head_count } });
    await assertOpenVote(meeting, 'first', first);
    await assertClosingAdvice(meeting, first);
    await meeting.act('close', { item: 'first' });
    await assertClosedVote(meeting, 'first', first);
    const { decision } = tallyOf(meeting.desk.state, 'first').result;
    assert.equal(decision.is, model.lacksQuorum(situation, first) ? 'no-quorum' : 'adopted');

    await meeting.wakePhones();
    await meeting.vote('second');
    await assertOpenVote(meeting, 'second', first);
    assert.equal(atZero(meeting.desk.state, meeting.desk.state.items.second, 'close'), 'warn');
    const typed = model.mistypes(situation) ? model.MEMBERS : model.peopleIn(situation);
    dialogs.thosePresent = (item) => commands.closeWithPresent(item, typed);
    await commands.close(meeting.desk.state.items.second);
    if (model.mistypes(situation)) await correctPresent(meeting, second);
    await assertClosedVote(meeting, 'second', second);
    const { is, needed, of } = tallyOf(await meeting.desk.reloadWhenCounted(), 'second').result.decision;
    assert.equal(`${is} ${needed}/${of}`, second.decision);

    await assertDocuments(meeting, [first, second]);
    await assertRecountAgrees(meeting.workshop);
  } finally {
    meeting.close();
  }
}

test(`screens and documents give the model's numbers in ${cases.length} cases`, async () => {
  const failures = [];
  for (let first = 0; first < cases.length && failures.length === 0; first += CASES_PER_SERVER) {
    const waiting = cases.slice(first, first + CASES_PER_SERVER),
      server = await Server.start(agendaOf([poll('unused')]));
    async function work() {
      for (let situation; (situation = waiting.shift());)
        await hold(server.ready, situation).catch((error) => failures.push([situation, error]));
    }
    await Promise.all(Array.from({ length: CASES_AT_ONCE }, work));
    await server.stop();
  }
  const [[situation, cause] = []] = failures;
  if (cause) throw new Error(`${failures.length} cases fail, first ${JSON.stringify(situation)}: ${cause.stack}`);
});
