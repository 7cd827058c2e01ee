// A board as the server sent it, and as it will be once the server has applied this page's commands. Pure.

/** @typedef {{term: string, text: string, count: number, flip_chart?: number, categories?: string[], topic?: string}} Idea */
/** @typedef {{id: string, title?: string, category?: string, first?: string}} Label */
/** @typedef {Label & {text: string, count: number, ideas: Idea[]}} Topic */
/** @typedef {{entry: number, ideas: Map<string, Idea>, topics: Label[], untold: number}} Board ideas are in the order in which this page saw them */
/** @typedef {{from?: string, topic?: string, new?: boolean, title?: string, was?: string, category?: string, remove?: boolean}} Request */
/** @typedef {{do: 'sort' | 'retitle' | 'flipchart' | 'cover' | 'uncover' | 'hide_request', options?: string[], what?: Request, word?: string, text?: T, mode?: string, state?: string}} Command */

/** @type {Board} */
export const EMPTY_BOARD = { entry: 0, ideas: new Map(), topics: [], untold: 0 };

/** @param {Board} board @param {import('../../shared/wire.js').Message} message @returns {Board} */
export function withMessage(
  board,
  { entry, whole, ideas: changed = [], gone = [], topics = board.topics, untold = 0 },
) {
  const sent = new Map(/** @type {Idea[]} */ (changed).map((idea) => [idea.term, idea])),
    ideas = new Map([...[...board.ideas].filter(([term]) => !whole || sent.has(term)), ...sent]);
  for (const term of gone) ideas.delete(term);
  return { entry, ideas, topics, untold };
}

/** Changes `board`. A step that the server will refuse, or has applied already, changes nothing. @param {Board} board @param {Command} command */
function sort(board, { options, what: { from, topic, new: is_new, title, category } = {} }) {
  const inside = [...board.ideas.values()].filter((idea) => idea.topic === from),
    moved = options ? inside.filter(({ term }) => options.includes(term)) : inside;
  if (options && moved.length === 0) return;
  if (topic && !board.topics.some(({ id }) => id === topic)) {
    if (!is_new) return;
    board.topics = [...board.topics, { id: topic, title, category, first: options?.[0] }];
  }
  for (const idea of moved) board.ideas.set(idea.term, { ...idea, topic });
  if (moved.length === inside.length) board.topics = board.topics.filter(({ id }) => id !== from);
}

/** @param {Board} sent @param {Command[]} commands @returns {Board} */
export function withCommands(sent, commands) {
  const board = { ...sent, ideas: new Map(sent.ideas) };
  for (const command of commands) {
    const { what = {}, word = '' } = command;
    if (command.do === 'sort') sort(board, command);
    if (command.do === 'cover') board.ideas.delete(word);
    if (command.do === 'retitle')
      board.topics = board.topics.map((one) => (one.id === what.topic ? { ...one, title: what.title } : one));
  }
  return board;
}

/** Identical ideas count as often as they were written, as on the projector. @param {Iterable<{count: number}>} ideas */
export const countOf = (ideas) => [...ideas].reduce((all, { count }) => all + count, 0);

/** Those that have a title or an idea. @param {Board} board @returns {Topic[]} */
export function topicsOf({ ideas, topics }) {
  const members = new Map(topics.map(({ id }) => [id, /** @type {Idea[]} */ ([])]));
  for (const idea of ideas.values()) members.get(idea.topic ?? '')?.push(idea);
  return topics.flatMap((label) => {
    const isFirst = (/** @type {Idea} */ { term }) => Number(term === label.first),
      own = (members.get(label.id) ?? []).sort((a, b) => isFirst(b) - isFirst(a)),
      text = label.title || own[0]?.text;
    return text ? [{ ...label, text, count: countOf(own), ideas: own }] : [];
  });
}

/**
 * Each topic keeps its position, and so its key. One that has gone leaves a gap, which the next new topic fills.
 * @param {readonly string[]} before ids by position @param {readonly string[]} ids of the present topics
 */
export function positionsOf(before, ids) {
  const fresh = ids.filter((id) => !before.includes(id)),
    kept = before.map((id) => (ids.includes(id) ? id : (fresh.shift() ?? id)));
  return [...kept, ...fresh];
}
