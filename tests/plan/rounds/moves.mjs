// What can happen next to the vote on the projector: the console's own buttons, the room's ballots, and released commands.

import { TIE_BREAK_ONLY, beginCarry, mayAddPlaces } from '../../../web/desk/ideas/carry.js';
import { tiedIn } from '../../../web/desk/ideas/runoff.js';
import { others, primary, roundActs } from '../../../web/desk/present/actions.js';
import {
  repeatCommand,
  replacementCommands,
  voteAgainChoices,
  withEntries,
} from '../../../web/desk/present/vote_again.js';
import { hasBallots } from '../../../web/desk/state/ui.js';
import { itemsInOrder } from '../../../web/shared/store.js';

const ROUNDS_MAX = 2;

/** The vote that counts: the first one, or its replacement. */
export const subjectOf = ({ items }) => items[items.vote.replaced_by ?? 'vote'];

/** Whether a move belongs to a meeting in which nothing goes wrong. */
export const isUsual = (name) =>
  /^(show|another-round|hold-runoff|adopt-both|return|(open|vote|close|reveal)(-.+)?)$/.test(name);

/** Sends commands in order. */
const sending =
  (...commands) =>
  async (desk) => {
    for (const command of commands) await desk.perform(command);
  };

function* votingMoves(desk, item, scenario) {
  const offered = [primary(desk, item), ...others(desk, item)].filter((button) => button && !button.off),
    isOffered = (act) => offered.some((button) => button.act === act);
  if (isOffered('open')) yield ['open', (live) => live.commands.open(item)];
  if (item.status === 'open') yield ['close', (live) => live.commands.sendClose(item)];
  for (const act of ['reveal', 'hide']) if (isOffered(act)) yield [act, (live) => live.commands.reveal(item)];
  if (isOffered('open-again')) yield ['reopen', (live) => live.commands.reopen(item)];
  if (item.status !== 'open' || item.rounds.at(-1).ballots > 0) return;
  for (const [name, ballots] of Object.entries(scenario.ballots(item)))
    yield [
      name,
      async (_, session) => {
        for (const [voter, ballot] of ballots.entries())
          await session.send({ voter, type: 'cast', item: item.id, round: item.round, ballot });
      },
    ];
}

function* voteAgainMoves({ state }, item, { other_list }) {
  const choices = voteAgainChoices(state, item),
    has_round_left = item.round < ROUNDS_MAX && !item.replaces;
  if (choices.includes('round') && has_round_left) yield ['another-round', sending({ do: 'round', item: item.id })];
  if (choices.includes('test') && has_round_left) yield ['was-a-test', sending(repeatCommand(item, 'A test'))];
  if (choices.includes('options') && other_list && !item.replaces && hasBallots(state, item)) {
    const entries = other_list.map((text) => ({ text, detail: '' })),
      what = withEntries(state, item, entries, String);
    yield ['change-options', sending(...replacementCommands(state, item, what, 'Other options'))];
  }
}

function* roundMoves(desk, item) {
  for (const { round, status, ballots, opened, void: reason } of item.rounds) {
    const about = { item: item.id, round },
      acts = roundActs(desk, item, round).map(({ act }) => act);
    if (acts.includes('void') && reason === undefined)
      yield [`annul-${round}`, sending({ do: 'void', ...about, text: 'Out of order' })];
    // A secret round that was annulled while open has lost its ballots.
    const is_unread = item.secrecy === 'secret' && ballots > 0 && !opened;
    if (reason !== undefined && !is_unread) yield [`restore-${round}`, sending({ do: 'restore', ...about })];
    if (acts.includes('show-round') && desk.state.stage.round !== round)
      yield [`show-round-${round}`, (live) => live.commands.show(item, 'item', round)];
    if (item.status === 'open' && status === 'closed' && desk.state.stage.round !== round)
      yield [`released-show-round-${round}`, sending({ do: 'show', ...about })];
  }
  if (desk.state.stage.round !== item.current) yield ['show-current-round', (live) => live.commands.show(item)];
  if (item.current !== item.round && !item.revealed)
    yield ['released-reveal', sending({ do: 'reveal', item: item.id })];
}

function* tieMoves({ state }, item) {
  const tied = tiedIn(state, item);
  if (tied.length === 0) return;
  if (mayAddPlaces(item) && beginCarry(state, item).into === TIE_BREAK_ONLY)
    yield [
      'adopt-both',
      async ({ commands }) => {
        commands.carry(item);
        commands.sayCarry({ marks: Object.fromEntries(tied.map((id) => [id, { ticked: true }])) });
        await commands.takeCarry();
      },
    ];
  if (itemsInOrder(state).some(({ runoff_of }) => runoff_of)) return;
  yield ['break-tie', sending({ do: 'tiebreak', item: item.id, round: item.current, options: [tied[0]] })];
  yield [
    'hold-runoff',
    async ({ commands }) => {
      commands.carry(item);
      await commands.beginRunoff();
      await commands.takeCarry();
    },
  ];
}

/** @returns {Map<string, (desk: object, session: object) => Promise<unknown>>} by name */
export function movesOf(desk, scenario) {
  const { state } = desk,
    subject = subjectOf(state),
    shown = state.items[state.stage.item],
    showing = (item) => (live) => live.commands.showLeavingOpen(item);
  if (shown.runoff_of) {
    const moves = [...votingMoves(desk, shown, scenario)].map(([name, move]) => [`${name}-runoff`, move]);
    return new Map(shown.status === 'closed' && shown.revealed ? [['return', showing(subject)]] : moves);
  }
  if (shown !== subject) return new Map([['return', showing(subject)]]);
  return new Map([
    ...votingMoves(desk, subject, scenario),
    ...voteAgainMoves(desk, subject, scenario),
    ...roundMoves(desk, subject),
    ...tieMoves(desk, subject),
    ...(subject.status === 'closed' ? [['leave', showing(state.items.last)]] : []),
  ]);
}
