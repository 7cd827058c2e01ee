// Piles of paper ballots, and the trial that each counts once or not at all.

import assert from 'node:assert/strict';

import { verify } from '../../web/recount/verify.js';
import { agendaOf, poll } from './agenda.mjs';
import { assistantKey } from './assistant.mjs';
import { connect, newId } from './client.mjs';
import { call, readJson } from './http.mjs';
import { until } from './until.mjs';

/** The members of a command that adds a new pile. @param {object[]} ballots @param {(at: number) => string} [groupOf] */
export const pileOf = (item, ballots, groupOf) => ({
  item,
  pile: newId(),
  state: 'added',
  count: ballots.length,
  papers: ballots.map((ballot, at) => ({ ballot, group: groupOf?.(at) })),
});

export const lastRound = async (workshop, item) =>
  (await readJson(workshop, 'results')).items.find(({ id }) => id === item)?.rounds.at(-1);

export async function assertRecountAgrees(workshop) {
  const results = await (await call(workshop, 'results')).blob(),
    { status, verdicts } = await verify({ results, log: await (await call(workshop, 'log.jsonl')).blob() });
  assert.deepEqual([status, verdicts.flatMap(({ differences }) => differences)], ['right', []]);
}

export const pilesAgenda = agendaOf([poll('anonymous'), poll('secret', { secrecy: 'secret' })]);

/** Sends a command until the answer is final. @returns {Promise<string>} `receipt`, or why it was refused */
const answerTo = (client, command, members) =>
  until(`an answer to ${command}`, async () => {
    const { retry, cause, reason, type } = await client.request({ type: 'act', do: command, ...members });
    return !retry && (cause ?? reason ?? type);
  });

/**
 * @param {(node: 0 | 1) => import('./http.mjs').Workshop} at a workshop with `pilesAgenda`; both nodes may be one server
 * @param {() => Promise<unknown>} crash kills node 0 and starts it again
 */
export async function assertPilesCountOnce(at, crash) {
  const openDesks = () =>
      Promise.all([0, 1].map((node) => connect(at(node), { role: 'facilitator', key: at(node).keys.facilitator }))),
    key = await assistantKey(at(0));
  for (const { id: item } of pilesAgenda.items) {
    const newPile = () => pileOf(item, [...Array(6).fill({ choice: 'a' }), { spoiled: true }]);
    async function assertCounted(number, piles) {
      for (const node of [0, 1]) {
        const { ballots, result } = await until('the result', async () => {
          const round = await lastRound(at(node), item);
          return round?.round === number && round.check && round;
        });
        assert.deepEqual([ballots, result.scores.a, result.turnout.spoiled ?? 0], [7 * piles, 6 * piles, piles]);
      }
    }
    let desks = await openDesks();
    const seenOpen = (round) =>
      desks[1].next(({ items }) =>
        items?.some((one) => one.id === item && one.round === round && one.status === 'open'),
      );
    await answerTo(desks[0], 'open', { item });
    await seenOpen(1);
    const [handed_in, saved, in_flight] = [newPile(), newPile(), newPile()],
      assistant = await connect(at(0), { role: 'assistant', key });
    assert.equal(await answerTo(assistant, 'pile', { ...handed_in, state: 'ready' }), 'receipt');
    assert.equal(await answerTo(desks[0], 'pile', saved), 'receipt');
    desks[0].send({ type: 'act', id: newId(), do: 'pile', ...in_flight });
    await crash();

    desks = await openDesks();
    const onBoth = async (pile) => (await Promise.all(desks.map((desk) => answerTo(desk, 'pile', pile)))).sort();
    assert.deepEqual(await onBoth(saved), ['pile-finished', 'pile-finished']);
    assert.deepEqual(await onBoth({ item, pile: handed_in.pile, state: 'added' }), ['pile-finished', 'receipt']);
    await onBoth(in_flight);
    await answerTo(desks[0], 'close', { item });
    await assertCounted(1, 3);

    for (const round of [2, 3, 4, 5]) {
      for (const command of ['round', 'open']) await answerTo(desks[0], command, { item });
      await seenOpen(round);
      const early = round % 2 === 0 && answerTo(desks[0], 'close', { item }),
        [answer] = await Promise.all([
          answerTo(desks[1], 'pile', newPile()),
          early || answerTo(desks[0], 'close', { item }),
        ]);
      assert.match(answer, /^(receipt|closed)$/);
      await assertCounted(round, answer === 'receipt' ? 1 : 0);
    }
  }
  await assertRecountAgrees(at(1));
}
