// Puts the projector, a phone and the slide of one vote side by side, in Arabic and English, as build/gallery/meaning-METHOD-NUMBER.jpg.
// Neither a picture nor its name says what the ballots were. Read the outcome from the picture, then look it up in meaning-answers.txt.
//
//   node tests/gallery/meaning.mjs [FILTER ...]
//
// A filter is a regular expression for the names in the test of meaning, such as star/tie. Without one, the key votes are shown.

import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { launch } from '../browser/engines/chromium.mjs';
import { onEachProjectorPage, waitForPhoneResult } from '../browser/meaning/pages.mjs';
import { PARTICIPANTS, WORKSHOPS, hold } from '../browser/meaning/votes.mjs';
import { Phone, Stage } from '../browser/room/people.mjs';
import { settle } from '../browser/room/settle.mjs';
import { top } from '../support/packages.mjs';
import { slideImages } from './slide_images.mjs';
import { Workshop } from './workshop.mjs';

/** @typedef {import('../browser/meaning/votes.mjs').Vote} Vote */

const FOLDER = join(top, 'build/gallery');
const SCREEN_WIDTH = 800;
const PHONE_WIDTH = 360;
const GAP = 10;

/** @param {Vote} vote */
const fileOf = ({ item }) => `meaning-${item.method}-${item.id.replace('vote-', '')}.jpg`;

/** The options swap their texts, so that the same one does not win in every picture. @param {Vote} vote @returns {Vote} */
function withOtherTexts(vote) {
  const { options, title } = vote.item;
  if (options.length === 2) return vote;
  const turn = Math.floor(((Number(/\d+/.exec(title.en)) * 0.618) % 1) * options.length),
    renamed = options.map(({ id }, at) => ({ id, text: options[(at + turn) % options.length].text }));
  return { ...vote, item: { ...vote.item, options: renamed } };
}

/** @param {Vote} vote */
function answerOf(vote) {
  const { purpose, verdict, rows } = vote.expected,
    textOf = (id) => vote.item.options.find((option) => option.id === id).text.en;
  const options = rows.map(({ id, value, word, role, direction }) => {
    const figure = word ?? value?.toLocaleString('en') ?? 'no value';
    return `${textOf(id)} ${figure} (${[role, direction].filter(Boolean).join(', ')})`;
  });
  return `${fileOf(vote)}: ${vote.name}, ${purpose}, verdict: ${verdict}. ${options.join('; ')}\n`;
}

/** @param {Vote[]} votes @param {'ar' | 'en'} lang @returns {Promise<Buffer[][][]>} by vote, the images of projector, phone and slides */
async function photograph(workshop, stage, phone, votes, lang) {
  const drawSlides = await slideImages(workshop.server, lang),
    rows = [];
  await workshop.act('show', { view: 'black', lang });
  await stage.seesLanguage(lang);
  await phone.setsLanguage(lang);
  for (const vote of votes) {
    const title = vote.item.title[lang],
      projector = await onEachProjectorPage(workshop, stage, vote, () => stage.page.raw.screenshot());
    await waitForPhoneResult(phone, title);
    const screen = await phone.page.raw.screenshot({ fullPage: true });
    rows.push([projector, [screen], await drawSlides(title, 2 * SCREEN_WIDTH)]);
  }
  return rows;
}

/** @param {any} page @param {string} file @param {Buffer[][]} cells three to a row */
async function writePicture(page, file, cells) {
  const imageOf = (png) => `<img src="data:image/png;base64,${png.toString('base64')}">`;
  await page.viewport(2 * SCREEN_WIDTH + PHONE_WIDTH + 4 * GAP, 200);
  await page.raw.setContent(
    `<!doctype html><style>
      body { display: grid; grid-template-columns: ${SCREEN_WIDTH}px ${PHONE_WIDTH}px ${SCREEN_WIDTH}px; gap: ${GAP}px; margin: ${GAP}px; background: #667; }
      div { display: grid; gap: ${GAP}px; align-content: start; }
      img { width: 100%; }
    </style>${cells.map((images) => `<div>${images.map(imageOf).join('')}</div>`).join('')}`,
  );
  await settle(page);
  await page.screenshot(join(FOLDER, file), { fullPage: true, quality: 90 });
}

const filters = process.argv.slice(2).map((filter) => new RegExp(filter));
const all = Object.values(WORKSHOPS).flat().map(withOtherTexts);
const votes = all.filter(({ name, is_key }) => (filters.length > 0 ? filters.some((one) => one.test(name)) : is_key));
if (votes.length === 0) {
  console.error(`No vote matches. The votes are:\n${all.map(({ name }) => name).join('\n')}`);
  process.exit(2);
}

mkdirSync(FOLDER, { recursive: true });
if (filters.length === 0)
  for (const file of readdirSync(FOLDER)) if (file.startsWith('meaning-')) rmSync(join(FOLDER, file));
writeFileSync(join(FOLDER, 'meaning-answers.txt'), all.map(answerOf).join(''));

const workshop = await Workshop.start({ groups: [] });
const browser = await launch({ only_lan: true });
try {
  await workshop.admit(PARTICIPANTS);
  for (const vote of votes) await hold(workshop, vote);
  const context = await browser.context({ still: true }),
    stage = await Stage.open(context, workshop.server),
    phone = await Phone.open(context, workshop.server);
  await stage.page.viewport(1280, 720);
  await phone.page.viewport(PHONE_WIDTH, 450);
  const arabic = await photograph(workshop, stage, phone, votes, 'ar'),
    english = await photograph(workshop, stage, phone, votes, 'en'),
    page = await context.page();
  for (const [at, vote] of votes.entries()) {
    await writePicture(page, fileOf(vote), [...arabic[at], ...english[at]]);
    console.log(`build/gallery/${fileOf(vote)}`);
  }
} finally {
  await browser.close();
  await workshop.stop();
}
console.log(
  `${votes.length} pictures in ${Math.round(process.uptime())} s; answers in build/gallery/meaning-answers.txt`,
);
