// The no-JavaScript client with pictures, categories, audience questions and voting cards.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agenda } from '../browser/room/agenda.mjs';
import { cardCodes, ideasVote, inIndicDigits, questionsOf } from '../browser/room/audience.mjs';
import { facilitator, server } from '../browser/room/suite.mjs';
import { join } from './visitor.mjs';

const markup = `"'></textarea><img src=x> &amp;`;

async function workshop(t, plan) {
  const running = await server(t, plan);
  const ballots = async () =>
    (await running.log('jsonl'))
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
      .filter(({ type }) => type === 'ballot' || type === 'opened');
  return { running, desk: await facilitator(t, running), ballots };
}

async function withCards(t) {
  const plan = agenda();
  plan.settings.admission = 'cards';
  plan.items[1].secrecy = 'named';
  const made = await workshop(t, plan);
  await made.desk.act('cards', { count: 2, group: 'designers' });
  await made.desk.act('open', { item: 'one' });
  return { ...made, codes: await cardCodes(made.running) };
}

test('an option shows its picture with the alternative text, and a slide links to its own', async (t) => {
  const plan = structuredClone(agenda()),
    image = { full: 'a'.repeat(64), small: 'b'.repeat(64), w: 640, h: 480, alt: markup };
  plan.items[0].image = plan.items[1].options[0].image = image;
  const { running, desk } = await workshop(t, plan),
    images = `/api/workshops/${running.code}/images/`;
  await desk.act('show', { item: 'welcome' });
  const slide = await join(running);
  assert.ok(slide.tags.some(({ href }) => href === images + image.full));
  assert.ok(!slide.tags.some(({ tag }) => tag === 'img'));
  await desk.act('open', { item: 'one' });
  const paper = await slide.visitor.open(slide.next);
  assert.deepEqual(
    paper.tags.filter(({ tag }) => tag === 'img').map(({ src, alt }) => [src, alt]),
    [[images + image.small, markup]],
  );
  assert.match(paper.headers.get('content-security-policy'), /img-src 'self'/);
});

test('each idea needs a category, and keeps it when the ballot is changed', async (t) => {
  const { running, desk, ballots } = await workshop(t, { ...agenda(), items: [ideasVote('swot')] });
  await desk.act('open', { item: 'swot' });
  const refused = await (await join(running)).send({ 'w:0': 'Skill', 'c:0': 'strengths', 'w:2': 'Imports' });
  assert.match(refused.text, /Choose a category for each idea/);
  const receipt = await refused.send({ 'c:2': 'threats' });
  assert.match(receipt.text, /Skill Strengths Imports Threats/);
  assert.equal((await receipt.follow('show=paper')).entered['c:1'], 'threats');
  await desk.act('close', { item: 'swot' });
  assert.deepEqual(
    (await ballots()).map(({ ballot }) => ballot),
    [{ words: ['Skill', 'Imports'], categories: ['strengths', 'threats'] }],
  );
});

test('a question sent twice counts once, and a refused one is not lost', async (t) => {
  const { running, desk } = await workshop(t, agenda());
  assert.doesNotMatch((await join(running)).html, /show=ask/);
  await desk.act('questions', { mode: 'moderated' });
  const form = await (await join(running)).follow('show=ask');
  assert.match(form.text, /stays in the workshop’s log/);
  assert.match((await form.send({ question: ' ' })).text, /Enter your question first/);
  await form.send({ question: markup });
  const sent = await form.send({ question: markup });
  assert.ok(sent.text.includes(`${markup} Waiting for approval`));
  assert.deepEqual(
    (await questionsOf(running)).map(({ text }) => text),
    [markup],
  );
  assert.doesNotMatch((await (await join(running)).follow('show=ask')).text, /img src/);

  const long = `${markup} ${'x'.repeat(280)}`,
    refused = await sent.send({ question: long });
  assert.deepEqual([refused.status, refused.entered.question], [422, long]);
  await desk.act('questions', { mode: 'closed' });
  const late = await refused.send({ question: 'Too late?' });
  assert.deepEqual([late.status, late.form, late.text.includes('Too late?')], [422, undefined, true]);
});

test('a missing, revoked, foreign or used card is refused, and a valid one votes in its group', async (t) => {
  const { running, desk, ballots, codes } = await withCards(t),
    [foreign] = (await withCards(t)).codes;
  await desk.act('revoke', { card: 2 });
  const form = await join(running);
  for (const [card, message] of [
    ['', /You entered 0/],
    [codes[1], /revoked or reissued/],
    [foreign, /match no card/],
  ]) {
    const refused = await form.send({ card });
    assert.deepEqual([refused.status, refused.view, refused.entered.card], [422, 'card', card]);
    assert.match(refused.text, message);
  }
  const watching = await form.send({ do: 'watch' });
  assert.deepEqual([watching.view, watching.form], ['watch', undefined]);
  const body = new URLSearchParams({ key: form.entered.key, round: 1, choice: 'lab', name: 'x' });
  assert.equal((await form.visitor.open(`/plain/${running.code}?item=one`, String(body))).status, 422);
  assert.deepEqual(await ballots(), []);

  const paper = await (
    await watching.follow('show=card')
  ).send({ card: inIndicDigits(codes[0].replace(/.{4}/g, '$& ')) });
  assert.deepEqual([paper.view, 'name' in paper.entered, paper.html.includes('show=group')], ['paper', false, false]);
  const receipt = await paper.send({ choice: 'export' });
  assert.equal(receipt.view, 'receipt');
  assert.ok(![...form.visitor.cookies.values()].join().includes(codes[0].slice(4)));
  const second = await (await join(running)).send({ card: codes[0] });
  assert.match(second.text, /in use on another device/);
  assert.doesNotMatch(second.text, /Export marketing/);

  await desk.act('reissue', { card: 1 });
  assert.equal((await paper.send({ choice: 'lab' })).status, 422);
  assert.match((await form.visitor.open(receipt.next)).text, /revoked or reissued/);
  assert.equal((await second.send({ card: (await cardCodes(running))[0] })).view, 'too-late');
  assert.deepEqual(
    (await ballots()).map(({ group, ballot }) => [group, ballot]),
    [['designers', { choice: 'export' }]],
  );
});
