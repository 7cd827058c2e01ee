// One person's work on a board: the current idea, the steps that await the server, and how to undo them. It knows no page.

import { randomId } from '../../shared/random_id.js';
import { termHash } from '../../shared/term_of.js';
import { BOARD, CHANGE, WELCOME } from '../../shared/wire.js';
import { EMPTY_BOARD, positionsOf, topicsOf, withCommands, withMessage } from './model.js';

/** @typedef {import('./model.js').Command} Command */
/** @typedef {import('./model.js').Idea} Idea */
/** @typedef {import('./model.js').Topic} Topic */
/** @typedef {ReturnType<typeof createSession>} Session */
/** @typedef {{key?: string, args?: Record<string, string | number>, text?: string, is_warning?: boolean}} News a message, or a refusal's text */

/** A press this soon after somebody else took the current idea away was meant for that idea. */
export const REACTION_MS = 700;
/** Who has held an idea for longer has read it, and keeps it. */
const YIELD_WITHIN_MS = 1500;
/** So many of the longest ideas fit into one message. */
const IDEAS_PER_COMMAND = 30;

/** @param {Command} command @param {string[]} texts @returns {Command[]} */
const inParts = (command, texts) =>
  Array.from({ length: Math.ceil(texts.length / IDEAS_PER_COMMAND) }, (_, at) => ({
    ...command,
    options: texts.slice(at * IDEAS_PER_COMMAND, (at + 1) * IDEAS_PER_COMMAND),
  }));

/** Returns ideas to a topic, which their leaving may have dropped. @param {Topic} topic @param {Idea[]} ideas @param {string} [from] */
const backTo = ({ id, title, category }, ideas, from) =>
  inParts(
    { do: 'sort', what: { from, topic: id, new: true, title, category } },
    ideas.map(({ term }) => term),
  );

/**
 * @param {Pick<Desk, 'ask' | 'send' | 'onMessage' | 'reportWork' | 'colleagues' | 'page' | 'clock'>} desk
 * @param {string} item @param {number} round
 * @param {Pick<import('../../shared/storage.js').Storage, 'get' | 'set'>} storage keeps the topics' keys through a reload
 */
export function createSession(desk, item, round, storage) {
  /** @type {Set<() => void>} */
  const listeners = new Set();
  /** Ideas that were put off, in that order. @type {Set<string>} */
  const postponed = new Set();
  /** The commands that were refused because their idea is on a ballot. @type {WeakSet<Command>} */
  const on_ballot = new WeakSet();
  /** The texts of the ideas that this page asked the facilitator to hide, by term. @type {Map<string, string>} */
  const requested = new Map();
  /** @type {{command: Command, entry?: number}[]} */
  let pending = [];
  /** @type {{undo: Command[], term?: string}[]} */
  let history = [];
  let sent = EMPTY_BOARD,
    is_open = false,
    is_chosen = false,
    ignores_until = 0,
    held_since = 0,
    last_entry = 0;
  const view = {
    board: EMPTY_BOARD,
    topics: /** @type {Topic[]} */ ([]),
    /** The topics of the category on view, with gaps. */
    positions: /** @type {(Topic | undefined)[]} */ ([]),
    unsorted: /** @type {Idea[]} */ ([]),
    current: /** @type {Idea | undefined} */ (undefined),
    category: /** @type {string | undefined} */ (undefined),
    news: /** @type {News} */ ({}),
    /** The topic that the last step began without a title. */
    unnamed: /** @type {string | undefined} */ (undefined),
  };

  const sorters = () =>
    desk.colleagues().filter((one) => one.task === 'sorting' && one.item === item && one.round === round);
  /** @param {Idea} idea */
  const isWithColleague = ({ term }) => sorters().some(({ detail }) => detail === termHash(term));
  /** @param {Idea} idea */
  const isInCategory = ({ categories }) => !categories || categories.includes(view.category ?? '');

  /** Reports of who holds what arrive late, so each person begins with a different share of the ideas. @param {Idea} idea */
  function isOwnShare({ term }) {
    const others = sorters();
    return parseInt(termHash(term), 16) % (others.length + 1) === others.filter(({ page }) => page < desk.page).length;
  }

  /** The unsorted ideas in the order in which this person gets them. */
  function queue() {
    /** @param {Idea} idea */
    function rank(idea) {
      if (is_chosen && !isInCategory(idea)) return Infinity;
      if (isWithColleague(idea)) return 5;
      if (postponed.has(idea.term)) return 4;
      return (isInCategory(idea) ? 0 : 2) + (isOwnShare(idea) ? 0 : 1);
    }
    const ranked = view.unsorted.map((idea) => ({ idea, rank: rank(idea) })).filter((one) => one.rank < Infinity);
    return ranked.sort((a, b) => a.rank - b.rank).map(({ idea }) => idea);
  }

  /** @param {string} key @param {Idea} idea */
  function interrupt(key, { text }) {
    view.news = { key, args: { text }, is_warning: true };
    ignores_until = desk.clock() + REACTION_MS;
  }

  /** @param {string} [wanted] the term of the idea to go on with */
  function refresh(wanted = view.current?.term) {
    pending = pending.filter(({ entry = Infinity }) => entry > sent.entry);
    view.board = withCommands(
      sent,
      pending.map(({ command }) => command),
    );
    view.topics = topicsOf(view.board);
    const { ideas } = view.board,
      order = [...[...ideas.keys()].filter((term) => !postponed.has(term)), ...postponed];
    view.unsorted = order.flatMap((term) => ideas.get(term) ?? []).filter(({ topic }) => !topic);
    const kept = view.unsorted.find(({ term }) => term === wanted);
    if (!kept && view.current && view.current.term === wanted)
      interrupt(ideas.has(wanted) ? 'board_taken' : 'board_withdrawn', view.current);
    const next = kept ?? /** @type {Idea | undefined} */ (queue()[0]);
    if (next?.term !== view.current?.term) held_since = desk.clock();
    view.current = next;
    if (view.current && !isInCategory(view.current)) view.category = view.current.categories?.[0];
    view.category ??= view.topics[0]?.category;
    placeTopics();
    if (is_open) desk.reportWork({ task: 'sorting', item, round, detail: view.current && termHash(view.current.term) });
    for (const listener of listeners) listener();
  }

  function placeTopics() {
    const own = new Map(view.topics.filter(({ category }) => category === view.category).map((one) => [one.id, one])),
      before = storage.get(view.category ?? '') ?? [],
      ids = positionsOf(before, [...own.keys()]);
    if (String(ids) !== String(before)) storage.set(view.category ?? '', ids);
    view.positions = ids.map((id) => own.get(id));
  }

  /** Of two people who hold the same idea, one moves on if there is another. */
  function avoidColleagues() {
    const { current } = view;
    if (!current || is_chosen || !isWithColleague(current) || isOwnShare(current)) return;
    if (desk.clock() - held_since > YIELD_WITHIN_MS) return;
    const [next] = queue();
    if (!next || isWithColleague(next)) return;
    interrupt('board_taken', current);
    refresh(next.term);
  }

  /** Shows their effect at once. @param {Command[]} commands @param {string} [wanted] @returns {Promise<boolean[]>} which were accepted */
  function send(commands, wanted) {
    const steps = commands.map((command) => /** @type {(typeof pending)[number]} */ ({ command }));
    pending = [...pending, ...steps];
    refresh(wanted);
    return Promise.all(
      steps.map(async (step) => {
        const { command } = step,
          idea = sent.ideas.get(command.options?.[0] ?? command.word ?? ''),
          answer = await desk.ask(/** @type {Act} */ ({ ...command, item, round }));
        step.entry = answer.done ? answer.entry : 0;
        if (command.what) last_entry = Math.max(last_entry, step.entry ?? 0);
        if (!answer.done)
          view.news = { key: 'no_answer', text: answer.text, args: idea && { about: idea.text }, is_warning: true };
        if (answer.cause === 'idea-in-vote') on_ballot.add(command);
        if (!answer.done || (step.entry ?? 0) <= sent.entry) refresh();
        return answer.done;
      }),
    );
  }

  /** @param {Command} command @param {Command[]} undo @param {News} news @param {string} [term] of the idea that it deals with */
  async function perform(command, undo, news, term) {
    const step = { undo, term };
    history.push(step);
    view.unnamed = command.what?.new && !command.what.title ? command.what.topic : undefined;
    view.news = news;
    if (term !== undefined) is_chosen = false;
    const [is_done] = await send([command], term === view.current?.term ? '' : undefined);
    if (!is_done) history = history.filter((one) => one !== step);
    return is_done;
  }

  const meantIdea = () => (desk.clock() < ignores_until ? undefined : view.current);

  /** @param {Idea} idea @param {import('./model.js').Request} what @param {string} title */
  const place = ({ term }, what, title) =>
    perform(
      { do: 'sort', options: [term], what },
      [{ do: 'sort', options: [term], what: { from: what.topic } }],
      { key: 'board_placed', args: { title } },
      term,
    );

  /** An idea that is on a ballot is left to the facilitator. @param {Idea} idea @param {T} reason */
  async function hide({ term: word, text }, reason) {
    /** @type {Command} */
    const cover = { do: 'cover', word, text: reason, mode: 'keep-ballots' },
      is_hidden = await perform(cover, [{ do: 'uncover', word }], { key: 'cover_done' }, word);
    if (!on_ballot.has(cover)) return is_hidden;
    postponed.add(word);
    const news = { key: 'hide_asked', args: { text }, is_warning: true };
    if (await perform({ do: 'hide_request', word }, [{ do: 'hide_request', word, state: 'withdrawn' }], news))
      requested.set(word, text);
    return false;
  }

  /** A request that has been answered can no longer be undone. @param {string} word */
  function forgetRequest(word) {
    requested.delete(word);
    history = history.filter(({ undo: [first] }) => first.do !== 'hide_request' || first.word !== word);
  }

  /** @param {import('../../shared/wire.js').Message} change */
  function noteAnswers(change) {
    const changed = /** @type {Item[]} */ (change.items).find(({ id }) => id === item);
    for (const [word, text] of changed ? requested : []) {
      if (changed?.hide_requests?.some((one) => one.word === word)) continue;
      forgetRequest(word);
      view.news = change.do === 'cover' ? { key: 'cover_done' } : { key: 'hide_declined', args: { text } };
      refresh();
    }
  }

  return {
    view,
    queue,
    sorters,
    isWithColleague,
    isInCategory,
    canUndo: () => history.length > 0,
    /** Whether a result of this entry lacks steps of this page. @param {number} entry */
    isAheadOf: (entry) => entry < last_entry || pending.some((step) => step.entry === undefined),
    /** @param {() => void} listener */
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    /** Follows the server's board. @returns {() => void} stops */
    open() {
      const ask = () => desk.send({ type: BOARD, item, round });
      let is_first = true;
      const stop = desk.onMessage((message) => {
        if (message.type === WELCOME) ask();
        if (message.type === CHANGE) noteAnswers(message);
        if (message.type !== BOARD || message.item !== item || message.round !== round) return avoidColleagues();
        if (is_first && !message.whole) return;
        is_first = false;
        sent = withMessage(sent, message);
        refresh();
      });
      is_open = true;
      sent = { ...sent, entry: 0 };
      Object.assign(view, { board: sent, current: undefined, unnamed: undefined, news: {} });
      ask();
      return () => {
        stop();
        is_open = is_chosen = false;
        for (const word of requested.keys()) forgetRequest(word);
        desk.send({ type: BOARD });
        desk.reportWork(null);
      };
    },
    send,
    /** @param {Idea} idea */
    choose({ term }) {
      is_chosen = true;
      ignores_until = 0;
      view.unnamed = undefined;
      refresh(term);
    },
    /** @param {string} category */
    showCategory(category) {
      view.category = category;
      is_chosen = true;
      refresh('');
    },
    later() {
      if (!view.current) return;
      view.unnamed = undefined;
      postponed.delete(view.current.term);
      postponed.add(view.current.term);
      is_chosen = false;
      view.news = {};
      refresh('');
    },
    /** @param {Topic} topic */
    put: (topic, idea = meantIdea()) => idea && place(idea, { topic: topic.id }, topic.text),
    /** @param {string} [title] */
    create: (title, idea = meantIdea()) =>
      idea &&
      place(idea, { topic: randomId().slice(0, 10), new: true, title, category: view.category }, title || idea.text),
    /** @param {T} reason */
    hide: (reason, idea = meantIdea()) => idea && hide(idea, reason),
    /** @param {Topic} topic @param {Idea} idea */
    takeOut: (topic, idea) =>
      perform({ do: 'sort', options: [idea.term], what: { from: topic.id } }, backTo(topic, [idea]), {
        key: 'board_taken_out',
        args: { text: idea.text },
      }),
    /** @param {Topic} topic @param {Topic} into keeps its title and key */
    join: (topic, into) =>
      perform({ do: 'sort', what: { from: topic.id, topic: into.id } }, backTo(topic, topic.ideas, into.id), {
        key: 'board_placed',
        args: { title: into.text },
      }),
    /** @param {Topic} topic @param {string} title '' for its first idea */
    rename: ({ id, title: before = '' }, title) =>
      perform(
        { do: 'retitle', what: { topic: id, title } },
        [{ do: 'retitle', what: { topic: id, title: before, was: title } }],
        {},
      ),
    /** @param {string[]} texts @param {string} [category] @returns {Promise<string[]>} those that were refused */
    async paste(texts, category) {
      view.news = {};
      const commands = inParts({ do: 'flipchart', what: { category } }, texts),
        accepted = await send(commands),
        undo = commands.filter((_, at) => accepted[at]).map((one) => ({ ...one, what: { remove: true } }));
      if (undo.length > 0) history.push({ undo });
      return commands.flatMap(({ options = [] }, at) => (accepted[at] ? [] : options));
    },
    undo() {
      const step = history.pop();
      if (!step) return;
      if (step.undo[0].do === 'hide_request') forgetRequest(step.undo[0].word ?? '');
      view.news = { key: 'board_undone' };
      is_chosen = step.term !== undefined;
      return send(step.undo, step.term ?? '');
    },
  };
}
