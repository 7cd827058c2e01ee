// A workshop with a deck, logos, a vote on pictures, a SWOT that the room writes, audience questions and voting cards.

import assert from 'node:assert/strict';
import { randomBytes, randomUUID } from 'node:crypto';

import { connect, Facilitator } from '../support/client.mjs';
import { call } from '../support/http.mjs';
import { firstWorkshop, Server } from '../support/server.mjs';
import { upload } from './client.mjs';
import { imageOf, jpeg } from './jpeg.mjs';

const both = (ar, en) => ({ ar, en });
const shaped = (seed, width, height, alt) => {
  const file = jpeg(seed, { width, height });
  return { file, image: imageOf(file, file, { w: width, h: height, alt }) };
};

export const markup = '=1+1 <img src=x onerror="alert(1)"> &amp; </w:t>';
export const secrets = ['speaker-only-text', 'pending-question-text', 'hidden-question-text', 'hidden-idea-text'];
export const logos = [
  [320, 64],
  [96, 96],
  [192, 96],
  [64, 128],
].map(([width, height], i) => shaped(i + 1, width, height, both(`شعار ${i + 1}`, `Logo ${i + 1} "<b>`)));
export const pictures = [0, 1, 2].map((i) => shaped(10 + 2 * i, 256, 160, both(`رسم ${i + 1}`, `Drawing ${i + 1}`)));
export const pages = Array.from({ length: 20 }, (_, i) => shaped(20 + i, 64, 32));
export const unused = jpeg(99);

const slide = (i) => ({
  ...{ id: `page-${i + 1}`, kind: 'slide', title: `Page ${i + 1}`, deck: 'analysis', image: pages[i].image },
  speaker_note: secrets[0],
});
const vote = (id, title, more) => ({ id, kind: 'vote', method: 'plurality', title, ...more });
const yesOrNo = [
  { id: 'yes', text: both('نعم', 'Yes') },
  { id: 'no', text: both('لا', 'No') },
];
const categories = [
  { id: 'strengths', name: both('نقاط القوة', 'Strengths') },
  { id: 'weaknesses', name: both('نقاط الضعف', 'Weaknesses') },
  { id: 'opportunities', name: both('الفرص', 'Opportunities') },
  { id: 'threats', name: both('التهديدات', 'Threats') },
];

const agenda = {
  sawt: 1,
  title: both('يوم الاستراتيجية', 'Strategy day'),
  languages: ['en', 'ar'],
  settings: { admission: 'cards' },
  letterhead: { host: both('غرفة التجارة', 'Chamber of commerce') },
  branding: { accent: '#ff8800', logos: logos.map(({ image }) => image) },
  items: [
    slide(0),
    vote('swot', both('حلّلوا القطاع', 'Analyse the sector'), { method: 'words', as: 'cards', params: { categories } }),
    vote('design', both('أي تصميم نعتمد؟', 'Which design?'), {
      speaker_note: secrets[0],
      options: pictures.map(({ image }, i) => ({
        id: `d${i}`,
        text: both(`تصميم ${i + 1}`, `Design ${i + 1}`),
        image,
      })),
    }),
    vote('budget', both('هل نقرّ الميزانية؟', 'Approve the budget?'), {
      ...{ secrecy: 'named', options: yesOrNo },
      params: { eligible: 'cards', quorum: '3/4' },
    }),
  ],
};

async function seatVoters(server, workshop, desk) {
  await desk.act('cards', { count: 10 });
  const { cards } = await (await call(workshop, 'cards')).json(),
    voters = [];
  for (const { code } of cards.slice(0, 7)) {
    const token = randomBytes(16).toString('hex');
    voters.push(Object.assign(await connect(server, { token, card: code }), { token }));
  }
  await desk.act('reissue', { card: 8 });
  for (const card of [9, 10]) await desk.act('revoke', { card });
  return voters;
}

async function askQuestions(workshop, desk, voters) {
  async function send({ token }, message) {
    const answer = await (await call(workshop, 'questions', { id: randomUUID(), ...message }, { key: token })).json();
    assert.equal(answer.type, 'receipt', JSON.stringify(answer));
    return answer.entry;
  }
  await desk.act('questions', { mode: 'moderated' });
  for (const [i, [text, states, votes]] of [
    [markup, ['approved'], 1],
    ['متى يبدأ تمويل المختبر المشترك، ومن سيديره؟', ['answered'], 4],
    [secrets[1], [], 0],
    [secrets[2], ['approved', 'hidden'], 0],
  ].entries()) {
    const question = await send(voters[i], { type: 'ask', text });
    for (const state of states) await desk.act('moderate', { question, state });
    for (const voter of voters.slice(0, votes)) await send(voter, { type: 'upvote', question, on: true });
  }
}

/** Runs the whole day. With `with_images` false, no file is uploaded. */
export async function presentedDay(t, with_images = true) {
  const server = await Server.start(agenda),
    workshop = firstWorkshop(server.ready),
    desk = await Facilitator.open(server);
  t.after(() => server.stop());
  if (with_images) await upload(workshop, unused, ...[...logos, ...pictures, ...pages].map(({ file }) => file));
  for (let i = 1; i < pages.length; i++) await desk.act('add', { what: slide(i) });
  for (const page of ['page-19', 'page-20']) await desk.act('remove', { item: page });
  const voters = await seatVoters(server, workshop, desk);
  async function hold(item, ballots) {
    await desk.act('open', { item });
    for (const [i, ballot] of ballots.entries()) assert.equal((await voters[i].cast(item, ballot)).type, 'receipt');
    await desk.act('close', { item });
  }
  await askQuestions(workshop, desk, voters);
  await hold('swot', [
    { words: ['حرفيون مهرة', 'Cheap imports'], categories: ['strengths', 'threats'] },
    { words: ['حرفيون مهرة', 'No laboratory'], categories: ['strengths', 'weaknesses'] },
    { words: ['No testing lab', markup], categories: ['threats', 'weaknesses'] },
    { words: ['أسواق التصدير', secrets[3]], categories: ['strengths', 'threats'] },
    { words: ['Cheap imports'], categories: ['threats'] },
  ]);
  await desk.act('categorise', { item: 'swot', options: ['No testing lab'], category: 'weaknesses' });
  await desk.act('sort', {
    item: 'swot',
    options: ['No laboratory', 'No testing lab'],
    what: { topic: 'alike', new: true, category: 'weaknesses' },
  });
  await desk.act('categorise', { item: 'swot', options: ['أسواق التصدير'], category: 'opportunities' });
  await desk.act('cover', { item: 'swot', word: secrets[3], text: 'Off topic' });
  const options = ['No laboratory', 'Cheap imports'].map((text, i) => ({
    ...{ id: `p${i}`, text },
    from: [{ item: 'swot', round: 1, options: [text] }],
  }));
  await desk.act('add', { what: vote('priorities', both('الأولويات', 'Priorities'), { options }) });
  const choices = (...ids) => ids.map((choice) => ({ choice }));
  await hold('priorities', choices('p0', 'p0', 'p0', 'p1', 'p0'));
  await hold('design', choices('d1', 'd1', 'd0', 'd2', 'd1', 'd0'));
  await hold('budget', choices('yes', 'yes', 'yes', 'yes', 'yes', 'yes', 'no'));
  await desk.act('show', { view: 'plan' });
  const file = async (route) => Buffer.from(await (await call(workshop, route)).arrayBuffer());
  return { server, workshop, desk, file };
}
