// The days before: the workshop is created, edited, duplicated and rehearsed, and the rehearsal's edits are kept.

import assert from 'node:assert/strict';

import { xlsxOf } from '../../../web/test/unit/spreadsheets.js';
import { call, create } from '../../support/http.mjs';
import { addsVote, choosesInAddMenu, editsItem, removesItem, saves, thumbnailIds } from '../room/editor.mjs';
import { Images } from '../room/images.mjs';
import { Desk } from '../room/people.mjs';
import { savesDialog } from '../room/presenting.mjs';
import { arrivesInConsole, backToStart, pressesOnRow } from '../room/start_page.mjs';
import { agendaOf } from './agenda.mjs';
import { checkBeforeTheDay } from './before_the_day.mjs';
import { staffLanguages } from './scenario.mjs';
import { keepsSettings, settingsOf } from './settings.mjs';
import { nameOf } from './texts.mjs';

const UNCLEAR_SHEET = {
  name: 'questions.xlsx',
  mimeType: 'application/zip',
  buffer: Buffer.from(
    xlsxOf({
      Sheet1: [
        ['No.', 'Wording', 'Red', 'Blue'],
        ['1', 'أي يوم أنسب؟', 'الأحد', 'الخميس'],
      ],
    }),
  ),
};

// The dialogs say that a copy has a new code and new cards, and that a rehearsal is labelled and needs no cards.
const NOT_IN_A_COPY = ['state.code', 'cards'];
const NOT_IN_A_REHEARSAL = [
  ...NOT_IN_A_COPY,
  'roster',
  ...['sample', 'rehearsal_of', 'settings.admission'].map((path) => `agenda.${path}`),
  ...['sample', 'rehearsal_of', 'rehearsal', 'admission'].map((path) => `state.${path}`),
];
const EDITED_NOTE = 'ملاحظة للميسّر وحده، بعد تعديلها';
const QUESTIONNAIRE =
  'رتب الأولويات حسب الأهمية:\n- التدريب\n- التمويل\n\nالعبارة\tموافق\tغير موافق\nالقاعة مناسبة\t☐\t☐\nالوقت كاف\t☐\t☐';
const EDITED_TITLE = 'عنوان صُحح في البروفة';

/** Where a meeting without a number of members has values that follow from its cards. */
function pathsThatCountCards({ agenda, state }) {
  if (!agenda.meeting?.quorum || agenda.meeting.members) return [];
  const votes = state.items.flatMap((_, at) =>
    ['params.quorum', 'params.quorum_rule', 'quorums'].map((name) => `state.items.${at}.${name}`),
  );
  const meetings = ['agenda', 'state'].flatMap((part) =>
    ['quorum', 'quorum_rule', 'quorum_of'].map((name) => `${part}.meeting.${name}`),
  );
  return [...meetings, ...votes];
}

async function createWorkshop(workshop, page) {
  const { running, scenario, random } = workshop,
    images = new Images(page);
  const agenda = await agendaOf(scenario, random, (...image) => images.draw(...image));
  const created = await create(running.ready, agenda);
  workshop.created = created;
  running.useWorkshop(created);
  await images.upload(running);
  await workshop.connect();
  if (!scenario.cards) return;
  const count = scenario.participants + 3; // one for a late joiner, and two for people who stay away
  await workshop.remote.act('cards', { count });
  const rows = Array.from({ length: count }, (_, at) => ({ card: at + 1, name: nameOf(at), org: 'ورشة أحذية' }));
  await call(created, 'roster', { edition: 0, rows });
}

/** If the vote has the checkbox for group weights, changes it, checks what was saved, and changes it back. Returns whether it did. */
async function switchWeightsTwice(workshop, desk, id) {
  const box = desk.page.raw.locator('[data-act="toggle-weights"]:enabled');
  if ((await box.count()) === 0) return false;
  for (let times = 0; times < 2; times++) {
    await box.click();
    await saves(desk);
    const { params } = (await settingsOf(workshop)).agenda.items.find((item) => item.id === id);
    assert.deepEqual(params?.group_weights, (await box.isChecked()) ? undefined : {}, `the weights of ${id}`);
  }
  return true;
}

/** Rewrites each item's speaker note in Prepare. Then pastes, adds, moves and deletes items, and undoes that. */
async function editAgenda(workshop, desk) {
  await desk.page.open(workshop.running.address('desk').replace('#', '?mode=prepare#'));
  await desk.sees('the agenda is shown', () => !!document.querySelector('.thumb'));
  const expected = await settingsOf(workshop),
    ids = await thumbnailIds(desk),
    last = ids.at(-1);
  // The notes are Arabic, whichever language the titles have.
  if (workshop.scenario.languages.length > 1) await desk.click('[data-act="edit-in-ar"]');
  for (const id of ids) {
    await editsItem(desk, id);
    await desk.page.raw.fill('[data-field="speaker-note"]', EDITED_NOTE);
    await saves(desk);
    // An anonymous vote that becomes weighted hides its results, unless its answers are written.
    const { results, secrecy, method } = expected.state.items.find((item) => item.id === id),
      becomes_hidden =
        (await switchWeightsTwice(workshop, desk, id)) &&
        results === 'live' &&
        secrecy !== 'named' &&
        method !== 'words';
    for (const { items } of [expected.agenda, expected.state]) {
      const item = items.find((one) => one.id === id);
      item.speaker_note = EDITED_NOTE;
      if (becomes_hidden) item.results = 'hidden';
    }
  }
  await workshop.screens.lookAt('console', desk.page, 'prepare');
  if (!workshop.scenario.survey) {
    await desk.click('[data-act="print-ballots"]');
    await workshop.screens.lookAt('console', desk.page, 'print paper ballots');
    await desk.click('[data-act="close-dialog"]');
  }
  await choosesInAddMenu(desk, 'paste-agenda');
  await desk.page.raw.setInputFiles('[data-field="agenda-file"]', UNCLEAR_SHEET);
  await desk.sees('the sheet is asked about', () => !!document.querySelector('[data-part="sheet-question"]'));
  await workshop.screens.lookAt('console', desk.page, 'question about a sheet');
  await desk.click('[data-act="sheet-read"]');
  await desk.page.raw.fill('[data-field="agenda"]', QUESTIONNAIRE);
  await workshop.screens.lookAt('console', desk.page, 'paste an agenda');
  await savesDialog(desk, 'paste-agenda-sure');
  await addsVote(desk, { list: 'هل نمدد الجلسة؟\n- نعم\n- لا' });
  await desk.click('[data-act="move-up"]');
  await removesItem(desk, last);
  // The new vote took two steps: adding it, and pasting its list.
  for (let step = 0; step < 5; step++) await desk.click('[data-act="undo"]');
  await saves(desk);
  workshop.faults.compare('settings', 'after editing and undoing, ', await settingsOf(workshop), expected);
}

/** Opens the first vote for simulated participants, and corrects the last item's title. */
async function rehearse(workshop, desk) {
  await workshop.connect();
  const { items } = await workshop.state(),
    vote = items.find(({ kind }) => kind === 'vote');
  await desk.page.raw.fill('[data-field="simulated"]', '6');
  await desk.click('[data-act="add-simulated"]');
  await workshop.remote.act('open', { item: vote.id });
  await workshop.remote.connection.waitFor('some have voted', ({ type, ballots }) => type === 'tally' && ballots >= 3);
  await workshop.remote.act('close', { item: vote.id });
  await workshop.remote.act('amend', { item: items.at(-1).id, text: EDITED_TITLE });
  await workshop.screens.lookAt('console', desk.page, 'rehearsal');
}

/** @param {import('./workshop.mjs').Workshop} workshop @param {object} context the organiser's browser */
export async function prepare(workshop, context) {
  const { running, screens, faults, random, scenario } = workshop;
  const desk = new Desk(await screens.newPage(context, 'start page'));
  await createWorkshop(workshop, desk.page);
  await editAgenda(workshop, desk);
  await checkBeforeTheDay(workshop, desk);
  const original = { code: running.code, keys: running.keys };

  await backToStart(desk, running);
  await desk.setsLanguage(random.pick('start page language', staffLanguages(scenario)));
  await screens.lookAt('start page', desk.page, 'list');
  async function duplicate() {
    await pressesOnRow(desk, original.code, 'duplicate');
    await desk.click('[data-act="duplicate-sure"]');
    await arrivesInConsole(desk, running, original.code);
  }
  await keepsSettings(workshop, 'Duplicate', duplicate, NOT_IN_A_COPY);

  running.useWorkshop(original);
  const expected = await settingsOf(workshop);
  async function startRehearsal() {
    await backToStart(desk, running);
    await pressesOnRow(desk, original.code, 'rehearse');
    await arrivesInConsole(desk, running, original.code);
  }
  await keepsSettings(workshop, 'Rehearse', startRehearsal, [...NOT_IN_A_REHEARSAL, ...pathsThatCountCards(expected)]);
  await rehearse(workshop, desk);

  await desk.click('[data-act="keep-edits"]');
  await desk.click('[data-act="keep-edits-sure"]');
  const refusal = await desk.sees(
    'the original opens, or the dialog says why not',
    (code) => (location.pathname.endsWith(code) ? ' ' : document.querySelector('dialog [role="alert"]').textContent),
    original.code,
  );
  if (refusal.trim()) faults.add('settings', `Keep my edits was refused: ${refusal}`);
  else await arrivesInConsole(desk, running, running.code);
  running.useWorkshop(original);
  for (const { items } of [expected.agenda, expected.state]) items.at(-1).title = EDITED_TITLE;
  faults.compare('settings', 'after Keep my edits, ', await settingsOf(workshop), expected);
  await desk.page.close();
  await workshop.connect();
}
