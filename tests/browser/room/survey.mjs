// A self-paced survey for tests.

import { agenda } from './agenda.mjs';
import { storedBallots } from './ballots.mjs';
import { facilitator, server } from './suite.mjs';

/** An opening slide, then single choices q1 … qN. @param {number} count @param {Record<string, object>} [changes] by question id */
export function surveyAgenda(count, changes = {}) {
  const plan = agenda(),
    [slide, vote] = plan.items;
  const questions = Array.from({ length: count }, (_, at) => ({
    ...vote,
    id: `q${at + 1}`,
    title: { ar: `السؤال ${at + 1}`, en: `Question ${at + 1}` },
    ...changes[`q${at + 1}`],
  }));
  return { ...plan, settings: { ...plan.settings, self_paced: true }, items: [slide, ...questions] };
}

/** A server with this survey, which has not started yet. */
export async function survey(t, plan, args) {
  const running = await server(t, plan, args),
    desk = await facilitator(t, running);
  const forEachVote = async (command, members) => {
    for (const { id, kind } of plan.items) if (kind === 'vote') await desk.act(command, { item: id, ...members });
  };
  /** Each logged ballot as its item and content. */
  const ballots = async () => (await storedBallots(running)).map(({ item, ballot }) => [item, ballot]);
  return { running, desk, forEachVote, ballots };
}
