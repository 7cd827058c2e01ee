// A workshop in a language without a complete catalogue, over the wire: tags, pages, written responses and exports.

import assert from 'node:assert/strict';
import { connect as connectSocket } from 'node:net';
import { after, before } from 'node:test';

import { termOf } from '../../web/recount/methods/count.js';
import { replay } from '../../web/recount/replay.js';
import { describeVotes } from '../../web/recount/results.js';
import { bareForm } from '../../web/shared/same_form.js';
import { CATALOGUES, LANGS, documentBooks, wordsOf } from '../../web/words/books.js';
import { kindsAgenda } from '../browser/room/kinds.mjs';
import { bytes } from '../browser/room/taken_home.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { Connection, Facilitator } from '../support/client.mjs';
import { admin, create, request } from '../support/http.mjs';
import { test } from '../support/long_cases.mjs';
import { Server } from '../support/server.mjs';
import { unzipped } from './word_file.mjs';

let running;
before(async () => (running = await Server.start(null)));
after(() => running.stop());

/** Creates a workshop, which `running` then addresses. */
async function hold(t, agenda) {
  running.useWorkshop(await create(running.ready, agenda));
  const desk = await Facilitator.open(running);
  t.after(desk.close);
  return desk;
}

async function welcomeOf(hello) {
  const voter = await Connection.open(running, { role: 'voter', ...hello });
  return { voter, welcome: await voter.next(({ type }) => type === 'welcome') };
}

async function castAll(item, ballots) {
  for (const ballot of ballots) {
    const { voter } = await welcomeOf();
    assert.equal((await voter.request({ type: 'cast', item, round: 1, ballot })).type, 'receipt');
    voter.close();
  }
}

const page = async (path, language) =>
  (await request(running, path, { headers: { 'accept-language': language } })).text();
const partOf = async (file, part) => String(unzipped((await bytes(running, file)).body).get(part));

test('a malformed tag is refused with the cause', async () => {
  const refusal = async (languages) => (await admin(running.ready, 'workshops', agendaOf([], { languages }))).text();
  for (const tag of ['Turkish', 'tr TR', '', '../tr', 5])
    assert.match(await refusal(['en', tag]), /languages\[1\] must be a BCP 47 language tag, such as/);
  assert.match(await refusal(['pt_br']), /languages\[0\] must be written \\"pt-BR\\"/);
  assert.match(await refusal(['tr', 'tr']), /languages\[1\] appears twice/);
  assert.match(await refusal('ar en fr es tr fa hi sw de'.split(' ')), /languages .*8/);
});

test('a phone gets one text: in its language, else the workshop’s others, else English, else any', async (t) => {
  const texts = [
    { 'zh-Hans': '简', 'zh-Hant': '繁', ar: 'ع', en: 'E' },
    { 'zh-Hans': '简', ar: 'ع', en: 'E' },
    { ar: 'ع', en: 'E' },
    { tr: 'T' },
  ];
  const options = texts.map((text, at) => ({ id: `o${at}`, text }));
  const desk = await hold(t, agendaOf([poll('one', { options })], { languages: ['zh-Hans', 'zh-Hant'] }));
  await desk.act('open', { item: 'one' });
  const { voter, welcome } = await welcomeOf({ lang: 'zh-TW' });
  voter.close();
  assert.deepEqual(
    welcome.workshop.items[0].options.map(({ text }) => text),
    [{ 'zh-Hant': '繁' }, { 'zh-Hans': '简' }, { en: 'E' }, { tr: 'T' }],
  );
});

test('pages come in the workshop’s language, and a machine translation only where the workshop has it', async (t) => {
  const { fa, en } = wordsOf('phone/code', ['fa', 'en']),
    opening = async (path, language) => /<html lang="([^"]+)" dir="(\w+)"/.exec(await page(path, language)).slice(1);
  await hold(t, agendaOf([], { languages: ['fa'] }));
  for (const start of ['/', '/plain/']) assert.deepEqual(await opening(start + running.code, 'de'), ['fa', 'rtl']);
  assert.ok((await page(`/plain/${running.code}`, 'ja')).includes(`>${fa.code_go}<`));
  assert.deepEqual(await opening('/', 'de'), ['de', 'ltr']);

  await hold(t, agendaOf([], { languages: ['he'] }));
  assert.deepEqual(await opening(`/plain/${running.code}`, 'he-IL'), ['en', 'rtl']);
  assert.match(await page(`/plain/${running.code}`, 'fr'), /<a [^>]*lang="he">עברית/);
  assert.ok((await page(`/plain/${running.code}`, 'he')).includes(`>\u200e${en.code_go}\u200e<`));
});

test('no page carries the messages of a language that it is not shown in', async () => {
  const messages = wordsOf('core+stage+scales+phone', CATALOGUES);
  for (const path of ['/', '/desk', '/stage/123456', '/records/123456']) {
    const html = await page(path, 'en');
    for (const lang of CATALOGUES.filter((one) => !LANGS.includes(one)))
      for (const key of ['send', 'what_first', 'page_title'])
        assert.ok(!html.includes(messages[lang][key]), `${path} has ${key} in ${lang}`);
  }
});

/** The whole answer, with its head. */
async function rawAnswer(path) {
  const socket = connectSocket(running.port, '127.0.0.1');
  socket.write(`GET ${path} HTTP/1.1\r\nHost: 127.0.0.1\r\nAccept-Encoding: gzip\r\nConnection: close\r\n\r\n`);
  return Buffer.concat(await socket.toArray());
}

test('in every language, the page with an open choice has at most 40 KB', { long: true }, async (t) => {
  for (const lang of CATALOGUES.filter((one) => !LANGS.includes(one))) {
    const desk = await hold(t, { ...kindsAgenda(), languages: [lang] });
    await desk.act('open', { item: desk.welcome.workshop.items[0].id });
    const { length } = await rawAnswer(`/${running.code}`);
    assert.ok(length <= 40_000, `${lang}: ${length} bytes`);
  }
});

/** For each list of languages, the spellings that are one word. */
const SPELLINGS = {
  tr: [['İhracat', 'ihracat', 'İHRACAT'], ['ILIK', 'ılık'], ['ilik']],
  'tr en': [
    ['Innovation', 'innovation', 'İNNOVATION'],
    ['Işık', 'ışık'],
  ],
  'fa ar': [['آب'], ['اب'], ['کارگاه\u200cها', 'کارگاه ها', 'کارگاهها']],
  'ar ur': [['آب', 'اب'], ['منصوبہ', 'منصوبه'], ['پھل'], ['پہل']],
  hi: [['ज़मीन', '\u095bमीन', 'जमीन'], ['गाँव', 'गांव'], ['२०२७', '2027'], ['पड़ा'], ['पडा']],
  es: [['formación', 'Formacion', 'FORMACIÓN'], ['año'], ['ano'], ['bilingüe', 'bilingue']],
  'de pt-BR': [['educação', 'educacao'], ['schön'], ['schon'], ['drücken'], ['drucken']],
  'vi fr': [['mà'], ['ma']],
  'zh-Hans': [['市场 推广', '市场推广', '市场推广。']],
  '': [['formación'], ['formacion'], ['آب', 'اب'], ['İhracat'], ['ihracat']],
};

test('the server and the independent recount count spellings by the languages that a vote names', async (t) => {
  const cases = Object.entries(SPELLINGS).map(([names, words], at) => ({
    id: `v${at}`,
    words,
    languages: names.split(' ').filter(Boolean),
  }));
  const votes = cases.map(({ id, languages }) => ({
    id,
    kind: 'vote',
    title: id,
    method: 'words',
    params: { languages },
  }));
  const desk = await hold(t, agendaOf(votes));
  for (const { id, words } of cases) {
    await desk.act('open', { item: id });
    await castAll(
      id,
      words.flat().map((word) => ({ words: [word] })),
    );
    await desk.act('close', { item: id });
  }
  const { items } = await running.results();
  for (const { id, words, languages } of cases) {
    const { scores } = items.find((item) => item.id === id).rounds[0].result;
    assert.deepEqual(
      scores,
      Object.fromEntries(words.map((same) => [termOf(same[0], languages), same.length])),
      String(languages),
    );
    for (const same of words) assert.equal(new Set(same.map(bareForm)).size, 1, `a phone finds its own ${same}`);
  }
});

test('a vote in another language follows its spelling by default, also when a response is hidden', async (t) => {
  const vote = { id: 'cloud', kind: 'vote', title: 'Bir kelime', method: 'words' };
  const desk = await hold(t, agendaOf([vote], { languages: ['tr'] }));
  await desk.act('add', { what: { ...vote, id: 'added' } });
  for (const item of ['cloud', 'added']) {
    await desk.act('open', { item });
    await castAll(
      item,
      ['İhracat', 'ihracat', 'ışık'].map((word) => ({ words: [word] })),
    );
    await desk.act('cover', { item, word: 'IŞIK', text: 'Konu dışı' });
    await desk.act('close', { item });
  }
  for (const { rounds } of (await running.results()).items) assert.deepEqual(rounds[0].result.scores, { ihracat: 2 });
  const recounted = describeVotes(replay(await running.log('jsonl')));
  assert.deepEqual(
    recounted.map(({ rounds }) => Object.keys(rounds[0].result.scores)),
    [['ihracat'], ['ihracat']],
  );
});

test('documents have the language’s direction, numbers, dates, fonts and wording', async (t) => {
  const languages = ['fa', 'tr', 'zh-Hans', 'hi', 'fr'],
    title = { fa: 'کارگاه', tr: 'Çalıştay', 'zh-Hans': '研讨会', hi: 'कार्यशाला' };
  const desk = await hold(t, agendaOf([poll('one', { decides: true })], { languages, title }));
  await desk.act('open', { item: 'one' });
  await castAll(
    'one',
    [...'aaab'].map((choice) => ({ choice })),
  );
  await desk.act('close', { item: 'one' });

  const persian = await running.read('report.html?lang=fa'),
    turkish = await running.read('report.html?lang=tr');
  assert.match(persian, /<html lang="fa" dir="rtl">[^]*کارگاه[^]*۷۵٪/);
  assert.match(turkish, /<html lang="tr" dir="ltr">[^]*Çalıştay[^]*%75/);
  assert.match(turkish, /\d (Ocak|Şubat|Mart|Nisan|Mayıs|Haziran|Temmuz|Ağustos|Eylül|Ekim|Kasım|Aralık) \d{4}/);
  assert.ok(persian.includes(documentBooks.get('fa').report.decided));
  assert.ok(turkish.includes(documentBooks.get('tr').report.decided));
  assert.match(await partOf('strategy.docx?lang=fa', 'word/styles.xml'), /w:bidi="fa"/);
  assert.match(await partOf('strategy.docx?lang=hi', 'word/styles.xml'), /w:cs="Nirmala UI"[^]*w:bidi="hi"/);
  assert.match(
    await partOf('strategy.docx?lang=zh-CN', 'word/styles.xml'),
    /w:eastAsia="Microsoft YaHei"[^]*w:eastAsia="zh-Hans"/,
  );
  assert.match(await partOf('slides.pptx?lang=zh-Hans', 'ppt/theme/theme1.xml'), /<a:ea typeface="Microsoft YaHei"/);
  assert.match(await running.read('log.csv?lang=tr'), /^\ufeff?\w+;/);
  const names = [...unzipped((await bytes(running, 'hand-over.zip')).body).keys()];
  for (const lang of languages)
    assert.ok(
      names.some((name) => name.endsWith(`/minutes-${lang}.docx`)),
      lang,
    );
});

/** A closed vote of three to one. */
async function decide(t, languages) {
  const desk = await hold(t, agendaOf([poll('one', { decides: true })], { languages }));
  await desk.act('open', { item: 'one' });
  await castAll(
    'one',
    [...'aaab'].map((choice) => ({ choice })),
  );
  await desk.act('close', { item: 'one' });
}

test('a Turkish workshop has Turkish explanations, and English documents on request', async (t) => {
  await decide(t, ['tr']);
  const turkish = await running.read('report.html?lang=tr'),
    english = await running.read('report.html?lang=en');
  assert.match(english, /<html lang="en"[^]*75%[^]*comes first/);
  assert.doesNotMatch(english, /%75/);
  assert.doesNotMatch(turkish, /comes first/);
  assert.ok(
    (await partOf('minutes.docx?lang=en', 'word/document.xml')).includes(wordsOf('report').en.document_minutes),
  );
});

test('a language without a catalogue gets the wording of another, with that one’s numbers, dates and direction', async (t) => {
  await decide(t, ['ps', 'fr']);
  const report = await running.read('report.html?lang=ps');
  assert.match(report, /<html lang="ps" dir="rtl">[^]*75\s%/);
  assert.match(report, /\d (janv|févr|mars|avr|mai|juin|juil|août|sept|oct|nov|déc)\p{L}* \d{4}/u);
  assert.doesNotMatch(report.replace(/<style>.*<\/style>/su, ''), /[۰-۹]/);
  const with_numbers = (await partOf('minutes.docx?lang=ps', 'word/document.xml'))
    .split('</w:p>')
    .filter((xml) => /<w:t [^>]*>\d+ \p{Script=Latin}/u.test(xml));
  assert.ok(
    with_numbers.length > 0 && !with_numbers.some((xml) => xml.includes('<w:bidi/>')),
    'French runs from the left',
  );
});
