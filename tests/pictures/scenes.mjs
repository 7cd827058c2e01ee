// Leads the built-in sample workshops to the screens that the manual shows. Each scene has a server of its own.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { TOPICS } from '../../web/samples/hebron.js';
import { opensInPrepare } from '../browser/room/before_the_day.mjs';
import { editsItem, entersMode, seesInPreview } from '../browser/room/editor.mjs';
import { Desk, Phone, Stage } from '../browser/room/people.mjs';
import { opensPlan, opensSection } from '../browser/room/plan_steps.mjs';
import { closesProgress } from '../browser/room/projects.mjs';
import { leadSample } from '../browser/room/sample.mjs';
import { arrivesInConsole, openStartPage } from '../browser/room/start_page.mjs';
import { bytes } from '../browser/room/taken_home.mjs';
import { read } from '../docs/manual.mjs';
import { Voter } from '../support/client.mjs';
import { admin } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import { photograph } from './camera.mjs';

/** @typedef {{context: object, server: object, lang: string, camera: import('./camera.mjs').Camera}} Setting */

const TOUR = JSON.parse(read('server/agendas/hebron-sample.json'));
/** The ballots in the tour's item `priorities`, each with the number of people who cast it. */
const BALLOTS = [
  [9, { laboratory: 3, training: 1, brand: 1 }],
  [7, { training: 3, wastewater: 2 }],
  [6, { laboratory: 2, brand: 2, export: 1 }],
  [5, { 'design-centre': 3, finance: 1, shop: 1 }],
  [5, { wastewater: 2, purchasing: 2, training: 1 }],
  [4, { brand: 2, 'design-centre': 1, imports: 1, export: 1 }],
];
const PARTICIPANTS = 42;
const DIALOG = 'dialog[open]';

const act = (name) => `[data-act="${name}"]`;
const field = (name) => `[data-field="${name}"]`;
const tour = (lang) => ({ ...TOUR, languages: [...new Set([lang, ...TOUR.languages])] });
const assembly = (lang) => ({ ...tour(lang), meeting: { members: PARTICIPANTS, quorum: '1/2' } });

/** @param {Setting} setting */
async function openConsole({ context, server, lang }) {
  const desk = await Desk.open(context, server);
  await desk.page.viewport(1280, 800);
  await desk.setsLanguage(lang);
  return desk;
}

/** @param {Setting} setting */
async function openProjector({ context, server }) {
  const stage = await Stage.open(context, server);
  await stage.page.viewport(1280, 720);
  return stage;
}

/** @param {Setting} setting */
async function openStory({ context, server, lang }) {
  const desk = await openStartPage(context, server, lang);
  await desk.page.viewport(1280, 800);
  await desk.click(act('sample-run'));
  await arrivesInConsole(desk, server);
  return desk;
}

/** @param {Setting} setting */
async function openFinishedStory(setting) {
  const desk = await openStory(setting);
  await desk.click(act('sample-finished'));
  await arrivesInConsole(desk, setting.server, setting.server.code);
  return desk;
}

/** @param {string} pdf @param {number} page @param {string[]} options of pdftoppm @returns {Buffer} a PNG file */
const pageOf = (pdf, page, ...options) =>
  execFileSync('pdftoppm', ['-png', '-r', '120', '-f', `${page}`, '-singlefile', ...options, pdf]);

/** Downloads a Word or PowerPoint file. @param {Setting} setting @returns {Promise<string>} the path of its PDF */
async function downloadAsPdf({ server, lang }, name) {
  const path = join(server.folder, name),
    profile = `-env:UserInstallation=file://${server.folder}/office`;
  writeFileSync(path, (await bytes(server, `${name}?lang=${lang}`)).body);
  execFileSync('soffice', [profile, '--headless', '--convert-to', 'pdf', '--outdir', server.folder, path]);
  return path.replace(/\w+$/, 'pdf');
}

/** @param {Setting} setting */
async function startPage({ context, server, lang, camera }) {
  const desk = await openStartPage(context, server, lang);
  await desk.page.viewport(1280, 860);
  await camera.save('start-page', desk);
  const save = `[data-code="${server.code}"] ${act('save-file')}`;
  await desk.unfoldsTo(save);
  await desk.page.raw.hover(save);
  await camera.save('save-file', desk);
  const names = { en: ['Hebron (sample)', 'Nablus (sample)'], ar: ['الخليل (مثال)', 'نابلس (مثال)'] };
  for (const name of names[lang]) await admin(server.ready, 'workspaces', { name });
  await desk.page.reload();
  await desk.click(act('access-links'));
  await desk.page.viewport(1280, 540);
  await camera.save('workspaces', desk);
}

/** @param {Setting} setting */
async function preparing(setting) {
  const { camera } = setting,
    desk = await openConsole(setting);
  await editsItem(desk, 'weakness');
  await seesInPreview(desk, await desk.valueIn(field('question')));
  await camera.save('vote-form', desk);
  await opensInPrepare(desk, 'translations');
  await camera.save('translations', desk, DIALOG);
}

/** @param {Setting} setting */
async function meetingRules(setting) {
  const desk = await openConsole(setting);
  await desk.page.viewport(1280, 1000);
  await editsItem(desk, 'weakness');
  await desk.click(act('meeting-rules'));
  await setting.camera.save('meeting-rules', desk, DIALOG);
}

/** @param {Setting} setting */
async function liveVote(setting) {
  const { context, server, lang, camera } = setting,
    { groups, languages } = tour(lang),
    voters = Array.from({ length: PARTICIPANTS }, (_, at) => new Voter(server, groups[at % groups.length].id));
  try {
    await Promise.all(voters.map((voter) => voter.start()));
    const stage = await openProjector(setting),
      desk = await openConsole(setting);
    await entersMode(desk, 'present');
    await desk.opens('priorities');
    const ballots = BALLOTS.flatMap(([count, points]) => Array(count).fill(points));
    ballots.forEach((points, at) => voters[at].cast('priorities', { points }));
    await stage.sees(
      'the chart has all but the two ballots that it holds back',
      (points) =>
        [...document.querySelectorAll('#scene [data-option][data-count]')]
          .filter((row) => !row.closest('[hidden]'))
          .reduce((sum, row) => sum + Number(row.dataset.count), 0) === points,
      5 * (ballots.length - 2),
    );
    await desk.sees(
      'the groups’ turnout, which comes a moment later',
      () => document.querySelector('.group-list [data-all]') !== null,
    );
    await camera.save('console', desk);
    await camera.save('projector', stage);

    const projector = await photograph(stage),
      phone = await Phone.open(context, server, { group: groups[0].id }),
      phones = [];
    await phone.page.viewport(360, 640);
    await phone.seesPaper();
    await phone.marks({ points: { laboratory: 2, training: 1 } });
    for (const language of languages) {
      await phone.setsLanguage(language);
      phones.push(await photograph(phone));
    }
    await camera.saveTogether('languages', phones, { height: 640 });
    await camera.saveTogether('phone-and-projector', [projector, ...phones.slice(0, 2)], { height: 464 });

    await desk.closes();
    await entersMode(desk, 'results');
    await desk.page.raw.waitForSelector(act('copy-result'));
    await camera.save('results', desk);
  } finally {
    voters.forEach((voter) => voter.stop());
  }
}

/** @param {Setting} setting */
async function votingCards(setting) {
  const desk = await openConsole(setting),
    pdf = join(setting.server.folder, 'cards.pdf');
  await desk.page.eval(() => void (window.print = () => (document.body.dataset.printed = '')));
  await opensInPrepare(desk, 'cards');
  await desk.click(act('turn-on'));
  await desk.fills(`${DIALOG} ${field('count')}`, '4');
  await desk.picks(`${DIALOG} ${field('group')}`, TOUR.groups[0].id);
  for (const name of ['make', 'print-cards', 'print']) await desk.click(`${DIALOG} ${act(name)}`);
  await desk.sees('the cards are printed', () => 'printed' in document.body.dataset);
  await desk.page.raw.pdf({ path: pdf, preferCSSPageSize: true });
  await setting.camera.saveTogether('voting-cards', [pageOf(pdf, 1, '-H', '740')], { height: 740 });
}

/** @param {Setting} setting */
async function paperPile(setting) {
  const desk = await openConsole(setting);
  await entersMode(desk, 'present');
  await desk.opens('priorities');
  await desk.presses('enter-papers');
  await desk.page.raw.waitForSelector(field('pile-count'));
  await desk.page.raw.keyboard.type('12\n1\n1 1 2 3 5\n4\n2 3 3 6 8\n2\n1 2 2 5 5');
  await setting.camera.save('paper-pile', desk, DIALOG);
}

/** Sorts the first ideas into the topics that the sample intends for them. @param {Desk} desk @param {string} lang */
async function sortSomeIdeas(desk, lang) {
  const made = [];
  while (made.length < 6) {
    const idea = await desk.currentIdea(),
      topic = TOPICS.find(({ wordings }) => wordings.some(([, wording]) => wording[lang] === idea));
    await desk.page.press(`${made.indexOf(topic) + 1}`); // 0 starts a topic
    if (!made.includes(topic)) made.push(topic);
    await until('the next idea comes up', async () => (await desk.currentIdea()) !== idea);
  }
}

/** @param {Setting} setting */
async function strategyDay(setting) {
  const { camera, lang } = setting,
    desk = await openStory(setting),
    stage = await openProjector(setting),
    steps = [];
  await leadSample(desk, stage, async ({ act: next, item }) => {
    const step = `${next} ${item}`;
    if (next === 'merging') {
      await sortSomeIdeas(desk, lang);
      await desk.page.raw.waitForSelector('.notices .notice', { state: 'hidden' });
      await camera.save('sorting', desk, DIALOG);
    }
    if (step === 'close sample-groups') await camera.save('group-work', desk);
    if (step === 'show-findings sample-priorities') await camera.save('priorities', stage);
    if (next === 'carry-topics' || ['show-findings sample-priorities', 'carry-take sample-groups'].includes(step))
      steps.push(await photograph(stage));
  });
  await camera.saveTogether('ideas-to-plan', [...steps, await photograph(stage)], {
    height: 378,
    columns: 2,
    captions: [
      '1. Ideas from every phone',
      '2. Priorities, by vote',
      '3. Projects from working groups',
      '4. A plan to sign',
    ],
  });
  await desk.page.reload(); // clears the message about the last vote
  await opensPlan(desk);
  await opensSection(desk, '1.1');
  await camera.save('plan-mode', desk);
}

/** @param {Setting} setting */
async function followingUp(setting) {
  const { camera } = setting,
    desk = await openFinishedStory(setting);
  await desk.click(act('unarchive'));
  await opensPlan(desk);
  await opensSection(desk, 'progress');
  await camera.save('progress', desk);
  await entersMode(desk, 'present');
  await desk.click(act('track-plan'));
  await closesProgress(desk);
  await desk.page.raw.waitForSelector('[data-project]');
  await camera.save('tracking', desk);
}

/** @param {Setting} setting */
async function strategy(setting) {
  await openFinishedStory(setting);
  const pdf = await downloadAsPdf(setting, 'strategy.docx');
  await setting.camera.saveTogether(
    'sample-strategy',
    [2, 6].map((page) => pageOf(pdf, page)),
    { height: 940 },
  );
}

/** @param {Setting} setting */
async function slides(setting) {
  await openFinishedStory(setting);
  const pdf = await downloadAsPdf(setting, 'slides.pptx');
  await setting.camera.saveTogether(
    'sample-slides',
    [1, 4, 6, 9].map((page) => pageOf(pdf, page)),
    { height: 360, columns: 2 },
  );
}

/** @type {{names: string[], agenda?: (lang: string) => object, play: (setting: Setting) => Promise<void>}[]} */
export const SCENES = [
  { names: ['start-page', 'save-file', 'workspaces'], agenda: tour, play: startPage },
  { names: ['vote-form', 'translations'], agenda: tour, play: preparing },
  { names: ['meeting-rules'], agenda: assembly, play: meetingRules },
  { names: ['console', 'projector', 'languages', 'phone-and-projector', 'results'], agenda: tour, play: liveVote },
  { names: ['voting-cards'], agenda: tour, play: votingCards },
  { names: ['paper-pile'], agenda: tour, play: paperPile },
  { names: ['sorting', 'group-work', 'priorities', 'ideas-to-plan', 'plan-mode'], play: strategyDay },
  { names: ['progress', 'tracking'], play: followingUp },
  { names: ['sample-strategy'], play: strategy },
  { names: ['sample-slides'], play: slides },
];
