// Regenerates the screenshots in docs/images, in English and Arabic: node tests/browser/screenshots.mjs

import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { Voter } from '../support/client.mjs';
import { lanName, top } from '../support/packages.mjs';
import { Server } from '../support/server.mjs';
import { launch } from './engines/index.mjs';
import { editsItem, seesInPreview } from './room/editor.mjs';
import { Desk, Phone, Stage } from './room/people.mjs';
import { leadSample } from './room/sample.mjs';
import { arrivesInConsole, backToStart, createFromTemplate, openStartPage, pressesOnRow } from './room/start_page.mjs';

const readJson = (path) => JSON.parse(readFileSync(join(top, path), 'utf8'));

const FOLDER = join(top, 'docs/images');
const SAMPLE = readJson('server/agendas/hebron-sample.json');
/** The votes for each option of the sample's `weakness` item. */
const VOTES = { design: 16, standards: 9, machines: 7, skills: 4 };
const PARTICIPANTS = 42;
/** Bars and counters are animated by script, which a screenshot does not fast-forward. */
const ANIMATION_MS = 2000;

async function save({ page }, name, lang) {
  await page.eval(() => document.fonts.ready.then(() => true));
  await sleep(ANIMATION_MS);
  const file = lang === 'en' ? `${name}.png` : `${name}.${lang}.png`;
  await page.screenshot(join(FOLDER, file));
  console.log(`docs/images/${file}`);
}

async function startPage(context, server, lang) {
  const desk = await openStartPage(context, server, lang);
  await desk.page.viewport(1280, 720);
  await save(desk, 'start-page', lang);
  await desk.page.close();
}

async function voteForm(context, server, lang) {
  const desk = await Desk.open(context, server);
  await desk.setsLanguage(lang);
  await editsItem(desk, 'weakness');
  await seesInPreview(desk, await desk.page.raw.inputValue('[data-field="question"]'));
  await save(desk, 'vote-form', lang);
  await desk.page.close();
}

/** The README's picture: one ballot in English and in Arabic, beside the projector. */
async function phoneBesideProjector(context, server, stage) {
  const projector = await stage.page.screenshot(),
    phone = await Phone.open(context, server, { group: SAMPLE.groups[0].id }),
    phones = [];
  await phone.page.viewport(360, 640);
  await phone.seesPaper();
  await phone.marks({ choice: 'standards' });
  for (const lang of ['en', 'ar']) {
    await phone.setsLanguage(lang);
    await sleep(ANIMATION_MS); // the Arabic font comes last
    phones.push(await phone.page.screenshot());
  }
  const page = await context.page(),
    images = [projector, ...phones].map((png) => `<img src="data:image/png;base64,${png.toString('base64')}">`);
  await page.viewport(1500, 500);
  await page.raw.setContent(`<style>
    body { display: flex; gap: 20px; align-items: center; justify-content: center; height: 100vh; margin: 0; background: #dcd6ca; }
    img { height: 464px; border: 4px solid #17212b; border-radius: 14px; }
  </style>${images.join('')}`);
  await save({ page }, 'phone-and-projector', 'en');
}

async function liveVote(context, server, lang) {
  const { groups } = SAMPLE;
  const voters = Array.from(
    { length: PARTICIPANTS },
    (_, index) => new Voter(server, groups[index % groups.length].id),
  );
  try {
    await Promise.all(voters.map((voter) => voter.start()));
    const stage = await Stage.open(context, server);
    await stage.page.viewport(1280, 720);
    const desk = await Desk.open(context, server);
    await desk.setsLanguage(lang);
    await desk.opens('weakness');
    const choices = Object.entries(VOTES).flatMap(([choice, count]) => Array(count).fill(choice));
    choices.forEach((choice, index) => voters[index].cast('weakness', { choice }));
    await stage.showsCounts(VOTES);
    await save(desk, 'console', lang);
    await save(stage, 'projector', lang);
    if (lang === 'en') await phoneBesideProjector(context, server, stage);
    await Promise.all([desk.page.close(), stage.page.close()]);
  } finally {
    voters.forEach((voter) => voter.stop());
  }
}

async function rehearsal(context, server, lang) {
  const desk = await openStartPage(context, server, lang);
  const { code } = await createFromTemplate(desk, server, 'brainstorm');
  await backToStart(desk, server);
  await pressesOnRow(desk, code, 'rehearse');
  await arrivesInConsole(desk, server, code);
  const stage = await Stage.open(context, server);
  await desk.click('[data-act="add-simulated"]');
  await desk.presses('open');
  await stage.showsTurnout(40, 40);
  await save(desk, 'rehearsal', lang);
}

/** The README's first picture: the projector at four steps of the sample workshop. */
async function ideasToPlan(context, server, lang) {
  if (lang !== 'en') return;
  const desk = await openStartPage(context, server, lang);
  await desk.click('[data-act="sample-run"]');
  await arrivesInConsole(desk, server);
  const stage = await Stage.open(context, server),
    shots = [];
  await stage.page.viewport(1280, 720);
  async function photograph() {
    await sleep(ANIMATION_MS);
    shots.push((await stage.page.screenshot()).toString('base64'));
  }
  await leadSample(desk, stage, async ({ act, item }) => {
    if (act === 'carry-topics' || ['next sample-priorities', 'carry sample-groups'].includes(`${act} ${item}`))
      await photograph();
  });
  await photograph();
  const captions = ['Ideas from every phone', 'Priorities, by vote', 'Projects from working groups', 'A plan to sign'],
    figures = shots.map(
      (png, at) => `<figure><b>${at + 1}. ${captions[at]}</b><img src="data:image/png;base64,${png}"></figure>`,
    ),
    page = await context.page();
  await page.viewport(1400, 890);
  await page.raw.setContent(`<style>
    body { display: grid; grid-template-columns: 1fr 1fr; gap: 16px 24px; margin: 20px; background: #dcd6ca; font: 24px/40px sans-serif; color: #17212b; }
    figure { margin: 0; }
    img { display: block; width: 100%; border-radius: 10px; }
  </style>${figures.join('')}`);
  await save({ page }, 'ideas-to-plan', lang);
}

mkdirSync(FOLDER, { recursive: true });
const browser = await launch('chromium');
try {
  for (const lang of ['en', 'ar']) {
    const languages = [...new Set([lang, ...SAMPLE.languages])];
    // A fixed public URL keeps this machine's address and port out of the images.
    const server = await Server.start({ ...SAMPLE, languages }, ['--public-url', `http://${lanName}`]);
    try {
      for (const scene of [startPage, voteForm, liveVote, rehearsal, ideasToPlan]) {
        const context = await browser.context();
        await scene(context, server, lang);
        await context.close();
      }
    } finally {
      await server.stop();
    }
  }
} finally {
  await browser.close();
}
