// A picture for every kind of ballot on the projector, in Arabic and in English: it shows the numbers that the
// server counted, so does its table twin, nothing reaches out of the wall, and "how was it counted?" has an answer.

import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { ballotOf } from '../load/ballots.mjs';
import { top } from '../support/packages.mjs';
import { groups } from './room/agenda.mjs';
import { violations } from './room/axe.mjs';
import { kinds, kindsAgenda, optionIds } from './room/kinds.mjs';
import { Stage } from './room/people.mjs';
import { chartRows, face, outside, press } from './room/pictures.mjs';
import { few, isFull, rotated } from './room/sampling.mjs';
import { settle } from './room/settle.mjs';
import { onlyInChromium } from './room/skipped_checks.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const folder = join(top, 'build/screenshots');
const wall = [1920, 1080];
const crowd = Array.from({ length: 18 }, (_, i) => groups[i % groups.length]);

/** What each option's row in the picture counts, by the result that the server gives to anyone who asks. */
function countsOf({ result, sheet }, ids = Object.keys(result.scores), method = '') {
  if (method === 'star') return result.rounds[0].votes; // its rounds count points, and then votes
  const lines = new Map((sheet.lines ?? []).map((line) => [line.id, line.value]));
  const isNumber = (value) => ['string', 'number'].includes(typeof value);
  return Object.fromEntries(ids.map((id) => [id, isNumber(lines.get(id)) ? lines.get(id) : (result.scores[id] ?? 0)]));
}

/** All 24 in one room, voted on, closed and revealed. */
async function room(t) {
  const agenda = kindsAgenda();
  const running = await server(t, agenda);
  const byWire = await facilitator(t, running);
  const people = await voters(t, running, crowd);
  for (const item of agenda.items) {
    await byWire.act('open', { item: item.id });
    people.forEach((voter, i) => voter.cast(item.id, ballotOf(`voter ${i}`, crowd[i], { options: [], ...item })));
    await Promise.all(people.map((voter) => voter.settled()));
    await byWire.act('close', { item: item.id });
    await byWire.act('reveal', { item: item.id });
  }
  const { items } = await running.results();
  return { running, byWire, results: new Map(items.map(({ id, rounds }) => [id, rounds.at(-1)])) };
}

async function looksAt(stage, method, lang, round, ids) {
  const counts = countsOf(round, ids, method);
  await stage.showsCounts(counts);
  await settle(stage.page);
  assert.deepEqual(await outside(stage), [], `${method} ${lang}: all is on the wall`);
  if (ids)
    for (const { size } of await chartRows(stage)) assert.ok(size >= 36, `${method} ${lang}: labels of ${size} px`);
  const rows = await stage.page.eval(() =>
    [...document.querySelectorAll('.twin-table tbody tr')].map((row) =>
      [...row.children].every((cell) => cell.textContent !== 'undefined' && !cell.textContent.includes('NaN')),
    ),
  );
  assert.ok(
    rows.length >= Object.keys(counts).length && rows.every(Boolean),
    `${method} ${lang}: the table twin is there for those who listen`,
  );
}

inEachEngine(
  'pictures of every kind',
  (place) => {
    test('the numbers of the server, in Arabic and in English, with a table and an explanation', async (t) => {
      const { running, byWire, results } = await room(t);
      const stage = await Stage.open(await place.context(t), running);
      await stage.page.viewport(...wall);
      mkdirSync(folder, { recursive: true });
      const found = [];
      for (const [step, { method }] of kinds.entries()) {
        await byWire.act('show', { item: method, view: 'item' });
        await stage.shows({ view: 'closed', item: method });
        for (const lang of step % 4 === 0 || isFull ? ['en', 'ar'] : ['ar']) {
          await stage.setsLanguage(lang);
          await looksAt(stage, method, lang, results.get(method), method === 'words' ? undefined : optionIds);
          if (isFull) await stage.page.screenshot(join(folder, `${place.engine}-picture-${method}-${lang}.png`));
          if (onlyInChromium(place, 'accessibility'))
            found.push(...(await violations(stage.page)).map((line) => `${method} ${lang}: ${line}`));
        }
        await press(stage, 'ي', 'KeyD');
        await face(stage, 'table');
        assert.deepEqual(await outside(stage), [], `${method}: the table is on the wall`);
        await press(stage, 'ث', 'KeyE');
        await face(stage, 'explained');
        await stage.sees(
          'the wall says how it was counted',
          () => document.querySelector('.explained [data-part="how"] dd')?.textContent.trim().length > 10,
        );
        assert.deepEqual(await outside(stage), [], `${method}: the explanation is on the wall`);
        if (onlyInChromium(place, 'accessibility'))
          found.push(...(await violations(stage.page)).map((line) => `${method} explained: ${line}`));
        await press(stage, 'Escape');
        await face(stage, 'picture');
      }
      assert.deepEqual(found, []);
    });
  },
  few('chromium'),
);

inEachEngine(
  'ten priorities',
  (place) => {
    test('stay on the wall while the votes move, on a projector and on a laptop', async (t) => {
      const agenda = JSON.parse(readFileSync(join(top, 'server/agendas/hebron-sample.json'), 'utf8'));
      const priorities = agenda.items.find(({ id }) => id === 'priorities');
      assert.ok(priorities.options.length >= 10);
      const running = await server(t, agenda);
      const byWire = await facilitator(t, running);
      const people = await voters(
        t,
        running,
        crowd.slice(0, 6).map((_, i) => agenda.groups[i % agenda.groups.length].id),
      );
      const [first, ...others] = priorities.options.map(({ id }) => id);
      // Everyone gives the first so many, and one dot to another each.
      const cast = async (points) => {
        people.forEach((voter, i) => voter.cast('priorities', { points: { [first]: points, [others[i]]: 1 } }));
        await Promise.all(people.map((voter) => voter.settled()));
        for (const command of ['close', 'open']) await byWire.act(command, { item: 'priorities' }); // shows every ballot
        return {
          [first]: points * people.length,
          ...Object.fromEntries(others.map((id, i) => [id, i < people.length ? 1 : 0])),
        };
      };
      await byWire.act('open', { item: 'priorities' });
      await cast(1);
      await byWire.act('reveal', { item: 'priorities' });
      const stage = await Stage.open(await place.context(t, { still: false }), running);
      for (const [step, [shape, ...size]] of [
        ['16:9', 1920, 1080],
        ['laptop', 1366, 768],
        ['4:3', 1024, 768],
      ].entries()) {
        await stage.page.viewport(...size);
        for (const lang of ['ar', ...rotated(['en', 'fr'], step + 1)]) {
          await stage.setsLanguage(lang);
          for (const points of [3, 2]) {
            await stage.showsCounts(await cast(points));
            await settle(stage.page);
            assert.deepEqual(await outside(stage), [], `${shape} ${lang}: all is on the wall`);
            assert.ok(
              await stage.page.eval(() => document.querySelector('#scene .page') === null),
              `${shape} ${lang}: ten options are on one page`,
            );
          }
        }
      }
    });
  },
  few('chromium'),
);

inEachEngine(
  'groups of every kind',
  (place) => {
    test('what each group says stands in cells that fit', async (t) => {
      const { running, byWire, results } = await room(t);
      const stage = await Stage.open(await place.context(t), running);
      await stage.page.viewport(1024, 768);
      for (const { method } of kinds) {
        await byWire.act('show', { item: method, view: 'groups' });
        await stage.shows({ view: 'groups', item: method });
        const { groups: cut } = results.get(method);
        const cells = await stage.sees(
          `${method} by group`,
          (ids) => {
            const rows = [...document.querySelectorAll('[data-chart="heat-map"] [data-option]')];
            const told = rows.map((row) =>
              [...row.querySelectorAll('[data-group]')].map((cell) => [
                cell.dataset.group,
                cell.querySelector('.cell-share').textContent,
              ]),
            );
            return (
              rows.length > 0 &&
              told.every((row) => ids.every((id) => row.some(([group, text]) => group === id && text !== ''))) &&
              told
            );
          },
          cut.map(({ id }) => id),
        );
        assert.ok(
          cells.flat().every(([, text]) => !/NaN|undefined/u.test(text)),
          `${method}: every cell says something`,
        );
        assert.deepEqual(await outside(stage), [], `${method}: the table is on the wall`);
      }
    });
  },
  ['chromium'],
);

inEachEngine(
  'rounds of a count',
  (place) => {
    test('are told step by step, forwards and back, and end with the result', async (t) => {
      const { running, byWire, results } = await room(t);
      const stage = await Stage.open(await place.context(t), running);
      await stage.page.viewport(...wall);
      await byWire.act('show', { item: 'irv' });
      await stage.shows({ view: 'closed', item: 'irv' });
      await stage.setsLanguage('en');
      await press(stage, 'ص', 'KeyW');
      await face(stage, 'working');
      const { rounds } = results.get('irv').result;
      assert.ok(rounds.length > 1, 'there is a story to tell');
      await press(stage, 'Home');
      await stage.showsCounts(rounds[0].votes);
      for (const round of rounds.slice(1)) {
        await press(stage, 'PageDown');
        // A row of what went out in the round before is still there, empty.
        await stage.sees(
          'the next round',
          (votes) =>
            Object.entries(votes).every(
              ([id, count]) =>
                document.querySelector(`#scene .chart [data-option="${id}"]`)?.dataset.count === String(count),
            ),
          round.votes,
        );
      }
      await press(stage, 'PageDown');
      await stage.sees(
        'the last step is the result, and stays',
        (winner) => document.querySelector(`#scene .chart [data-option="${winner}"]`)?.hasAttribute('data-lead'),
        results.get('irv').result.winners[0],
      );
      await press(stage, 'PageUp');
      await stage.sees(
        'one step back',
        (votes) =>
          Object.entries(votes).every(
            ([id, count]) =>
              document.querySelector(`#scene .chart [data-option="${id}"]`)?.dataset.count === String(count),
          ),
        rounds.at(-2).votes,
      );
    });
  },
  few('chromium'),
);

inEachEngine(
  'the moment of decision',
  (place) => {
    test('the wall says whether people can still vote, and then what was decided; only what is adopted is marked', async (t) => {
      const agenda = kindsAgenda();
      const [plurality] = agenda.items;
      agenda.items = [{ ...plurality, params: { majority: '1/2' }, results: 'live' }];
      const running = await server(t, agenda);
      const byWire = await facilitator(t, running);
      const people = await voters(t, running, crowd.slice(0, 5));
      const stage = await Stage.open(await place.context(t), running);
      await stage.setsLanguage('en');
      const says = () =>
        stage.page.eval(() => ({
          status: document.querySelector('.tag-status').textContent,
          verdict: document.querySelector('.verdict')?.textContent.replace(/[\u2066-\u2069]/g, '') ?? '',
          marked: document.querySelectorAll('.row[data-lead]').length,
          line: document.querySelector('.need-name')?.textContent ?? '',
        }));
      const decides = () =>
        stage.sees('the last count has come', () => document.querySelector('.verdict')?.textContent);
      const vote = async (choices, round) => {
        choices.forEach((choice, i) => people[i].cast('plurality', { choice }, { round }));
        await Promise.all(people.map((voter) => voter.settled()));
      };
      await byWire.act('open', { item: 'plurality' });
      await vote(['lab', 'lab', 'design', 'training', 'export'], 1);
      await stage.showsTurnout(5, 5);
      assert.deepEqual(await says(), { status: 'Voting is open', verdict: '', marked: 0, line: '' });
      await byWire.act('close', { item: 'plurality' });
      await stage.shows({ view: 'closed' });
      await stage.showsCounts({ lab: 2, design: 1, training: 1, export: 1 });
      await decides();
      assert.deepEqual(await says(), {
        status: 'Final results',
        verdict: 'No decision: 3 required, the top option received 2 of 5',
        marked: 0,
        line: '3 required',
      });
      await byWire.act('round', { item: 'plurality' });
      await byWire.act('open', { item: 'plurality' });
      await vote(['lab', 'lab', 'lab', 'lab', 'export'], 2);
      await byWire.act('close', { item: 'plurality' });
      await byWire.act('reveal', { item: 'plurality' }).catch(() => {}); // live results are shown already
      await stage.shows({ view: 'closed', round: '2' });
      await stage.showsCounts({ lab: 4, design: 0, training: 0, export: 1 });
      await decides();
      assert.deepEqual(await says(), {
        status: 'Final results',
        verdict: 'Adopted: Testing laboratory (ISO 17025) for leather',
        marked: 1,
        line: '3 required',
      });
      assert.deepEqual(
        await stage.page.eval(() =>
          ['lab', 'design', 'training', 'export'].map(
            (id) => document.querySelector(`[data-option="${id}"] .before`).textContent,
          ),
        ),
        ['(40%)', '(20%)', '(20%)', '(20%)'],
        'the round before stands beside it',
      );
    });

    test('the verdict and the facts find their room on an old projector, in the longest words', async (t) => {
      const agenda = kindsAgenda();
      agenda.languages = ['es'];
      const inSpanish = ({ fr }) => ({ es: fr }); // French names are as long
      agenda.items = agenda.items
        .filter(({ method }) => ['schulze', 'priority_matrix'].includes(method))
        .flatMap((item) =>
          ['1/2', '1/100'].map((quorum, i) => ({
            ...item,
            id: `${item.id}-${i}`,
            title: { es: '¿Por dónde empezamos en el sector?' },
            decides: true,
            options: item.options.map((option) => ({ ...option, text: inSpanish(option.text) })),
            params: { ...item.params, eligible: 60, quorum },
          })),
        );
      const running = await server(t, agenda);
      const byWire = await facilitator(t, running);
      const people = await voters(t, running, crowd);
      const stage = await Stage.open(await place.context(t), running);
      await stage.page.viewport(1024, 768);
      for (const item of agenda.items) {
        await byWire.act('open', { item: item.id });
        await byWire.act('show', { item: item.id });
        people.forEach((voter, i) => voter.cast(item.id, ballotOf(`voter ${i}`, crowd[i], item)));
        await Promise.all(people.map((voter) => voter.settled()));
        await byWire.act('reveal', { item: item.id });
        await stage.shows({ item: item.id, view: 'results' });
        await byWire.act('close', { item: item.id });
        await stage.sees('the verdict', () => document.querySelector('.verdict')?.textContent);
        await stage.sees('the facts', () => document.querySelector('[data-fact="check"]') !== null);
        await settle(stage.page);
        assert.deepEqual(await outside(stage), [], item.id);
      }
    });
  },
  few('chromium'),
);
