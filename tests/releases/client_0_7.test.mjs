// What a client written for release 0.7.0 relies on. This test passes against that release too.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { readCsv } from '../browser/room/recount.mjs';
import { slidesText, wordText } from '../documents/office_text.mjs';
import { connect } from '../support/client.mjs';
import { admin, call, create, outcome } from '../support/http.mjs';
import { need } from '../support/packages.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';
import { emptyServer, logKeyOf, verified } from '../transfer/workshops.mjs';
import { agendaOf, vote } from './client.mjs';
import { facilitate, join } from './features.mjs';
import { assertContains, assertPlanning, recordPlanning } from './features_0_7.mjs';

const { default: readSheets } = need('read-excel-file/node');

async function bytesOf(pending) {
  const response = await pending;
  assert.equal(response.status, 200, response.url);
  return Buffer.from(await response.arrayBuffer());
}

/** A later release may add columns at the end. @param {unknown[]} cells @param {string} expected separated by commas */
const assertRow = (cells, expected) => assert.equal(cells.slice(0, expected.split(',').length).join(), expected);

test('a client of 0.7.0', async (t) => {
  const { ready, data } = await emptyServer(t),
    recorded = await recordPlanning(ready),
    { content } = recorded,
    [plan, paper] = [recorded.plan, recorded.paper].map((one) => ({ listen: ready.listen, ...one })),
    download = (route, workshop = plan) => bytesOf(call(workshop, route));

  await t.test('sorts ideas as an assistant, and excludes a typing error', async () => {
    const title = 'طاقة (عيّنة)';
    assertContains(content.plan.votes, {
      ideas: { topics: [{ id: 'energy', text: title, titled: true, count: 4, terms: ['solar', 'wind'] }] },
      staff: { limits: { min: '1', max: '100' }, turnout: { invalid: 1 }, stats: { n: { median: 12, total: 60 } } },
    });
    const desk = await facilitate(plan),
      assistant = await connect(plan, { role: 'assistant', key: recorded.assistant_keys.valid }),
      work = { page: 'sample-page-00000', task: 'sorting', item: 'ideas', round: 1 };
    assistant.send({ type: 'board', item: 'ideas', round: 1 });
    assertContains(await assistant.next(({ type }) => type === 'board'), {
      whole: true,
      ideas: [
        { term: 'roads', text: 'roads', count: 2, topic: undefined },
        { term: 'solar', text: 'solar', count: 3, topic: 'energy' },
        { term: 'wind', text: 'wind', count: 1, topic: 'energy', flip_chart: 1 },
      ],
      topics: [{ id: 'energy', title, category: 'needs', first: 'solar' }],
    });
    assistant.send({ type: 'working', ...work });
    assertContains((await desk.next((room) => room.work)).work, [{ role: 'assistant', ...work }]);
    assert.equal((await call(plan, 'log.jsonl')).headers.get('sawt-hidden-texts'), '1');
  });

  await t.test('counts paper ballots under the rules of a meeting', () => {
    assertContains(content.paper, {
      meeting: { members: 9, quorum: '1/2', secrecy: 'secret', chair: 'Sample chair', secretary: 'Sample secretary' },
      votes: {
        mixed: {
          secrecy: 'secret',
          scores: { y: 4, n: 1 },
          decision: { is: 'adopted', needed: '4', of: '6' },
          turnout: { spoiled: 1, quorum_met: true },
        },
        only: { paper: 'only', scores: { y: 4, n: 2 }, decision: { is: 'rejected', needed: '5', of: '9' } },
      },
    });
    assert.deepEqual(content.paper.votes.open.piles.map(({ state, count }) => `${state} ${count}`).sort(), [
      'added 1',
      'ready 2',
      'typing 1',
      'withdrawn 3',
    ]);
    assert.deepEqual(content.cards_on_paper, [false, true, true, true, true, true]);
  });

  await t.test('reads versions, reports and the decisions of a review', async () => {
    assertContains(content.register, {
      versions: [
        { body: 'Sample board', date: '2024-03-04' },
        { withdrawn: { reason: 'Sample mistake' } },
        { number: 3 },
      ],
      reports: [{ from: '2024-03-04', to: '2024-12-31' }, { withdrawn: { reason: 'Sample omission' } }],
      revisions: [{ is: 'cost', after: { amount: { upto: '425' } }, causes: [{ reason: 'Sample quotation' }] }],
      editions: {
        version_1: { totals: { cost: { upto: '700' }, funding: { committed: '60.25', requested: '0' } } },
        version_2: { totals: { cost: { upto: '3950' } } },
        version_3: { totals: { cost: { upto: '10950' } } },
        report_1: { totals: { cost: { upto: '700' }, spent: '40', targets_due: 3, targets_met: 2 } },
        report_2: { totals: { cost: { upto: '3950' }, spent: '45' }, period: { corrections: [{ is: 'spent' }] } },
      },
    });
    assert.equal(content.review.review_of, plan.code);
    assert.deepEqual(
      content.register.decisions.map((one) => `${one.outcome} ${one.decision.votes} ${one.accepted}`),
      ['continues 3 true', 'stops 1 true', 'stops 0 false', 'starts 2 true', 'joins 1 true', 'waits 0 true'],
    );
    assertContains(JSON.parse(await download('register?date=2024-12-31')).totals, { spent: '45' });
    const changes = [{ subject: 'strategy', field: 'vision', value: 'Another sample vision' }];
    assert.deepEqual(await outcome(call(plan, 'register', { base: 1, set: { changes } })), [409, 'overtaken']);
    assert.equal((await call(plan, 'register?version=4')).status, 404);
  });

  await t.test('finds the columns of the vote log', async () => {
    const [headings, ...rows] = readCsv(String(await download('votes.csv', paper))),
      mixed = rows.filter((row) => row[11] === 'mixed');
    assertRow(
      headings,
      'question,ballot,option,counted,value,weight,type,criterion,choices,name,receipt,item,option id,round,status,check code,note',
    );
    assert.equal(mixed.filter((row) => row[12] === 'y' && row[3] === '1').length, 4);
    assert.equal(mixed.filter((row) => row[6] === 'spoiled').length, 1);
    assertRow(mixed[0].slice(13), `1,official,${content.paper.votes.mixed.check}`);
    assert.match(String(await download('votes.csv?delimiter=semicolon')), /question;ballot;option;/);

    const priorities = (await readSheets(await download('votes.xlsx')))[2].data;
    assertRow(priorities[2], 'Ballot,Sample a,Sample b,Sample c');
    assertRow(priorities[9], 'Total,5,3,1');
  });

  await t.test('finds the new sheets and columns of the workbook', async () => {
    const sheets = await readSheets(await download('log.xlsx'));
    for (const [name, headings] of Object.entries({
      'Logical framework':
        'Level,Result,Indicator,Unit,Baseline,Date,Target,Deadline,Latest,Last update,Progress,Source of verification,Assumptions and risks,Type,Description,Status',
      Readings: 'Level,Indicator,Unit,Date,Reading,of whom women,Status,Note',
      Changes: 'Change,Applies to,Approved,Now,Decided by,Reason',
    }))
      assertRow(sheets.find(({ sheet }) => sheet === name).data[0], headings);
  });

  await t.test('downloads, exports and verifies versions and reports', async () => {
    const { versions, reports } = content.register,
      file = `${data}.export`;
    for (const [route, options, textOf, expected] of [
      ['strategy.docx?version=1', 'strategy --version 1', wordText, versions[0].check],
      ['strategy.pptx?version=3', 'strategy-slides --version 3', slidesText, versions[2].check],
      ['progress.docx?report=1', 'progress --report 1', wordText, reports[0].check],
      [
        'progress.docx?date=2024-12-31&from=2024-07-01',
        'progress --date 2024-12-31 --from 2024-07-01',
        wordText,
        'July',
      ],
      ['votes.csv', 'votes-csv', String, content.plan.votes.priorities.check],
    ]) {
      const { code, stderr } = await runAsync([
        'export',
        plan.code,
        '--data',
        data,
        '-o',
        file,
        '--format',
        ...options.split(' '),
      ]);
      assert.equal(code, 0, stderr);
      for (const bytes of [await download(route), readFileSync(file)])
        assert.ok(textOf(bytes).includes(expected), route);
    }
    assert.match(wordText(await bytesOf(admin(ready, 'projects.docx'))), /Sample narrative/);
    assertContains(await verified(plan, '--key', await logKeyOf(plan)), {
      plan_versions: ['700', '3950', '10950'].map((upto) => ({ proven: true, totals: { cost: { upto } } })),
      plan_reports: ['40', '45'].map((spent) => ({ proven: true, totals: { spent } })),
    });
  });

  await t.test('revokes a link, and adds a pile that was handed in', () => assertPlanning(ready, recorded));
});

test('a client of 0.7.0 asks for a shorter welcome, and corrects a local join address', async (t) => {
  const { ready } = await startProcess(t, [
      '--data',
      `${scratchFolder().path}/data`,
      '--public-url',
      'http://localhost:8080',
    ]),
    workshop = await create(ready, agendaOf([vote('one'), vote('two')])),
    { welcome } = await join(workshop, {
      role: 'facilitator',
      key: workshop.keys.facilitator,
      compact: true,
      item_deltas: true,
    }),
    setAddress = (address) => admin(ready, 'connection/address', { address });
  assertContains(welcome, {
    join: { local: true },
    workshop: {
      items: [
        { id: 'one', method: 'plurality' },
        { id: 'two', base: 0, method: undefined },
      ],
    },
  });
  assert.deepEqual(await outcome(setAddress('localhost')), [400, 'local-join-address']);
  // The server only displays this address.
  assertContains(await (await setAddress('192.0.2.20')).json(), {
    can_set_address: true,
    addresses: [{ url: 'http://192.0.2.20:8080/test' }],
  });
});
