// Every layout of the projector, and how to bring a workshop to it. Add a new layout to LAYOUTS.

import { ballotOf } from '../load/ballots.mjs';
import { AXES, GRADES, SWOT, labelsOf, projectOf, questionsOf, titleOf, wordsOf } from './texts.mjs';

/** @typedef {import('./pictures.mjs').Picture} Picture */
/** @typedef {import('./workshop.mjs').Workshop} Workshop */
/**
 * @typedef {object} Layout
 * @property {(workshop: Workshop, picture: Picture) => Promise<object>} prepare resolves to the fields of the `show` command
 * @property {string[]} views the values of `#wall[data-view]` that mean it is on screen
 * @property {Partial<Picture>} [fixed] what does not vary
 * @property {number[]} [counts] of options, if not all
 * @property {number[]} [voters] if not all
 * @property {boolean} [alone] each picture needs its own workshop
 */

const RESULT_VIEWS = ['results', 'closed', 'groups'];
const NO_VOTE = { status: undefined };

/** @param {Picture} picture */
const optionsOf = ({ count, long }) => labelsOf(count, long).map((text, at) => ({ id: String(at + 1), text }));
/** @param {Picture} picture */
const seatsOf = ({ count }) => Math.min(5, Math.ceil(count / 3));

/**
 * @param {string} title a name in TITLES
 * @param {(picture: Picture) => object} fieldsOf the item's own fields
 * @param {{show?: object, ballot?: (voter: number, picture: Picture) => object} & Partial<Layout>} [more]
 * @returns {Layout}
 */
function vote(title, fieldsOf, { show, ballot, ...more } = {}) {
  return {
    views: RESULT_VIEWS,
    ...more,
    async prepare(workshop, picture) {
      const fields = fieldsOf(picture);
      const item = {
        ...{
          id: picture.name,
          kind: 'vote',
          title: titleOf(title, picture.long),
          results: 'live',
          batch: 1,
          params: {},
        },
        ...(fields.method !== 'words' && { options: optionsOf(picture) }),
        ...fields,
      };
      const ballots = Array.from({ length: picture.voters }, (_, at) =>
        ballot ? ballot(at, picture) : ballotOf(String(at), workshop.groupOf(at), { ...item, id: title }),
      );
      await workshop.hold(item, ballots, picture.status);
      if (picture.long && picture.status === 'open') await workshop.act('countdown', { item: item.id, seconds: 900 });
      return { item: item.id, view: 'item', ...show };
    },
  };
}

/** Support falls from option to option, in a mixed order, and is equal on both sides of the last seat. */
function tiedBallot(voter, picture) {
  const { count, voters } = picture,
    seats = seatsOf(picture);
  const support = (rank) => Math.ceil((voters * (count - (rank === seats ? rank - 1 : rank))) / count);
  return { approve: optionsOf(picture).flatMap(({ id }, at) => (voter < support((at * 7 + 1) % count) ? id : [])) };
}

/** Everyone writes one text, so that all appear, and one of the popular ones. */
const written = (textsOf, categories) => (voter, picture) => {
  const { count, long, lang } = picture,
    texts = textsOf(count, long);
  const chosen = [...new Set([voter % count, Math.floor(count * ((voter * 0.618) % 1) ** 4)])];
  return {
    words: chosen.map((at) => texts[at][lang]),
    ...(categories && { categories: chosen.map((at) => categories[at % categories.length].id) }),
  };
};

/** @param {Workshop} workshop @param {Picture} picture @param {object[]} options the working groups @param {string} [status] */
async function holdWorkingGroups(workshop, { name, voters, lang, long }, options, status) {
  const params = { costs: [10_000, 50_000], money: 'USD' };
  const ballots = options
    .slice(0, voters)
    .map(({ id, text }, at) => ({ table: id, after: 0, sheets: [projectOf(text, at, lang, long)] }));
  const item = { id: name, kind: 'vote', title: titleOf('projects', long), method: 'sheets', params, options };
  await workshop.hold(item, ballots, status);
}

/** Every priority that gets a vote is adopted, and has a project. A full room also selects some projects. @type {Layout['prepare']} */
async function preparePlan(workshop, picture) {
  const options = optionsOf(picture),
    title = titleOf('choose', picture.long);
  const ballots = Array.from({ length: picture.voters }, (_, voter) => ({
    approve: options.slice(0, options.length - (voter % options.length)).map(({ id }) => id),
  }));
  const params = { seats: options.length };
  await workshop.hold(
    { id: 'priorities', kind: 'vote', title, method: 'approval', params, options, results: 'live' },
    ballots,
    'closed',
  );
  const groups = options.map((one) => ({ ...one, from: [{ item: 'priorities', options: [one.id] }] }));
  if (picture.voters > 0) await holdWorkingGroups(workshop, picture, groups, 'closed');
  if (picture.voters > 1) {
    const projects = options.map(({ id, text }) => ({
      id,
      text,
      from: [{ item: picture.name, options: [`${id}-1`] }],
    }));
    const choice = {
      id: 'projects',
      kind: 'vote',
      title: titleOf('fund', picture.long),
      method: 'approval',
      results: 'live',
    };
    await workshop.hold({ ...choice, params: { seats: seatsOf(picture) }, options: projects }, ballots, 'closed');
  }
  return { view: 'plan' };
}

/** @param {Workshop} workshop @param {Picture} picture @returns {Promise<number[]>} the questions' ids */
async function askQuestions(workshop, { count, voters, long, lang }) {
  await workshop.act('questions', { mode: 'open' });
  const ids = [];
  for (const [at, text] of questionsOf(Math.min(count, voters), long).entries())
    ids.push((await workshop.send(at, { type: 'ask', text: text[lang] })).entry);
  const upvotes = ids.flatMap((question, at) =>
    Array.from({ length: Math.floor((voters - 1) / (2 + at)) }, (_, n) =>
      workshop.send((at + 1 + n) % voters, { type: 'upvote', question, on: true }),
    ),
  );
  await Promise.all(upvotes);
  return ids;
}

/** @param {string} view @param {(picture: Picture) => object} fieldsOf @returns {Layout} */
const page = (view, fieldsOf) => ({
  views: [view],
  fixed: NO_VOTE,
  voters: [60, 60],
  async prepare(workshop, picture) {
    const what = { id: picture.name, kind: view, title: titleOf(view, picture.long), ...fieldsOf(picture) };
    await workshop.act('add', { what });
    return { item: what.id, view: 'item' };
  },
});

/** Everyone gives a reason about the first option. @type {Layout['prepare']} */
async function prepareReasons(workshop, picture) {
  const { name, count, long, lang, voters } = picture,
    source = { id: `${name}-vote`, kind: 'vote', title: titleOf('choose', long), method: 'approval' },
    texts = questionsOf(count, long);
  await workshop.act('add', { what: { ...source, options: optionsOf(picture) } });
  const item = {
    ...{ id: name, kind: 'vote', title: titleOf('reasons', long), method: 'words', as: 'cards' },
    ...{ role: 'reasons', secrecy: 'secret', params: { reasons: { vote: source.id } } },
  };
  const ballots = Array.from({ length: voters }, (_, at) => ({
    words: [texts[at % count][lang]],
    categories: [(at % count) % 3 ? 'against:1' : 'for:1'],
  }));
  await workshop.hold(item, ballots, 'closed');
  await workshop.act('reveal', { item: name });
  return { item: name, view: 'item' };
}

const number = ({ long }) => ({
  method: 'number',
  options: [
    { id: 'unit', text: long ? { ar: 'دينارًا في السنة', en: 'dinars a year' } : { ar: 'عاملًا', en: 'employees' } },
  ],
});
const numberBallot = (voter, { long }) => ({ number: (1 + (voter % 7) + (voter % 9) ** 2) * (long ? 125_000 : 1) });
const choice = (chart) => () => ({ method: 'plurality', ...(chart && { chart }) });
const dots = (picture) => ({ method: 'dots', params: { dots: 5, cap: 3, seats: seatsOf(picture) } });
const matrix = () => ({ method: 'priority_matrix', params: { axes: AXES } });
const runoff = () => ({ method: 'irv', params: { strict: true } });
const CLOSED = { fixed: { status: 'closed' } };
const WORKING = { show: { face: 'working' } };

function budget(picture) {
  const costs = optionsOf(picture).map(({ id }, at) => [id, 15_000 + 5000 * ((at * 7) % 12)]);
  return { method: 'pb_mes', params: { budget: 22_000 * picture.count + 10_000, costs: Object.fromEntries(costs) } };
}

/** @type {Record<string, Layout>} */
export const LAYOUTS = {
  choice: vote('choose', choice()),
  columns: vote('choose', choice('columns')),
  bars: vote('choose', choice('bars')),
  donut: vote('choose', choice('donut')),
  adopted: vote('fund', dots, CLOSED),
  tied: vote(
    'fund',
    (picture) => ({ method: 'approval', params: { seats: seatsOf(picture), quorum: '1/2', eligible: 64 } }),
    { ...CLOSED, ballot: tiedBallot },
  ),
  ratings: vote('rate', ({ long }) => ({ method: long ? 'agreement' : 'score', params: { min: 1, max: 5 } })),
  grades: vote('rate', () => ({ method: 'majority_judgment', params: { grades: GRADES } })),
  estimates: vote('rate', () => ({ method: 'delphi', params: { min: 1, max: 9 } })),
  matrix: vote('rate', matrix),
  'matrix-working': vote('rate', matrix, WORKING),
  duels: vote('rank', () => ({ method: 'schulze' })),
  rounds: vote('rank', runoff),
  'rounds-working': vote('rank', runoff, WORKING),
  budget: vote('fund', budget),
  committee: vote('fund', (picture) => ({ method: 'seq_pav', params: { seats: seatsOf(picture) } })),
  concordance: vote('rank', () => ({ method: 'concordance' })),
  groups: vote('fund', dots, { show: { view: 'groups' } }),
  twin: vote('fund', dots, { show: { face: 'table' }, voters: [60, 60] }),
  explained: vote('rank', runoff, { ...CLOSED, show: { face: 'explained' }, voters: [60, 60] }),
  cloud: vote('word', () => ({ method: 'words' }), { ballot: written(wordsOf) }),
  cards: vote('ideas', () => ({ method: 'words', as: 'cards' }), { ballot: written(labelsOf) }),
  categories: vote('ideas', () => ({ method: 'words', as: 'cards', params: { categories: SWOT } }), {
    ballot: written(labelsOf, SWOT),
  }),
  // Live figures are withheld while they could reveal one person's number.
  number: vote('number', number, { ballot: numberBallot, counts: [2, 5], views: [...RESULT_VIEWS, 'hidden'] }),
  reasons: { ...CLOSED, views: ['closed'], voters: [1, 60, 60], prepare: prepareReasons },
  hidden: vote('choose', () => ({ method: 'plurality', results: 'hidden' }), { views: ['hidden'] }),
  tables: {
    views: ['tables'],
    async prepare(workshop, picture) {
      await holdWorkingGroups(workshop, picture, optionsOf(picture), picture.status);
      return { item: picture.name, view: 'item' };
    },
  },
  poster: {
    ...CLOSED,
    views: ['poster'],
    counts: [2, 5],
    voters: [1, 60, 60],
    async prepare(workshop, picture) {
      await holdWorkingGroups(workshop, picture, optionsOf(picture), 'closed');
      return { item: picture.name, view: 'item', option: '1-1' };
    },
  },
  plan: { views: ['plan'], fixed: NO_VOTE, alone: true, voters: [0, 1, 60], prepare: preparePlan },
  'plan-page-2': {
    views: ['plan'],
    fixed: NO_VOTE,
    alone: true,
    counts: [5, 12],
    voters: [60, 60],
    prepare: async (workshop, picture) => ({ ...(await preparePlan(workshop, picture)), page: 2 }),
  },
  questions: {
    views: ['questions'],
    fixed: NO_VOTE,
    alone: true,
    voters: [0, 1, 60],
    prepare: (workshop, picture) => askQuestions(workshop, picture).then(() => ({ view: 'questions' })),
  },
  question: {
    views: ['question'],
    fixed: NO_VOTE,
    alone: true,
    counts: [2, 5],
    voters: [1, 60],
    prepare: async (workshop, picture) => ({ view: 'questions', question: (await askQuestions(workshop, picture))[0] }),
  },
  slide: {
    ...page('slide', ({ count, long }) => {
      const lines = (lang) => labelsOf(count, long).map((text) => text[lang]);
      return { note: { ar: lines('ar').join('\n'), en: lines('en').join('\n') } };
    }),
    counts: [2, 5, 12],
  },
  swot: page('swot', (picture) => ({
    lines: Object.fromEntries(SWOT.map(({ id }, side) => [id, optionsOf(picture).filter((_, at) => at % 4 === side)])),
  })),
  join: {
    views: ['join'],
    fixed: NO_VOTE,
    alone: true,
    counts: [0, 0, 0, 0],
    voters: [0, 1, 60],
    prepare: async () => ({ view: 'join' }),
  },
};
