// Searches every sequence of actions on a vote, merging equal states, and checks the rendered screens and documents of each state.
// SAWT_DEPTH limits the length of a sequence, unless all its moves are usual ones. SAWT_FULL=1 searches until no new state appears.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';

import { itemsInOrder, tallyOf } from '../../web/shared/store.js';
import { Server } from '../support/server.mjs';
import { until } from '../support/until.mjs';
import { isUsual, movesOf, subjectOf } from './rounds/moves.mjs';
import { readConsole, readPhone, readProjector } from './rounds/readings.mjs';
import { documentRules, moveRules, screenRules } from './rounds/rules.mjs';
import { SCENARIOS } from './rounds/scenarios.mjs';
import { consoleOf, openSession } from './rounds/session.mjs';

const { SAWT_DEPTH, SAWT_FULL } = process.env;
const depthOf = ({ depth = 5 }) => Number(SAWT_DEPTH ?? (SAWT_FULL === '1' ? Infinity : depth));

/** A server admits only so many new workshops from one address in a minute. */
const WORKSHOPS_PER_SERVER = 48;
const WORKSHOPS_AT_ONCE = 8;

/** Equal for states from which the same things can happen. Of a replaced vote, only its existence matters. */
function keyOf({ state }) {
  const votes = itemsInOrder(state).filter(({ kind, replaced_by }) => kind === 'vote' && !replaced_by);
  const describe = (vote) => [
    vote.rounds.map((round) => [round.status, round.ballots, round.void !== undefined, round.public, round.official]),
    vote.rounds
      .map(({ round }) => tallyOf(state, vote.id, round)?.result?.decision ?? {})
      .map(({ is, options }) => [is, vote.role === 'priorities' && options?.length]),
    !!vote.replaces,
  ];
  return JSON.stringify([votes.map(describe), state.order.indexOf(state.stage.item), state.stage.round]);
}

/** What a page has been told of the item on the projector and of the open votes. */
function newsIn({ stage, items, tallies }) {
  const shown = Object.values(items).filter(({ id, status }) => id === stage.item || status === 'open'),
    theirs = Object.entries(tallies).filter(([, { item }]) => shown.includes(items[item]));
  return { stage, shown, tallies: Object.fromEntries(theirs.map(([key, tally]) => [key, { ...tally, entry: 0 }])) };
}

/** Tallies follow a ballot with a delay, so a page that stayed open may need a moment to catch up. */
function catchesUp(page, fresh, read) {
  const hasCaughtUp = async () =>
    isDeepStrictEqual(newsIn(page.state), newsIn(fresh)) ||
    isDeepStrictEqual(await read(page.state), await read(fresh));
  return until('an open page catches up', hasCaughtUp, { timeoutMs: 3000 }).then(
    () => true,
    () => false,
  );
}

/** Makes one move from a known state, and returns the state that it leads to with the rules that it breaks. */
async function visit(ready, scenario, from, move_name, known) {
  const session = await openSession(ready, scenario.agenda, from.steps),
    acting = consoleOf(session.desk, session.send);
  try {
    await session.consoleState();
    if (move_name) {
      const move = movesOf(acting, scenario).get(move_name),
        refusals = session.refusals.join('; ') || 'none';
      assert.ok(move, `${from.path.join(', ')}: a replay does not offer ${move_name} (refusals: ${refusals})`);
      await move(acting, session);
    }
    await acting.idle();
    const { steps } = session,
      state = await session.consoleState(),
      [stage, phone_state] = await session.freshStates(),
      readOwnPhone = (told) => readPhone(told, session.phone.ballots),
      projector = await readProjector(stage),
      differs =
        !(await catchesUp(session.stage, stage, readProjector)) ||
        !(await catchesUp(session.phone, phone_state, readOwnPhone)),
      // The rules ask only about the vote that counts, and look at a phone only when it has no ballot form.
      is_shown = state.stage.item === subjectOf(state).id,
      desk = is_shown ? await readConsole(state) : undefined,
      phone = is_shown && subjectOf(state).status !== 'open' ? await readOwnPhone(phone_state) : undefined,
      node = { path: [...from.path, move_name ?? 'show'], steps, state },
      key = keyOf(node),
      broken = [
        ...session.refusals.map((refusal) => `the console offers nothing that is refused (${refusal})`),
        ...(differs ? ['a page that stayed open equals a fresh one'] : []),
        ...screenRules({ projector, phone, desk, states: { desk: state, stage, phone: phone_state }, steps }),
        ...(move_name ? moveRules({ move: move_name, before: from.state, after: state, stage, projector }) : []),
      ];
    const is_new = !known.has(key);
    known.add(key);
    if (is_new) for await (const rule of documentRules(session, state)) broken.push(rule);
    return { ...node, broken, moves: is_new ? [...movesOf(consoleOf({ state }), scenario).keys()] : [] };
  } finally {
    session.close();
  }
}

/** @returns {Promise<object[]>} what `visit` gives for each job */
async function visitAll(jobs, scenario, known) {
  const visited = [];
  for (let first = 0; first < jobs.length; first += WORKSHOPS_PER_SERVER) {
    const waiting = jobs.slice(first, first + WORKSHOPS_PER_SERVER),
      server = await Server.start(scenario.agenda);
    async function work() {
      for (let job; (job = waiting.shift());) visited.push(await visit(server.ready, scenario, ...job, known));
    }
    try {
      await Promise.all(Array.from({ length: WORKSHOPS_AT_ONCE }, work));
    } finally {
      await server.stop();
    }
  }
  return visited;
}

for (const [name, scenario] of Object.entries(SCENARIOS))
  test(`no state of ${name} breaks a rule`, async (t) => {
    const known = new Set(),
      depth_max = depthOf(scenario);
    let jobs = [[{ path: [], steps: [{ type: 'act', do: 'show', item: 'vote' }] }, undefined]],
      moves = 0,
      is_complete = true;
    for (let depth = 0; jobs.length > 0; depth++) {
      const visited = await visitAll(jobs, scenario, known),
        failures = visited.flatMap(({ path, broken }) => broken.map((rule) => `${path.join(', ')}: ${rule}`));
      assert.deepEqual(
        failures.slice(0, 10),
        [],
        `Broken rules, after the shortest sequences:\n${failures.slice(0, 10).join('\n')}`,
      );
      moves += jobs.length;
      const next = visited.flatMap((node) => node.moves.map((move) => [node, move]));
      // A second secret result and the end of a runoff take nine moves, so the usual course has no limit.
      jobs = next.filter(([{ path }, move]) => depth < depth_max || [...path, move].every(isUsual));
      is_complete &&= jobs.length === next.length;
    }
    t.diagnostic(`${known.size} states, ${moves} moves, ${is_complete ? 'complete' : `up to depth ${depth_max}`}`);
  });
