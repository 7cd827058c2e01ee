// What the participants do: one of them on a real phone, the others on the protocol. The model records it all.

import { hasPaperBallot } from '../../../web/desk/paper/rounds.js';
import { pileOf } from '../../support/piles.mjs';
import { cardCodes } from '../room/audience.mjs';
import { answerOf } from './participants.mjs';
import { HIDDEN_IDEA, HIDDEN_QUESTION, QUESTIONS, nameOf, projectOf } from './texts.mjs';

/** @typedef {import('./workshop.mjs').Workshop} Workshop */

/** This member of the crowd hands in a paper wherever a vote takes one. */
export const PAPER_VOTER = 1;

/** Everyone else answers less than 100. */
export const MISTYPED_NUMBER = '499';

const isOnPage = (person, selector) =>
  person.page.eval((wanted) => document.querySelector(wanted)?.checkVisibility() === true, selector);

/** @param {Workshop} workshop @param {object} context the phone's browser */
export async function joinWithPhone(workshop, context) {
  const { screens, running } = workshop,
    has_cards = (await workshop.state()).admission === 'cards';
  const phone = await screens.open('phone', context, has_cards ? `#card=${(await cardCodes(running))[0]}` : '');
  workshop.phone = phone;
  await screens.look('joining');
  if (has_cards) await phone.click('[data-action="claim"]');
  if (workshop.groupOf(0)) await phone.joins(workshop.groupOf(0));
  if (has_cards) await phone.sees('the card is claimed', () => !!document.querySelector('main[data-card="1"]'));
}

/** @param {Workshop} workshop @param {number} voter's index, which gives the group */
function record(workshop, item, ballot, voter = 0) {
  const { model } = workshop;
  model.ballots.set(item.id, [...(model.ballots.get(item.id) ?? []), ballot]);
  model.weights.set(ballot, workshop.weightOf(voter));
  for (const text of ballot.words ?? []) model.written.add(text);
  for (const project of ballot.sheets ?? []) {
    model.projects.push(project);
    model.topics.set(project, item.options.find(({ id }) => id === ballot.table).from[0].options[0]);
  }
}

const strayCategory = ({ reasons }) => `against:${reasons[0].id}`;

/** A runoff is meant to tie again only if the scenario says so, and only once. @param {Workshop} workshop */
const isTying = ({ scenario, detours, model }, item) =>
  item.runoff_of ? detours.ties === 'two runoffs' && [...model.runoffs].indexOf(item.id) === 0 : scenario.tie;

async function writeProjectOnPhone(workshop, item) {
  const { phone } = workshop,
    { what, lead } = projectOf(0, workshop.scenario.local);
  await phone.click(`main [data-option="${item.options[0].id}"]`);
  await phone.presses('write');
  for (const answer of [what, lead]) {
    await phone.sees('an empty field', () => document.querySelector('main textarea').value === '');
    await phone.page.raw.fill('main textarea', answer);
    await phone.presses('next');
  }
  await workshop.stage.sees(
    'both answers have arrived',
    (table) => document.querySelector(`[data-table="${table}"]`).dataset.answers === '2',
    item.options[0].id,
  );
  record(workshop, item, { table: item.options[0].id, sheets: [{ what, lead }] });
}

/** @param {Workshop} workshop */
export async function voteOnPhone(workshop, item) {
  const { phone, seed, scenario } = workshop;
  if (item.method === 'sheets') return writeProjectOnPhone(workshop, item);
  await phone.sees(
    `the phone shows ${item.id}`,
    (titles) => titles.includes(document.querySelector('main [data-view="vote"] h1').textContent),
    typeof item.title === 'string' ? [item.title] : Object.values(item.title),
  );
  if (item.secrecy === 'named' && !scenario.cards && !workshop.has_given_name) await phone.givesName(nameOf(0));
  workshop.has_given_name ||= item.secrecy === 'named';
  await phone.seesPaper();
  const ballot = answerOf(
    { index: -1, group: workshop.groupOf(0), is_paired: false, local: workshop.scenario.local },
    item,
    seed,
    isTying(workshop, item),
  );
  if (ballot.words) ballot.words.length = 1;
  if (ballot.ranking) ballot.ranking = ballot.ranking.flat();
  if (ballot.categories && !item.reasons)
    await phone.page.raw.fill('main [data-category] :is(input, textarea)', ballot.words[0]);
  else await phone.marks(ballot);
  await workshop.screens.look(`${item.id} filled in`);
  // A single choice is complete, so in half of the polls the phone is locked without Submit.
  const may_forget = ballot.choice && !scenario.survey && !item.decides;
  if (may_forget && workshop.random.pick(`forgets ${item.id}`, [true, false])) await phone.locksAndUnlocks();
  else await (Object.keys(ballot).length > 0 ? phone.send() : phone.presses('abstain'));
  if (!scenario.survey) await phone.seesState('counted');
  record(workshop, item, ballot);
}

/** The crowd's ballots, from one index up to another. They arrive a few at a time, as in a room, and all are `ballot` if that is given. @param {Workshop} workshop */
export async function voteOnProtocol(workshop, item, from = 0, to = workshop.crowd.length, ballot = undefined) {
  const { crowd, seed, scenario } = workshop;
  async function cast(index, answer) {
    const is_on_paper = index === PAPER_VOTER && !scenario.survey && hasPaperBallot(item);
    if (is_on_paper)
      await workshop.remote.act(
        'pile',
        pileOf(item.id, [answer], () => (item.secrecy !== 'secret' && workshop.groupOf(index)) || undefined),
      );
    else await crowd[index].send({ type: 'cast', item: item.id, round: item.round, ballot: answer });
    record(workshop, item, answer, index);
  }
  if (item.method === 'sheets') {
    const written = (workshop.model.ballots.get(item.id) ?? []).map(({ table }) => table);
    for (const [at, { id }] of item.options.slice(1).entries()) {
      const sheets = [
        { ...projectOf(Number(id) - 1, workshop.scenario.local), by: '2031-06', cost: at === 1 ? '35000' : 'b' },
      ];
      if (at >= from && at < to && !crowd[at].uses_tablet && !written.includes(id))
        await cast(at, { table: id, after: 0, sheets });
    }
    return;
  }
  const ballotAt = (index) => {
    if (ballot) return { ...ballot };
    if (index === 3 && item.method === 'number') return { number: MISTYPED_NUMBER };
    if (index === 3 && item.as === 'cards' && !item.params.categories)
      return { words: [HIDDEN_IDEA], ...(item.reasons && { categories: [strayCategory(item)] }) };
    const is_paired = (index | 1) < scenario.participants - 1;
    return answerOf(
      { index, group: workshop.groupOf(index), is_paired, local: workshop.scenario.local },
      item,
      seed,
      isTying(workshop, item),
    );
  };
  const indexes = Array.from({ length: to - from }, (_, at) => from + at);
  for (let size = 1; indexes.length > 0; size *= 2) {
    await Promise.all(indexes.splice(0, size).map((index) => cast(index, ballotAt(index))));
    await workshop.stage.page.eval(() => new Promise((resolve) => requestAnimationFrame(resolve)));
  }
}

/** The facilitator hides an idea that does not belong there. @param {Workshop} workshop */
export async function hideStrayIdea({ model, remote }, item) {
  if (!model.ballots.get(item.id)?.some(({ words }) => words?.includes(HIDDEN_IDEA))) return;
  await remote.act('cover', {
    item: item.id,
    word: item.reasons ? `${strayCategory(item)} ${HIDDEN_IDEA}` : HIDDEN_IDEA,
    text: 'خارج الموضوع',
  });
  model.written.delete(HIDDEN_IDEA);
  model.hidden.add(HIDDEN_IDEA);
}

/** The phone asks one question, and others ask more. The facilitator hides one and approves the rest. @param {Workshop} workshop */
export async function askQuestions(workshop) {
  const { phone, remote, model, scenario } = workshop;
  await remote.act('questions', { mode: scenario.questions });
  await phone.sees('questions are open', () => document.querySelector('[data-action="questions"]').checkVisibility());
  await phone.click('[data-action="questions"]');
  await phone.page.raw.fill('#question', QUESTIONS[0]);
  await phone.click('[data-action="ask"]');
  await phone.sees('the question is saved', () => !!document.querySelector('.qa-mine:not([data-is="sending"])'));
  const askers = workshop.crowd.filter(({ uses_tablet }) => !uses_tablet);
  for (const [at, text] of [...QUESTIONS.slice(1), HIDDEN_QUESTION].entries())
    await askers[at]?.send({ type: 'ask', text });
  for (const { question, text, state } of JSON.parse(await workshop.get('questions')).list) {
    const is_hidden = text === HIDDEN_QUESTION;
    if (is_hidden || state === 'pending')
      await remote.act('moderate', { question, state: is_hidden ? 'hidden' : 'approved' });
    if (!is_hidden) await askers.at(-1)?.send({ type: 'upvote', question, on: true });
    (is_hidden ? model.hidden : model.written).add(text);
  }
  await workshop.screens.look('questions asked', { console: 0.1, phone: 0.2 });
  if (await isOnPage(phone, '[data-action="close-questions"]')) await phone.click('[data-action="close-questions"]');
}

/** At the end, the phone opens an earlier result from its list. @param {Workshop} workshop */
export async function reopenResult(workshop) {
  const { phone, screens, random } = workshop,
    revealed = (await workshop.state()).items.filter(
      ({ status, revealed: is_revealed }) => status === 'closed' && is_revealed,
    );
  // A single result has no tab while it is on screen.
  if (revealed.length <= Number(await isOnPage(phone, '[data-view="results"]'))) return;
  await phone.click('[data-action="results"]');
  await phone.sees(
    'the list has every revealed result',
    (ids) =>
      String([...document.querySelectorAll('[data-view="history"] [data-item]')].map(({ dataset }) => dataset.item)) ===
      ids,
    String(revealed.map(({ id }) => id)),
  );
  await screens.look('earlier results');
  await phone.click(`[data-view="history"] [data-item="${random.pick('earlier result', revealed).id}"]`);
  await phone.sees(
    'the result is drawn',
    () => !!document.querySelector('[data-action="history"] ~ :not([hidden]) .figure > *'),
  );
  await screens.look('an earlier result');
  await phone.click('[data-action="now"]');
}
