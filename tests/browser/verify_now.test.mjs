// Verify now accepts the honest results of every method, and names the vote whose winner, score or displayed figure was changed.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { NOT_DISPLAYED } from '../../web/recount/compare_displayed.js';
import { METHODS } from '../../web/shared/question_types.js';
import { agendaOf, poll } from '../support/agenda.mjs';
import { connect, newId } from '../support/client.mjs';
import { until } from '../support/until.mjs';
import { WORKSHOPS } from './meaning/votes.mjs';
import { Records } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { onlyInChromium } from './room/skipped_checks.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';

const favourites = Object.values(WORKSHOPS)
  .flat()
  .filter(({ name }) => name.endsWith('/favourite'));

/** One vote of each method, with its ballots. */
const votes = Object.keys(METHODS).map((method) => {
  const { item, ballots } =
    {
      number: {
        item: { kind: 'vote', method, options: [{ id: 'unit', text: 'employees' }] },
        ballots: [3, 5, 8, 13, 21, 340].map((number) => ({ number })),
      },
      words: { item: { kind: 'vote', method }, ballots: [{ words: ['kiln', 'fair'] }, { words: ['kiln'] }] },
      sheets: { item: poll('', { method }), ballots: [{ table: 'a', sheets: [{ what: 'A sample project' }] }] },
    }[method] ?? favourites.find((one) => one.item.method === method);
  return { item: { ...item, id: method, title: `Vote by ${method}.` }, ballots };
});

/** Runs in the page: from now on it gets results in which the first round of these votes is changed. */
function changeAnswers(kind, ids) {
  const changes = {
    winner: ({ result }) => {
      const loser = result.ranking.flat().pop();
      if (result.decision.options) result.decision.options = [loser];
      else result.winners = [loser];
    },
    score: ({ result }) => {
      const [id] = result.ranking.flat();
      if (id in result.scores) result.scores[id] = 777;
      else if (result.rounds) result.rounds[0].votes[id] = 777;
      else result.pairwise[id][result.ranking.flat().pop()] = 777;
    },
    figure: (round) => {
      const [row] = round.sheet.tables[0]?.rows ?? [];
      if (row) row[1] = 777;
      else round.voters = 777;
    },
  };

  // The page makes a response of what it has decrypted.
  window.HonestResponse ??= Response;
  window.Response = function (content, init) {
    const text = new TextDecoder().decode(content);
    if (!text.startsWith('{"code":')) return new window.HonestResponse(content, init);
    const results = JSON.parse(text);
    for (const { id, rounds } of results.items) if (ids.includes(id)) changes[kind](rounds[0]);
    return new window.HonestResponse(JSON.stringify(results), init);
  };
}

const findings = (records) =>
  records.page.eval(() => ({
    lines: [...document.querySelectorAll('.differences li')].map((line) => line.textContent),
    wrong: [...document.querySelectorAll('[data-item]')]
      .filter((card) => card.querySelector('.round-verdict').dataset.verdict === 'wrong')
      .map((card) => card.dataset.item),
  }));

/** The finding of the run before is cleared in the same task as the click, so that no redraw can bring it back. */
async function verify(records) {
  const status = () => document.querySelector('[data-check]').dataset.check;
  await records.page.eval(() => {
    document.querySelector('[data-act="check"]').click();
    document.querySelector('[data-check]').dataset.check = 'busy';
  });
  await until('a finding', async () => (await records.page.eval(status)) !== 'busy', { timeoutMs: 90_000 });
  return records.page.eval(status);
}

async function holdVotes(t) {
  const running = await server(t, agendaOf(votes.map(({ item }) => item)), ['--messages-per-10s', '5000']),
    desk = await facilitator(t, running),
    size = Math.max(...votes.map(({ ballots }) => ballots.length)),
    voters = await Promise.all(Array.from({ length: size }, () => connect(running)));
  atEnd(t, () => voters.forEach((voter) => voter.close()));
  for (const { item, ballots } of votes) {
    await desk.act('open', { item: item.id });
    const replies = await Promise.all(
      ballots.map((ballot, at) => voters[at].request({ type: 'cast', id: newId(), item: item.id, round: 1, ballot })),
    );
    assert.deepEqual([...new Set(replies.map(({ type }) => type))], ['receipt'], item.id);
    await desk.act('close', { item: item.id });
  }
  return running;
}

/** Runs in the page: from now on, headlines that come over its socket name B in place of A. */
function alterSocket() {
  const { parse } = JSON;
  JSON.parse = (text) => {
    const message = parse(text);
    return message?.type ? parse(text.replaceAll('{"options":["a"]}', '{"options":["b"]}')) : message;
  };
}

/** Runs before the page: every member of the socket's welcome that verification exempts gets another value. */
function alterExemptMembers(exempt) {
  const { decode } = TextDecoder.prototype;
  // These decide whether the page stores a tally at all, and verification compares what it has stored.
  const envelope = ['type', 'item', 'whole', 'since'];
  const other = (value) =>
    ({ boolean: !value, number: value + 7, object: value && Array.isArray(value) ? [] : {} })[typeof value] ??
    'changed';
  const alter = (members, names) =>
    names.filter((name) => !envelope.includes(name)).forEach((name) => (members[name] = other(members[name])));
  TextDecoder.prototype.decode = function (...input) {
    const data = decode.apply(this, input),
      message = data.startsWith('{') ? JSON.parse(data) : {};
    if (message.type !== 'welcome') return data;
    for (const vote of message.workshop.items) {
      alter(vote, exempt.vote);
      vote.options.forEach((option) => alter(option, exempt.option));
      vote.rounds.forEach((record) => alter(record, exempt.record));
    }
    message.tallies.forEach((tally) => alter(tally, exempt.tally));
    window.altered = message.tallies.length;
    return JSON.stringify(message);
  };
}

async function readsTheSameWithExemptMembersChanged(records) {
  const read = async () => {
    await records.page.raw.reload();
    await records.seesRounds(votes.length);
    return records.page.eval(() => [...document.querySelectorAll('[data-item]')].map((card) => card.textContent));
  };
  const honest = await read();
  await records.page.raw.addInitScript(alterExemptMembers, NOT_DISPLAYED);
  assert.deepEqual(await read(), honest);
  assert.equal(await records.page.eval(() => window.altered), votes.length);
}

inEachEngine(
  'Verify now',
  (place) =>
    test('accepts every method, and names each vote that was changed', async (t) => {
      const running = await holdVotes(t),
        records = await Records.open(await place.context(t), running);
      await records.seesRounds(votes.length);
      await records.setsLanguage('en');
      assert.deepEqual([await verify(records), await findings(records)], ['right', { lines: [], wrong: [] }]);

      for (const kind of place.engine === 'chromium' ? ['winner', 'score', 'figure'] : ['winner'])
        for (const half of [0, 1]) {
          const ids = votes.filter((_, at) => at % 2 === half).map(({ item }) => item.id);
          await records.page.eval(changeAnswers, kind, ids);
          assert.equal(await verify(records), 'wrong', kind);
          const { lines, wrong } = await findings(records);
          assert.deepEqual(wrong, ids, kind);
          assert.deepEqual([...new Set(lines.map((line) => /^Vote by (\w+)\./.exec(line)[1]))], ids, kind);
          for (const line of lines) assert.doesNotMatch(line, /differs_|undefined|\[object|\{"say"/);
        }
      if (onlyInChromium(records.page, 'altered messages')) await readsTheSameWithExemptMembersChanged(records);
    }),
  few('chromium'),
);

inEachEngine(
  'Verify now on a page that stays open',
  (place) =>
    test('follows later changes, and compares what the page displays', async (t) => {
      const groups = ['north', 'south', 'east'].map((id) => ({ id, name: id })),
        agenda = agendaOf([poll('first'), poll('second')], { groups, settings: { group_limit: 2 } }),
        running = await server(t, agenda),
        desk = await facilitator(t, running),
        records = await Records.open(await place.context(t), running);
      await records.seesRounds(2);
      await records.setsLanguage('en');

      /** New people of these groups join during the vote, and it ends in a tie. */
      async function hold(item, members) {
        await desk.act('open', { item });
        for (const [at, group] of members.entries()) {
          const voter = await connect(running, { group });
          atEnd(t, () => voter.close());
          await voter.request({ type: 'cast', id: newId(), item, round: 1, ballot: { choice: 'ab'[at % 2] } });
        }
        await desk.act('close', { item });
      }
      await hold('first', ['north', 'north', 'south', 'south']);
      assert.equal(await verify(records), 'right');
      const labelOf = (selector) =>
        records.page.eval((of) => getComputedStyle(document.querySelector(of), '::before').content, selector);
      assert.equal(await labelOf('[data-item="first"]'), 'none');
      assert.equal(await labelOf('[data-item="first"] .why'), '"Not verified: the explanation below"');
      assert.equal(await labelOf('[data-item="second"]'), '"Not verified: this round has not closed"');
      await hold('second', ['east', 'east']);
      assert.deepEqual([await verify(records), await findings(records)], ['right', { lines: [], wrong: [] }]);

      // Locking changes which groups are merged, also in the earlier vote.
      await desk.act('lock');
      assert.deepEqual([await verify(records), await findings(records)], ['right', { lines: [], wrong: [] }]);

      await desk.act('tiebreak', { item: 'first', options: ['a'] });
      await records.sees('the finding is withdrawn', () =>
        document.querySelector('[data-check="none"]')?.textContent.includes('changed since the last check'),
      );
      assert.equal(await verify(records), 'right');

      await records.page.eval(alterSocket);
      await desk.act('tiebreak', { item: 'second', options: ['a'] });
      await records.sees('the false headline', () =>
        /Adopted: B/.test(document.querySelector('[data-item="second"]').textContent.replace(/[\u2066-\u2069]/g, '')),
      );
      assert.equal(await verify(records), 'wrong');
      assert.deepEqual((await findings(records)).wrong, ['second']);
    }),
  ['chromium'],
);

inEachEngine('Verify now with a long result', (place) =>
  test('accepts one that the page had to fetch separately', async (t) => {
    const ideas = { id: 'ideas', kind: 'vote', title: 'Ideas', method: 'words', as: 'cards' },
      running = await server(t, agendaOf([{ ...ideas, params: { max_words: 50 } }])),
      desk = await facilitator(t, running);
    await desk.act('open', { item: 'ideas' });
    for (const person of 'abcdef') {
      const voter = await connect(running),
        words = Array.from({ length: 50 }, (_, at) => `${person} ${at} ${'a sample idea '.repeat(5)}`);
      atEnd(t, () => voter.close());
      assert.equal((await voter.cast('ideas', { words })).type, 'receipt');
    }
    await desk.act('close', { item: 'ideas' });
    await desk.connection.waitFor('a short tally', ({ short, whole }) => short && whole);
    const records = await Records.open(await place.context(t), running);
    await records.sees('every idea is there', () => document.body.textContent.includes('f 49 a sample idea'));
    assert.equal(await records.checks(), 'right');
  }),
);
