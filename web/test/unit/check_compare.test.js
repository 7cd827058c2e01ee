import test from 'node:test';
import assert from 'node:assert/strict';
import { comparisonCsv } from '../../check/compare/csv.js';
import { summarise, withoutRepeats } from '../../check/compare/summary.js';
import { baselinesOf, changeOf, readMatches, suggestionsAmong, themesOf } from '../../check/compare/themes.js';
import { rewordedQuestions } from '../../check/compare/wording.js';

/** @param {string} code @param {[any, number][]} themes text and share @param {string} [rules] @returns {any} */
const column = (code, themes, rules = 'dots') => ({
  workshop: { code, title: code, created: 0, projects: { count: 0 } },
  vote: {
    id: 'v',
    title: 'V',
    rules,
    options: themes.map(([text, share], i) => ({ id: String(i), text, share, rank: i + 1 })),
  },
});
/** @param {any[]} columns @param {any[]} [matches] */
const idsOf = (columns, matches = []) =>
  themesOf(columns, matches).map(({ cells }) => cells.map((cell) => cell?.id ?? '-').join(''));

test('themes match by their text in any language, and two options of one ballot stay apart', () => {
  const columns = [
    column('1', [
      [{ ar: 'مختبر', fr: 'Labo' }, 0],
      ['LABO', 0],
    ]),
    column('2', [
      ['Eau', 0],
      ['مُختبر', 0],
    ]),
  ];
  assert.deepEqual(idsOf(columns), ['01', '-0', '1-']);
  const both_of_one = {
    theme: '',
    of: [
      ['1', 'v', '0'],
      ['1', 'v', '1'],
    ],
  };
  assert.deepEqual(idsOf(columns, [both_of_one]), idsOf(columns));
});

test('a change is shown only against a vote with the same rules and themes', () => {
  /** @type {[string, number][]} */
  const same = [
    ['A', 0.5],
    ['B', 0.5],
  ];
  const columns = [column('1', same), column('2', same, 'borda'), column('3', [...same, ['C', 0]]), column('4', same)];
  assert.deepEqual(baselinesOf(columns, themesOf(columns, [])), [-1, -1, -1, 0]);
});

test('of repeated logs, a proven one wins over a longer one', () => {
  /** @type {any[]} */
  const logs = [
    { code: '1', created: 5, entries: 90, is_proven: false },
    { code: '1', created: 5, entries: 10, is_proven: true },
    { code: '1', created: 2, entries: 10, is_proven: false },
  ];
  assert.deepEqual(withoutRepeats(logs), [logs[2], logs[1]]);
});

test('the CSV file keeps text from running as a formula, numbers as numbers, and an absent theme blank', () => {
  const columns = [
    column('1', [
      ['=1+1;@x "y"', 0.625],
      ['B', 0.375],
    ]),
    column('2', [
      ['=1+1;@x "y"', 0.5],
      ['B', 0.5],
    ]),
    column('3', [['C', 1]]),
  ];
  /** @type {any} */
  const i18n = { lang: 'fr', t: (/** @type {string} */ key) => key, pick: (/** @type {string} */ text) => ({ text }) };
  const lines = comparisonCsv(i18n, columns, themesOf(columns, [])).split('\r\n');
  assert.ok(lines.includes(`"'=1+1;'@x ""y""";compare_share_percent;62,5;50;`));
  assert.ok(lines.includes(`"'=1+1;'@x ""y""";compare_change_points;;-12,5;`));
});

test('a file of matches with another shape is not taken', () => {
  for (const wrong of [null, {}, [null], [{ theme: 'A', of: [['1', 'v']] }], [{ theme: 7, of: [] }]])
    assert.equal(readMatches(wrong), null);
});

/** @param {string} code @param {string[]} texts @param {object} [more] of each option */
function ballotColumn(code, texts, more) {
  const made = column(
    code,
    texts.map((text) => [text, 0]),
  );
  made.vote.options.forEach((/** @type {object} */ option) => Object.assign(option, more));
  return made;
}

/** @param {any[]} columns @param {any[]} [matches] */
const suggestedIn = (columns, matches = []) =>
  suggestionsAmong(columns, themesOf(columns, matches), matches).map(({ pair }) =>
    pair.map(({ cells }) => cells.find(Boolean)?.text).join(' = '),
  );

test('an option that was typed over in a copy is suggested, but not one of an unrelated vote with the same ids', () => {
  const texts = ['Laboratory', 'Training', 'Water'],
    reworded = ['Laboratory', 'Training', 'Effluent'],
    carried = { is_carried: true },
    copies = [ballotColumn('1', texts, carried), ballotColumn('2', reworded)];
  assert.deepEqual(idsOf(copies), ['00', '11', '2-', '-2']);
  assert.deepEqual(suggestedIn(copies), ['Water = Effluent']);
  assert.deepEqual(suggestedIn([ballotColumn('1', texts, carried), ballotColumn('2', reworded, carried)]), []);
  const unrelated = [ballotColumn('1', texts), ballotColumn('2', ['Laboratory', 'Exports', 'Fair'])];
  assert.deepEqual(suggestedIn(unrelated), []);
  for (const { vote } of unrelated) vote.id = 'vote-x7Kq2m0a';
  assert.equal(idsOf(unrelated).length, 5);
  assert.deepEqual(suggestedIn(unrelated), ['Training = Exports', 'Water = Fair']);
});

test('the CSV file has separate rows until a match is confirmed, and then each workshop’s wording', () => {
  const columns = [ballotColumn('1', ['Lab', 'Water']), ballotColumn('2', ['LAB', 'Effluent'])],
    match = { theme: 'Water', of: ['1', '2'].map((code) => [code, 'v', '1']) };
  /** @type {any} */
  const i18n = { lang: 'en', t: (/** @type {string} */ key) => key, pick: (/** @type {string} */ text) => ({ text }) };
  const linesWith = (/** @type {any[]} */ matches) =>
    comparisonCsv(i18n, columns, themesOf(columns, matches))
      .split('\r\n')
      .filter((line) => /_rank|_wording/.test(line));
  assert.deepEqual(linesWith([]), ['Lab,compare_rank,1,1', 'Water,compare_rank,2,', 'Effluent,compare_rank,,2']);
  assert.deepEqual(linesWith([match]).slice(1), ['Water,compare_rank,2,2', 'Water,compare_wording,Water,Effluent']);
});

test('a question that was typed over keeps its options apart until it is confirmed', () => {
  const titles = [{ ar: 'ماذا نموّل؟', en: 'What to fund?' }, 'ماذا نوقف؟', 'ماذا  نمول', { ar: 'ماذا نوقف؟' }],
    columns = titles.map((title, at) => {
      const made = ballotColumn(String(at), ['Lab', 'Water']);
      made.vote.title = title;
      return made;
    });
  assert.deepEqual(idsOf(columns), ['0-0-', '-0-0', '1-1-', '-1-1']);
  assert.deepEqual(baselinesOf(columns, themesOf(columns, [])), [-1, -1, 0, 1]);
  assert.deepEqual(suggestedIn(columns), []);
  assert.deepEqual(
    rewordedQuestions(columns, []).map((pair) => pair.map((one) => one.columns)),
    [
      [
        [0, 2],
        [1, 3],
      ],
    ],
  );
  /** @type {any[]} */
  const confirmed = [{ theme: '', of: ['0', '1'].map((code) => [code, 'v', '']) }];
  assert.deepEqual(idsOf(columns, confirmed), ['0000', '1111']);
  assert.deepEqual(rewordedQuestions(columns, confirmed), []);
});

/** @param {string} code @param {Record<string, number>} scores @param {object} [round] @returns {any} */
function summaryOf(code, scores, round) {
  const options = Object.keys(scores).map((id) => ({ id, text: id })),
    rounds = [{ round: 1, status: 'closed', ...round }],
    result = {
      scores,
      decision: { options: ['A'] },
      ranking: Object.keys(scores),
      base: { value: 10 },
      turnout: { counted: 10 },
    };
  /** @type {any} */
  const examined = {
    ...{
      end: 'done',
      finding: {},
      overview: { carried: [] },
      tallies: ['v', 'runoff'].map((item) => ({ item, round: 1, result })),
    },
    workshop: {
      code,
      items: [
        { id: 'v', title: 'V', round: 1, rounds, options, form: { shares: true } },
        { id: 'runoff', title: 'Runoff', round: 1, rounds, options, runoff_of: { item: 'v', round: 1 } },
        { id: 'later', title: 'Later', status: 'open' },
      ],
    },
  };
  return summarise(examined, undefined, '2028-03-15');
}

test('an annulled option stays in the comparison, and the others keep their changes', () => {
  const columns = [
      summaryOf('1', { A: 5, B: 3, C: 2 }),
      summaryOf('2', { B: 6, A: 3, C: 1 }, { void_options: { B: 'Sample reason' } }),
    ].map((workshop) => ({ workshop, vote: workshop.votes[0] })),
    themes = themesOf(columns, []),
    [, baseline] = baselinesOf(columns, themes);
  assert.deepEqual(
    themes.map((theme) => [theme.cells[1]?.id, theme.cells[1]?.rank, changeOf(theme, 1, baseline)]),
    [
      ['A', 1, -20],
      ['B', null, null],
      ['C', 2, -10],
    ],
  );
});

test('a runoff is not a vote to compare, and its winner is adopted in the vote that it settles', () => {
  const { votes } = summaryOf('1', { A: 5, B: 5 });
  assert.deepEqual(
    votes.map((/** @type {any} */ { id, options }) => [id, options[0].adopted]),
    [['v', true]],
  );
});

test('an open vote, and the first wrong entry of an altered log, are named', () => {
  assert.deepEqual(summaryOf('1', { A: 10 }).open_votes, ['Later']);
  /** @type {any} */
  const altered = { end: 'done', finding: { verdict: 'altered', fault: { what: 'changed', entry: 7 } } };
  assert.deepEqual(summarise(altered, undefined, ''), { problem: 'compare_altered_at', entry: 7 });
});

test('a project is overdue after its deadline, unless it is done or dropped', () => {
  const projects = [
    ...['not-started', 'in-progress', 'done', 'dropped'].map((status) => ({ status, by: '2028-02' })),
    { status: 'in-progress', by: '2028-03' },
  ];
  const summary = summarise(
    { end: 'done', finding: { verdict: 'sound' }, workshop: { items: [] }, overview: {} },
    { voters: 0, plan: { tracked: true, objectives: [{ projects }] } },
    '2028-03-15',
  );
  assert.deepEqual(summary.projects.by_status, { 'not-started': 1, 'in-progress': 2, done: 1, dropped: 1, overdue: 2 });
});
