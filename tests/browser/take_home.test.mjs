// What organisers take home, from the running program and without it: report, sheets and table have one and the same numbers, and they are those of
// the wall. No page is opened here; the files are read as whoever gets them reads them.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { ballotOf } from '../load/ballots.mjs';
import { need } from '../support/packages.mjs';
import { commandOutput, program, runCommand } from '../support/program.mjs';
import { kindsAgenda, optionIds } from './room/kinds.mjs';
import { readCsv, recount } from './room/recount.mjs';
import { facilitator, server, voters } from './room/suite.mjs';
import { bytes, numberOf, readSheets, sheetsOf } from './room/taken_home.mjs';

const { unzipSync } = need('fflate');

const shares = ['plurality', 'approval', 'qa_upvotes', 'dots', 'allocation'];
const groups = ['tanneries', 'designers', 'showrooms']
  .flatMap((group) => [group, group, group, group, group, group])
  .concat('tanneries');

const near = (a, b) => Math.abs(a - b) < 1e-9 * Math.max(1, Math.abs(b));

/** A room that has voted on everything, with one option whose name would be a formula. */
async function votedOn(t) {
  const plan = kindsAgenda();
  for (const item of plan.items)
    if (item.options)
      item.options = item.options.map((option, i) =>
        i === 3 ? { ...option, text: { ...option.text, en: '=HYPERLINK("x")' } } : option,
      );
  const running = await server(t, plan);
  const byWire = await facilitator(t, running);
  const crowd = await voters(t, running, groups);
  for (const item of plan.items) {
    await byWire.act('open', { item: item.id });
    crowd.forEach((voter, i) => voter.cast(item.id, i === 4 ? {} : ballotOf(`voter ${i}`, groups[i], item)));
    await Promise.all(crowd.map((voter) => voter.settled()));
    await byWire.act('reveal', { item: item.id });
    if (item.id !== 'words') await byWire.act('close', { item: item.id }); // the last stays open
  }
  return { plan, running };
}

/** The lines of each decision in the sheet of results: item's number to option's number to the cells. */
function blocksOf(rows) {
  const blocks = new Map();
  let lines, columns;
  for (const row of rows) {
    const started = /^(\d+)\. /.exec(typeof row[0] === 'string' ? row[0] : '');
    if (started) blocks.set(Number(started[1]), (lines = { head: null, of: new Map() }));
    else if (row[0] === '#') columns = row;
    else if (lines && columns && typeof row[0] === 'number') {
      lines.head ??= columns;
      if (columns === lines.head) lines.of.set(row[0], row);
    }
  }
  return blocks;
}

async function checkNumbers({ plan, running }) {
  const results = await running.results();
  const sheets = await sheetsOf(running);
  const html = (await bytes(running, 'report.html?lang=en')).body.toString();
  const csv = await running.log('csv'),
    log = recount(await running.log('jsonl'));
  assert.ok(csv.startsWith('\uFEFF'), 'spreadsheet programs see that it is UTF-8');
  const [header, ...rows] = readCsv(csv);
  const cell = (row, name) => row[header.indexOf(name)];

  const [decisionHead, ...decisions] = sheets.get('Decisions');
  assert.equal(decisions.length, plan.items.length);
  const blocks = blocksOf(sheets.get('Results'));
  for (const [
    i,
    {
      id,
      rounds: [{ result, ballots, check, voters: joined, groups: cuts }],
    },
  ] of results.items.entries()) {
    const facts = Object.fromEntries(decisionHead.map((name, column) => [name, decisions[i][column]]));
    assert.equal(facts.Ballots, ballots, `${id}: ballots in the sheet of decisions`);
    assert.equal(facts.Eligible, joined);
    // The ballots of the open vote are still sealed, so the exports have only its turnout.
    const listed = check ? ballots : 0;
    if (check) {
      assert.equal(facts['Abstentions (blank)'], result.turnout.empty);
      assert.equal(facts['Counted ballots'], result.turnout.counted);
    } else assert.ok(!facts['Abstentions (blank)'] && !facts['Counted ballots']);
    assert.equal(facts['Check code'] ?? undefined, check);
    assert.deepEqual([log.check(id), log.ballots(id)], [check, listed], `${id} in the log`);

    const sheet = html.slice(
      html.indexOf(`data-item="${id}"`),
      html.indexOf('</section>', html.indexOf(`data-item="${id}"`)),
    );
    assert.ok(
      sheet.includes(`data-fact="ballots">Ballots <b>${ballots} of ${joined} `),
      `${id}: ballots in the report`,
    );
    if (check) assert.ok(sheet.includes(check), `${id}: its check code in the report`);

    const turnout = sheets.get('Turnout by group').filter((row) => row[0] === i + 1);
    assert.deepEqual(
      turnout.slice(0, -1).map((row) => [row[4], row[5]]),
      (cuts ?? []).map((cut) => [cut.ballots, cut.voters]),
      `${id}: turnout by group`,
    );
    assert.equal(turnout.at(-1)[4], ballots);

    const inCsv = rows.filter((row) => cell(row, 'event') === 'ballot' && cell(row, 'item') === id);
    assert.equal(
      inCsv.filter((row) => ['counted', 'abstained'].includes(cell(row, 'state'))).length,
      listed,
      `${id}: rows of the table`,
    );
    if (!shares.includes(id)) continue;
    for (const [place, option] of optionIds.entries()) {
      const score = numberOf(result.scores[option]),
        line = blocks.get(i + 1).of.get(place + 1);
      assert.ok(near(line[2], score), `${id}: ${option} has ${line[2]} in the sheet and ${score} on the wall`);
      assert.ok(near(line[3], score / numberOf(result.base.value)), `${id}: the share of ${option} in the sheet`);
      assert.ok(
        new RegExp(`data-option="${option}".*?<td class="num">${String(score)}</td>`, 's').test(sheet),
        `${id}: ${option} in the report`,
      );
      const sum = inCsv
        .filter((row) => cell(row, 'state') === 'counted')
        .reduce((all, row) => all + Number(cell(row, String(place + 1)) || 0), 0);
      assert.equal(sum, score, `${id}: the column of ${option} in the table`);
    }
  }
  assert.match(html, /Voting is still open\. Figures are as of entry \d+/);

  // A sheet of ballots has the rows of the table under names in its language, and a name that looks like a formula is text.
  const [ballotHead, ...ballotRows] = sheets.get('Ballots');
  assert.equal(ballotHead.length, header.length);
  assert.deepEqual(ballotHead.slice(-4), header.slice(-4), 'the numbers of the options');
  const csvBallots = rows.filter((row) => cell(row, 'event') === 'ballot');
  assert.deepEqual(
    csvBallots.map((row) => Number(cell(row, 'entry'))),
    log.entries.filter(({ type }) => type === 'ballot' || type === 'opened').map(({ entry }) => entry),
  );
  assert.deepEqual(
    ballotRows.map((row) => [row[0], row[ballotHead.indexOf('Status')], row[ballotHead.indexOf('Group')]]),
    csvBallots.map((row) => [Number(row[0]), cell(row, 'state'), cell(row, 'group')]),
  );
  assert.ok(
    sheets.get('Results').some((row) => row[1] === '=HYPERLINK("x")'),
    'the name stands there as it was written',
  );
  assert.ok(csvBallots.every((row) => !/^[=+\-@]/.test(cell(row, 'choices'))));
}

async function checkLanguages({ running }) {
  const arabic = await bytes(running, 'log.xlsx?lang=ar'),
    report = await bytes(running, 'report.html?lang=ar');
  assert.match(arabic.type, /spreadsheetml/);
  assert.match(report.name, /sawt-\d{6}\.html/);
  assert.deepEqual(
    (await readSheets(arabic.body)).map(({ sheet }) => sheet),
    ['القرارات', 'النتائج', 'الخطة', 'المشاركة حسب الفئة', 'جدول الأعمال', 'أوراق الاقتراع', 'بيانات الرسوم'],
  );
  assert.match(report.body.toString(), /<html lang="ar" dir="rtl">/);
  assert.ok(report.body.includes('data:font/woff2;base64,'), 'the font is inside');
  assert.ok(!/https?:\/\//.test(report.body.toString()), 'and nothing is fetched');

  const written = (format, lang, ...more) => {
    const file = join(running.folder, `out.${format}`);
    commandOutput([
      'export',
      running.code,
      '--data',
      join(running.folder, 'data'),
      '--format',
      format,
      ...(lang ? ['--lang', lang] : []),
      '-o',
      file,
      ...more,
    ]);
    return readFileSync(file);
  };
  assert.equal(written('report', 'ar').toString(), report.body.toString());
  assert.equal(written('csv').toString(), await running.log('csv'));
  assert.equal(written('jsonl').toString(), await running.log('jsonl'));
  assert.deepEqual(await readSheets(written('xlsx', 'ar')), await readSheets(arabic.body));

  assert.deepEqual(written('slides', 'ar'), (await bytes(running, 'slides.pptx?lang=ar')).body);
  assert.deepEqual(written('minutes', 'ar'), (await bytes(running, 'minutes.docx?lang=ar')).body);

  for (const path of ['report.html', 'minutes.docx', 'slides.pptx', 'log.xlsx', 'hand-over.zip']) {
    const refused = await fetch(`http://127.0.0.1:${running.port}/api/workshops/${running.code}/${path}`, {
      headers: { authorization: `Bearer ${running.keys.stage}` },
    });
    assert.equal(refused.status, 401, `${path} is for organisers`);
  }
}

async function checkArchive({ running }) {
  const archive = await bytes(running, 'hand-over.zip');
  assert.equal(archive.type, 'application/zip');
  assert.match(archive.name, /sawt-\d{6}\.zip/);
  const files = unzipSync(archive.body),
    inside = (name) =>
      Buffer.from(files[`sawt-${running.code}/${name}`] ?? assert.fail(`${name} is not in the archive`));
  const languages = ['ar', 'en', 'fr'],
    names = [
      'READ-ME.txt',
      'log.csv',
      'log.jsonl',
      'checkpoint.txt',
      'log-key.txt',
      'check.html',
      'counting-rules.txt',
      ...languages.flatMap((lang) => [
        `report-${lang}.html`,
        `sheets-${lang}.xlsx`,
        `vote-log-${lang}.xlsx`,
        `minutes-${lang}.docx`,
        `plan-${lang}.html`,
        `slides-${lang}.pptx`,
      ]),
    ];
  assert.deepEqual(Object.keys(files).sort(), names.map((name) => `sawt-${running.code}/${name}`).sort());

  assert.equal(inside('log.jsonl').toString(), await running.log('jsonl'));
  assert.equal(inside('log.csv').toString(), await running.log('csv'));
  for (const lang of languages) {
    assert.equal(
      inside(`report-${lang}.html`).toString(),
      (await bytes(running, `report.html?lang=${lang}`)).body.toString(),
    );
    assert.deepEqual(
      await readSheets(inside(`sheets-${lang}.xlsx`)),
      await readSheets((await bytes(running, `log.xlsx?lang=${lang}`)).body),
    );
  }
  assert.equal(inside('check.html').toString(), await (await fetch(`http://127.0.0.1:${running.port}/check`)).text());
  const rules = await fetch(`http://127.0.0.1:${running.port}/counting-rules.txt`);
  assert.equal(rules.headers.get('content-type'), 'text/plain; charset=utf-8');
  assert.equal(inside('counting-rules.txt').toString(), await rules.text());
  const readMe = inside('READ-ME.txt').toString();
  for (const name of names.filter((one) => one !== 'READ-ME.txt'))
    assert.ok(readMe.includes(`- ${name}\n`), `${name} is explained`);

  const folder = join(running.folder, 'hand-over');
  mkdirSync(folder);
  for (const name of ['log.jsonl', 'log-key.txt', 'checkpoint.txt']) writeFileSync(join(folder, name), inside(name));
  const [{ log_key }] = running.ready.workshops;
  const verify = (...words) => commandOutput(['verify', 'log.jsonl', ...words], { cwd: folder, encoding: 'utf8' });
  assert.match(verify('--key', log_key), /: VERIFIED up to entry \d+/);
  // A forger's archive has a key and a checkpoint too, so these are no yardstick, and the archive does not say they were.
  assert.throws(
    () => verify('--key', 'log-key.txt', '--checkpoint', 'checkpoint.txt'),
    ({ status, stdout }) => status === 2 && stdout.includes('SIGNER NOT VERIFIED'),
  );
  const [, named] = readMe.match(/^ {2}sawt (verify .*)$/m);
  assert.doesNotMatch(named, /log-key|checkpoint/);
  assert.throws(
    () => commandOutput(named.split(' '), { cwd: folder }),
    ({ status, stderr }) => status === 2 && stderr.includes('is not a check code'),
  );
  writeFileSync(
    join(folder, 'log.jsonl'),
    inside('log.jsonl').toString().replace('"channel":"phone"', '"channel":"paper"'),
  );
  assert.throws(
    () => verify('--key', log_key),
    ({ status, stdout }) => status === 1 && stdout.includes('ALTERED'),
  );

  const out = join(running.folder, 'out.zip');
  commandOutput(['export', running.code, '--data', join(running.folder, 'data'), '--format', 'hand-over', '-o', out]);
  const exported = unzipSync(readFileSync(out));
  for (const [name, content] of Object.entries(files))
    assert.deepEqual(exported[name], content, `${name} is the same without a server`);

  const again = ['export', running.code, '--data', 'data', '-o', 'out.zip'];
  assert.equal(String(runCommand(again, { cwd: running.folder }).stderr), '', 'no progress without a terminal');
  const onTerminal = execFileSync('script', ['-qec', `"$SAWT" ${again.join(' ')} >/dev/null`, '/dev/null'], {
    cwd: running.folder,
    env: { ...process.env, SAWT: program },
  });
  assert.match(String(onTerminal), /^(\rExporting: \d\d?%)+\rExporting: 100%\r {15}\r$/);

  const at = `http://127.0.0.1:${running.port}/api/workshops/${running.code}`;
  assert.ok((await bytes(running, 'hand-over.zip?progress=an-id')).body.equals(archive.body), 'the same bytes again');
  assert.deepEqual(await (await fetch(`${at}/export-progress?id=unknown`)).json(), { percent: null });
  const headers = { authorization: `Bearer ${running.keys.organiser}` };
  assert.equal((await fetch(`${at}/log.csv?progress=no%20id`, { headers })).status, 400);
}

test('the exports of a vote by every method', async (t) => {
  const room = await votedOn(t);
  await t.test('have the numbers of the projector', () => checkNumbers(room));
  await t.test('are in each language, and the same from sawt export', () => checkLanguages(room));
  await t.test('are all in the archive, which can be verified', () => checkArchive(room));
});

test('what is void is told with its reason in report, sheets and table, and its numbers stay', async (t) => {
  const plan = kindsAgenda();
  plan.items = plan.items.slice(0, 2);
  const [{ id: round }, { id: single, options }] = plan.items;
  const running = await server(t, plan);
  const byWire = await facilitator(t, running);
  const crowd = await voters(t, running, ['tanneries', 'designers']);
  for (const item of plan.items) {
    await byWire.act('open', { item: item.id });
    crowd.forEach((voter, i) => voter.cast(item.id, ballotOf(`voter ${i}`, groups[i], item)));
    await Promise.all(crowd.map((voter) => voter.settled()));
    await byWire.act('close', { item: item.id });
  }
  const before = await readSheets((await bytes(running, 'log.xlsx?lang=en')).body);
  await byWire.act('void', { item: round, text: { en: 'Guests voted' } });
  await byWire.act('void', { item: single, option: options[0].id, text: { en: 'Withdrawn' } });

  const html = (await bytes(running, 'report.html?lang=en')).body.toString();
  assert.match(html, /data-notice="annulled-round">This round was annulled: <bdi>Guests voted<\/bdi></);
  assert.match(html, /data-notice="annulled-option">“<bdi>[^<]*<\/bdi>” was annulled: <bdi>Withdrawn<\/bdi></);
  assert.ok(html.includes(`<s><bdi>${options[0].text.en}</bdi></s>`), "the option's name is struck through");

  const sheets = await readSheets((await bytes(running, 'log.xlsx?lang=en')).body);
  const rowsOf = (all, name) => all.find(({ sheet }) => sheet === name).data;
  const [head, ...decisions] = rowsOf(sheets, 'Decisions');
  assert.deepEqual(
    decisions.map((row) => row[head.indexOf('Void')]),
    ['This round was annulled: Guests voted', `“${options[0].text.en}” was annulled: Withdrawn`],
  );
  const results = rowsOf(sheets, 'Results').flat();
  assert.ok(results.includes('This round was annulled: Guests voted'));
  assert.ok(results.includes(`${options[0].text.en} (annulled)`), 'the option is marked in words');
  const counts = (all) =>
    rowsOf(all, 'Results')
      .filter((row) => typeof row[0] === 'number')
      .map((row) => row.slice(2).filter((cell) => typeof cell === 'number'));
  assert.deepEqual(counts(sheets), counts(before), 'no number changes');

  const [header, ...rows] = readCsv(await running.log('csv'));
  const told = (item) =>
    new Set(
      rows
        .filter((row) => row[header.indexOf('event')] === 'ballot' && row[header.indexOf('item')] === item)
        .map((row) => row[header.indexOf('void')]),
    );
  assert.deepEqual(told(round), new Set(['round: Guests voted']));
  assert.deepEqual(told(single), new Set(['option 1: Withdrawn']));
});

test('markup in an option stays text in the sheets, the ballot rows and the values of a chart', async (t) => {
  const plan = kindsAgenda(),
    text = '<r><t>a & b</t></r>',
    item = plan.items.find(({ id }) => id === 'plurality');
  plan.items = [item];
  item.options[0].text = text;
  item.decides = false; // so that the chart's label is the text alone
  const running = await server(t, plan);
  const desk = await facilitator(t, running);
  const [voter] = await voters(t, running, ['tanneries']);
  await desk.act('open', { item: item.id });
  voter.cast(item.id, { choice: item.options[0].id });
  await voter.settled();
  await desk.act('close', { item: item.id });
  const sheets = await sheetsOf(running);
  for (const name of ['Results', 'Agenda', 'Ballots']) assert.ok(sheets.get(name).flat().includes(text), name);
  const chart = unzipSync((await bytes(running, 'log.xlsx?lang=en')).body)['xl/charts/chart1.xml'];
  const withoutMarks = (label) => String(label).replace(/[\u200e\u202a-\u202c]/g, '');
  assert.ok(sheets.get('Chart data').flat().map(withoutMarks).includes(text));
  assert.ok(withoutMarks(Buffer.from(chart)).includes('<c:v>&lt;r&gt;&lt;t&gt;a &amp; b&lt;/t&gt;&lt;/r&gt;</c:v>'));
});

test('a pasted character that XML cannot hold leaves every sheet readable, and its place marked', async (t) => {
  const plan = kindsAgenda();
  plan.items = plan.items.slice(0, 1);
  plan.items[0].title = { en: 'Lea\uffffther\ufffe' };
  const running = await server(t, plan);
  const { body } = await bytes(running, 'log.xlsx?lang=en');
  const parts = Object.entries(unzipSync(new Uint8Array(body)))
    .filter(([name]) => name.endsWith('.xml'))
    .map(([, content]) => new TextDecoder().decode(content));
  assert.ok(parts.every((xml) => !/[\uffff\ufffe]/.test(xml)));
  assert.ok(parts.some((xml) => xml.includes('Lea\ufffdther\ufffd')));
});
