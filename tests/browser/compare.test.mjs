// The comparison of workshops on the check page.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

import { trackedDay } from '../plan/tracked_day.mjs';
import { create } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { until } from '../support/until.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { madeLog } from './room/made_logs.mjs';
import { errorsOf } from './room/skipped_checks.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const { path: folder } = scratchFolder();
function saved(name, content) {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function openOffline(place, t, running, hash = '') {
  const page = await (await place.context(t)).page();
  await page.offline?.();
  await page.open(pathToFileURL(saved('check.html', await running.get('/check'))).href + hash);
  await page.eval(() => {
    const language = document.querySelector('.language select, select.language');
    language.value = 'en';
    language.dispatchEvent(new Event('change'));
  });
  return page;
}

const states = (page) =>
  page.eval(() => [...document.querySelectorAll('[data-source]')].map(({ dataset }) => dataset.state).join(' '));
const reaches = (page, expected) =>
  until(`the logs are ${expected}`, async () => (await states(page)) === expected, {
    tell: () => page.eval(() => document.body.innerText),
  });
const table = (page, name) =>
  page.eval(
    (wanted) =>
      [...document.querySelectorAll(`[data-compare=${wanted}] tbody tr`)].map((row) =>
        [...row.children].map((cell) =>
          cell.innerText
            .replace(/^\d+/, (rank) => (cell.querySelector('.adopted .bar-sign') ? `${rank} ✓` : rank))
            .replace(/[\u2066-\u2069]/g, '')
            .replace(/\s+/g, ' ')
            .trim(),
        ),
      ),
    name,
  );
const enter = (page, name, text) =>
  page.eval(
    (file, typed) => {
      const input = document.querySelector(`[data-source="${file}"] [name=anchor]`);
      input.value = typed;
      input.dispatchEvent(new Event('change'));
    },
    name,
    text,
  );

inEachEngine('the comparison of workshops', (place) => {
  test('compares five logs of 1,000 voters offline, names what it leaves out, and matches themes by their text', async (t) => {
    const markup = '<img src=x onerror=alert(1)>',
      logs = [
        [
          ['Testing laboratory', 600],
          ['تدريبُ الشباب', 400],
        ],
        [
          ['تدريب الشباب', 700],
          ['testing laboratory.', 300],
        ],
        [
          [markup, 500],
          ['A testing laboratory', 500],
        ],
        [
          ['Clean water', 1000],
          ['تدريب الشباب', 0],
        ],
        [
          ['Exports', 900],
          ['Clean water', 100],
        ],
      ].map((themes, i) => madeLog(i + 1, themes)),
      altered = madeLog(6, [
        ['Forged', 2],
        ['Other', 1],
      ]),
      page = await openOffline(place, t, await server(t, null));
    await page.upload('input[type=file]', [
      ...logs.map(({ text }, i) => saved(`${i + 1}.jsonl`, text)),
      saved('again.jsonl', logs[0].text),
      saved('altered.jsonl', altered.text.replace('"choice":"2"', '"choice":"1"')),
    ]);
    await reaches(page, 'unproven unproven unproven unproven unproven excluded unproven');
    await enter(page, 'altered.jsonl', altered.check);
    await enter(page, '2.jsonl', logs[1].check);
    await reaches(page, 'unproven proven unproven unproven unproven excluded excluded');
    assert.match(
      await page.eval(() => document.querySelector('[data-compare=excluded]').innerText),
      /again\.jsonl.*same workshop.*\n.*altered\.jsonl.*altered/,
    );
    const workshops = (await table(page, 'workshops')).slice(0, 3);
    assert.deepEqual(
      workshops.map((row) => row[1]),
      ['Unproven', 'Proven', 'Unproven'],
    );
    for (const row of workshops) assert.match(row[3], /^100% 1,?000 of 1,?000$/);
    assert.deepEqual(await table(page, 'themes'), [
      ['تدريبُ الشباب', '2 · 40%', '1 ✓ · 70% +30 (A)', '', '2 · 0%', ''],
      ['Testing laboratory', '1 ✓ · 60%', '2 · 30% −30 (A)', '', '', ''],
      ['Clean water', '', '', '', '1 ✓ · 100%', '2 · 10%'],
      [markup, '', '', '1 · 50%', '', ''],
      ['A testing laboratory', '', '', '1 · 50%', '', ''],
      ['Exports', '', '', '', '', '1 ✓ · 90%'],
    ]);
    assert.deepEqual(await violationsWherePossible(page), []);

    await page.click('[data-act=match]');
    assert.deepEqual((await table(page, 'themes'))[0].slice(0, 4), [
      'Testing laboratory Matched by hand',
      '1 ✓ · 60% Testing laboratory',
      '2 · 30% −30 (A) testing laboratory.',
      '1 · 50% A testing laboratory',
    ]);
    await page.click('[data-act=separate]');
    assert.equal((await table(page, 'themes')).length, 6);
    const match = {
      theme: 'Markets',
      of: [
        ['100003', 'priorities', '1'],
        ['100005', 'priorities', '1'],
      ],
    };
    await page.upload('input[type=file]', [saved('themes.json', JSON.stringify([match]))]);
    await until('the saved match is applied', async () => (await table(page, 'themes')).length === 5);
    assert.deepEqual(
      await page.eval(() =>
        performance
          .getEntriesByType('resource')
          .map(({ name }) => name)
          .filter((name) => !name.startsWith('data:')),
      ),
      [],
    );
    assert.deepEqual(errorsOf(page), []);
  });

  test('keeps a question and an option that were typed over apart until one click confirms each', async (t) => {
    const same = [
        ['مختبر فحص', 2],
        ['تدريب مهني', 1],
      ],
      logs = [madeLog(1, [['مركز تصميم مشترك', 5], ...same]), madeLog(2, [['مكافحة سوسة النخيل', 7], ...same])].map(
        ({ text }, at) => saved(`copy-${at}.jsonl`, at ? text.replace('"Priorities"', '"What first?"') : text),
      ),
      page = await openOffline(place, t, await server(t, null), '#compare');
    await page.upload('input[type=file]', logs);
    await reaches(page, 'unproven unproven');
    assert.equal((await table(page, 'themes')).length, 6);
    await page.click('[data-act=match-question]');
    assert.deepEqual((await table(page, 'themes')).slice(2), [
      ['مركز تصميم مشترك', '1 ✓ · 63%', ''],
      ['مكافحة سوسة النخيل', '', '1 ✓ · 70%'],
    ]);
    await page.click('[data-act=match]');
    assert.deepEqual((await table(page, 'themes'))[0].slice(1), [
      '1 ✓ · 63% مركز تصميم مشترك',
      '1 ✓ · 70% +7.5 (A) مكافحة سوسة النخيل',
    ]);
    assert.deepEqual(await violationsWherePossible(page), []);
    await page.click('[data-act=separate]');
    assert.equal((await table(page, 'themes')).length, 4);
    await page.click('[data-act=separate-question]');
    assert.equal((await table(page, 'themes')).length, 6);
  });

  test('shows the change in a repeat vote, and says that files have no projects', async (t) => {
    const { day, check } = await trackedDay(t),
      { running } = day,
      copy = await create(running.ready, { copy: running.code, as: 'repeat' }),
      desk = await facilitator(t, copy),
      crowd = await voters(t, copy, [null, null]);
    const { base } = (await facilitator(t, running)).welcome.projects[0].projects['4-1'];
    await day.desk.act('project', { item: 'tables', option: '4-1', base, set: { by: '2020-01' } });
    await desk.act('open', { item: 'priorities' });
    crowd[0].cast('priorities', { points: { shop: 5 } });
    crowd[1].cast('priorities', { points: { water: 3, school: 2 } });
    await Promise.all(crowd.map((voter) => voter.settled()));
    await desk.act('close', { item: 'priorities' });
    const repeat = await running.get(`/api/workshops/${copy.code}/log.jsonl`, copy.keys.organiser),
      page = await openOffline(place, t, running, '#compare');
    await page.upload('input[type=file]', [
      saved('first.zip', await day.file('hand-over.zip')),
      saved('repeat.jsonl', repeat),
    ]);
    await reaches(page, 'unproven unproven');
    await enter(page, 'first.zip', check);
    await reaches(page, 'proven unproven');
    assert.match((await table(page, 'workshops'))[0][1], /^Proven Project updates that your code does not prove: 9\./);
    assert.deepEqual(
      (await table(page, 'themes')).filter(([name]) => /laboratory|shop/.test(name)),
      [
        ['Testing laboratory', '1 ✓ · 39%', '4 · 0% −39.1 (A)'],
        ['A common shop', '4 · 9%', '1 ✓ · 50% +41.3 (A)'],
      ],
    );
    assert.deepEqual(await table(page, 'projects'), []);
    assert.match(await page.eval(() => document.querySelector('[data-compare=no-projects]').innerText), /start page/);

    await page.click('[data-act=check]');
    await until('the page verifies one log', () => page.eval(() => !!document.querySelector('[name=code]')));
    await page.eval(
      (code) =>
        Object.assign(document.querySelector('[name=code]'), { value: code }).dispatchEvent(new Event('change')),
      check,
    );
    await page.upload('input[type=file]', [join(folder, 'first.zip')]);
    await until('the finding counts the updates', () =>
      page.eval(() => /does not prove: \W?9/.test(document.querySelector('.finding').innerText)),
    );
  });

  test('takes logs from the window that opened it', async (t) => {
    const running = await server(t, null),
      page = await (await place.context(t)).page(),
      logs = [1, 2].map((i) => ({
        name: `${i}.jsonl`,
        text: madeLog(i, [
          ['One', 2],
          ['Two', i],
        ]).text,
        key: '',
      }));
    await page.open(running.startPageUrl());
    await page.eval((sent) => {
      window.addEventListener('message', ({ data, source }) => {
        if (data.type === 'sawt-compare-ready')
          source.postMessage({ type: 'sawt-compare', logs: sent }, location.origin);
      });
      window.addEventListener('click', () => (window.opened ??= window.open('/check#compare')));
    }, logs);
    await page.click('h1');
    await until('both workshops are compared', () =>
      page.eval(() => window.opened?.document.querySelectorAll('[data-compare=workshops] tbody tr').length === 2),
    );
  });
});
