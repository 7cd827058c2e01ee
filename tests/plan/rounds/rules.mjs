// What any reader assumes of the screens and documents in one state of a vote. Each function yields the rules that are broken.

import { sourceOf } from '../../../web/desk/ideas/source_changes.js';
import { others } from '../../../web/desk/present/actions.js';
import { upcomingStep } from '../../../web/desk/present/next_step.js';
import { viewedRound } from '../../../web/desk/state/ui.js';
import { viewOf } from '../../../web/phone/view.js';
import { compareRounds } from '../../../web/recount/compare.js';
import { replay } from '../../../web/recount/replay.js';
import { noticesOf } from '../../../web/shared/notices.js';
import { verdictText } from '../../../web/shared/sheet.js';
import { tallyOf } from '../../../web/shared/store.js';
import { openRoundText, statusOf, verdictOf } from '../../../web/stage/heading.js';
import { sceneOf } from '../../../web/stage/scene.js';
import { readCsv } from '../../browser/room/recount.mjs';
import { named } from '../../browser/room/taken_home.mjs';
import { htmlText } from '../../documents/html_text.mjs';
import { subjectOf } from './moves.mjs';
import { i18n } from './session.mjs';

/** Without direction marks, and without the punctuation that differs between a sentence and a list. */
const wordsIn = (text) => (text.match(/[\p{L}\p{N}]+/gu) ?? []).join(' ');

const hasTotals = ({ status, ballots }) => status === 'closed' && ballots > 0;

/** Worked out from the commands and the rounds, without the server's own answer. */
function expectedRounds(vote, steps) {
  const counting = vote.rounds.filter((round) => hasTotals(round) && round.void === undefined),
    named_round = steps.findLast((step) => step.do === 'stands' && step.item === vote.id)?.round,
    official = (counting.find(({ round }) => round === named_round) ?? counting.at(-1))?.round;
  return { official, current: vote.status === 'closed' ? (official ?? vote.round) : vote.round };
}

/** The annulled rounds with ballots, which a reader of the result that counts must be told of. */
const discardedRounds = ({ items }, vote) =>
  [...(items[vote.replaces]?.rounds ?? []), ...vote.rounds].filter((round) => round.void && round.ballots > 0);

const statesAnnulment = (text, round) => wordsIn(text).includes(`reason ${round.void} ballots ${round.ballots}`);

/** What the projector and the phone say of the item on the projector. */
export function screensOf(stage, phone) {
  const scene = sceneOf(stage),
    view = viewOf(phone),
    on_phone = view.name === 'results' ? tallyOf(phone, view.item.id, view.round) : null,
    notices = (item, round) => noticesOf(i18n, item, round).map(({ text }) => text);
  if (scene.item?.kind !== 'vote') return { projector: scene.view, phone: view.name };
  return {
    projector: {
      ...{ item: scene.item.id, round: scene.round, status: statusOf(i18n, scene).text },
      ...{ has_figures: scene.view !== 'hidden', verdict: verdictOf(i18n, scene)?.text ?? '' },
      ...{ promises: scene.view === 'hidden' && scene.awaits_reveal, notices: notices(scene.item, scene.round) },
      ...{ ballots: scene.tally?.ballots ?? 0, compared: scene.before?.round, open_round: openRoundText(i18n, scene) },
    },
    phone: {
      ...{ item: view.item?.id, round: view.round, name: view.name, has_figures: !!on_phone?.result },
      verdict: on_phone?.result ? verdictText(i18n, view.item, on_phone.sheet) : '',
      notices: notices(view.item, view.round),
    },
  };
}

/** @param {{desk: object, stage: object, phone: object, steps: object[]}} seen the console, and the states of fresh pages */
export function* screenRules({ desk, stage, phone: phone_state, steps }) {
  const { state, ui } = desk,
    vote = subjectOf(state),
    { official, current } = expectedRounds(vote, steps),
    { projector, phone } = screensOf(stage, phone_state),
    is_closed = vote.status === 'closed',
    is_public = !!tallyOf(stage, vote.id, current)?.result;
  if (vote.current !== current || viewedRound(vote, ui) !== current) yield 'the console is on the current round';
  if (state.items.later && sourceOf(state, state.items.later) !== vote) yield 'a later step uses the vote that counts';
  const listed = phone_state.history.filter(({ id }) => !state.items[id].runoff_of && id !== vote.replaces);
  if (String(listed.map(({ round }) => round)) !== String(is_closed && is_public ? current : ''))
    yield 'the phone lists the current round under Results, and only while it is public';
  if (state.stage.item === vote.replaces) yield 'the projector leaves a replaced vote';
  if (state.stage.item !== vote.id) return;

  const looked_back = steps.findLast((step) => step.do === 'show')?.round === projector.round,
    step = upcomingStep(state, ui, vote);
  if (projector.round !== current && !looked_back)
    yield 'the projector is on the current round, unless asked for another';
  if (vote.status !== 'open') {
    if (phone.item !== projector.item || phone.round !== projector.round) yield 'phones and projector are on one round';
    if (phone.has_figures !== projector.has_figures) yield 'phones show figures exactly when the projector does';
    if (phone.verdict !== projector.verdict) yield 'phones and projector give one verdict';
    if (String(phone.notices) !== String(projector.notices)) yield 'phones and projector give the same notices';
  }
  if (projector.round !== official && projector.status === i18n.t('final')) yield 'only the official round is final';
  if (projector.promises && step?.do !== 'reveal') yield 'the projector promises only results that Next reveals';
  if (projector.promises && projector.round !== official) yield 'the projector promises only the official result';
  if (is_closed && official && !is_public && step?.do !== 'reveal')
    yield 'Next does not skip an unseen official result';
  if (projector.compared) {
    const before = vote.rounds[projector.compared - 1];
    if (before.void !== undefined) yield 'an annulled round is never charted beside another';
    if (vote.secrecy === 'secret' && Math.abs(before.ballots - projector.ballots) === 1)
      yield 'no comparison points to one secret ballot';
    if (vote.in_favour && before.ballots !== projector.ballots)
      yield 'rounds of a motion are compared only at equal turnouts';
  }
  const could_seem_over = projector.round !== current || vote.rounds.at(-2)?.void !== undefined;
  if (vote.status === 'open' && could_seem_over && projector.open_round !== i18n.t('round_open', { n: current }))
    yield 'the projector names the open round beside an earlier one, and after an annulment';
  if (projector.round !== current) return;
  if (others(desk, vote).some(({ act }) => act === 'hide') !== projector.has_figures)
    yield 'the console offers Hide exactly when the room sees the result';
  const is_annulled = vote.rounds[current - 1].void !== undefined;
  if (!is_annulled && !discardedRounds(state, vote).every((round) => statesAnnulment(projector.notices.join(), round)))
    yield 'the room is told of each annulled result, with its reason and ballots';
  if (is_closed && projector.has_figures) {
    const verdict = verdictText(i18n, vote, tallyOf(state, vote.id, current).sheet);
    if (verdict !== projector.verdict) yield 'the console and the projector give one verdict';
  }
}

/** @param {{move: string, before: object, after: object, stage: object}} seen the console's states, and a fresh projector's */
export function* moveRules({ move, before, after, stage }) {
  const vote = before.items[after.stage.item];
  if (vote?.kind !== 'vote') return;
  if (['reveal', 'hide'].includes(move) && !!tallyOf(stage, vote.id, vote.current)?.result !== (move === 'reveal'))
    yield 'Reveal and Hide act on the current round';
  if (sceneOf(stage).round === after.items[vote.id].current || move.includes('show-round')) return;
  if (['open', 'reopen', 'close', 'reveal'].includes(move))
    yield 'Open, Close and Reveal bring the projector to the current round';
  else if (before.stage.item !== vote.id || before.stage.round === vote.current)
    yield 'the projector follows the current round';
}

/** @param {object} session @param {object} state the console's */
export async function* documentRules(session, state) {
  const vote = subjectOf(state),
    { official } = expectedRounds(vote, session.steps),
    names = ['votes.csv', 'report.html?layout=page', 'comparison.json', 'log.jsonl', 'results', 'report.html'],
    files = [];
  for (const name of names) files.push(String(await session.file(name)));
  const [csv, page, comparison, log, results, report] = files,
    text = htmlText(page),
    tally = official && tallyOf(state, vote.id, official);

  const counted = named(readCsv(csv)).filter(
      (row) => row.counted && row.status !== 'open' && !state.items[row.item].runoff_of,
    ),
    counted_rounds = new Set(counted.map(({ item, round }) => `${item}/${round}`));
  if (String([...counted_rounds]) !== (official ? `${vote.id}/${official}` : ''))
    yield 'the vote log counts the official round, and no other';

  const notes = named(readCsv(csv))
    .filter(({ item, note }) => note && [vote.id, vote.replaces].includes(item))
    .map(({ note }) => wordsIn(note));
  if (!discardedRounds(state, vote).every(({ ballots }) => notes.some((note) => note.includes(`Ballots ${ballots} `))))
    yield 'the vote log gives an annulled round the number of ballots that its notice gives';

  const objectives = JSON.parse(comparison).plan?.objectives ?? [],
    adopted = vote.role === 'priorities' && tally ? (tally.result.decision.options ?? []) : [];
  if (String(objectives.map(({ option }) => option)) !== String(adopted))
    yield 'only the official round gives objectives';

  if (tally) {
    if (!wordsIn(text).includes(wordsIn(verdictText(i18n, vote, tally.sheet))))
      yield 'the page gives the screens’ verdict';
    if (!text.includes(vote.rounds[official - 1].check)) yield 'the page has the official round’s check code';
    if (!page.includes('class="one-page"')) yield 'one vote prints as one page';
    if (!discardedRounds(state, vote).every((round) => statesAnnulment(text, round)))
      yield 'the page states each annulled result, with its reason and ballots';
  }

  const was_shown =
    vote.results === 'live' || session.steps.some((step) => step.do === 'reveal' || step.do === 'tiebreak');
  if (
    !was_shown &&
    !session.steps.some((step) => step.do === 'stands') &&
    /Until then, the (vote|motion) had/.test(htmlText(report))
  )
    yield 'no document says that a result which the room never saw had been adopted';

  const book = replay(log),
    differences = compareRounds(book, JSON.parse(results)).flatMap((round) => round.differences);
  if (book.refusals.length + differences.length > 0) yield 'the independent recount agrees with the server';
}
