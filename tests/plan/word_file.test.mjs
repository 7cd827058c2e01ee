// Every word and number of the Word file stands in the log, or is a sentence of the books of words: nothing is made up, nothing of a
// project is left out, and what is still open is exactly that.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { termOf } from '../counting/outsider/words.mjs';
import { planIn } from './plan_in_log.mjs';
import { plain, tongue } from './said.mjs';
import { letterhead, StrategyDay } from './strategy_day.mjs';
import { paragraphsOf, unzipped } from './word_file.mjs';

/** All that may be said of a thing: texts as they were written, numbers as the language writes them. */
const known = (...texts) =>
  new Set(
    texts
      .flat(Infinity)
      .filter(Boolean)
      .map((text) => plain(String(text))),
  );

/** @param {Map<string, Buffer>} files of the Word file @param {ReturnType<typeof planIn>} plan @param {string} lang */
function holds(files, plan, lang) {
  const { words, number, percent, pick, due, day, says } = tongue(lang);
  const part = (name) => paragraphsOf(plain(files.get(`word/${name}.xml`).toString()));
  const all = part('document');
  const saysOnly = (paragraphs, facts, where) => {
    for (const { text } of paragraphs)
      assert.ok(says(text, facts), `${lang}, ${where}: the log does not say "${text}"`);
  };
  const under = (heading) => all.filter((one) => one.under === heading && one.text !== heading);
  const cost = (band) =>
    band
      ? [
          number(band.above),
          band.upto && number(band.upto),
          band.upto && `${number(band.upto)} ${plan.money}`,
          `${number(band.above)} ${plan.money}`,
        ]
      : [];
  const told = (one) => [
    one.id,
    one.what,
    one.lead,
    one.with,
    one.step,
    one.by && due(one.by),
    one.sign,
    one.votes && number(one.votes),
    one.helpers.length && number(one.helpers.length),
    one.helpers,
  ];
  const ofObjective = (one) => [
    pick(one.text),
    one.share && percent(one.share),
    number(one.people),
    number(one.ideas),
    one.answers.map(pick),
  ];
  const rowsOf = (paragraphs) =>
    Object.values(
      Object.groupBy?.(paragraphs, ({ row }) => row) ??
        paragraphs.reduce((rows, one) => ({ ...rows, [one.row]: [...(rows[one.row] ?? []), one] }), {}),
    ).slice(1);

  const { agenda } = plan,
    paper = agenda.letterhead ?? {};
  const place = [paper.place && pick(paper.place), plan.opened && day(plan.opened)].filter(Boolean).join(' · ');
  assert.deepEqual(
    part('header1').map(({ text }) => text),
    paper.host ? [pick(paper.host)] : [],
  );
  saysOnly(
    all.filter((one) => one.under === '' && one.style !== 'Heading1'),
    known(pick(agenda.title), place, number(plan.voters)),
    'the head',
  );

  const first = rowsOf(under(words.plan_objectives).filter(({ row }) => row !== undefined));
  assert.equal(first.length, plan.objectives.length);
  plan.objectives.forEach((one, at) => {
    const [project] = one.projects;
    saysOnly(
      first[at],
      known(number(at + 1), ofObjective(one), project ? [told(project), cost(project.cost)] : []),
      pick(one.text),
    );

    const heading = `${number(at + 1)}. ${pick(one.text)}`,
      section = under(heading);
    assert.ok(
      all.some(({ text, style }) => style === 'Heading1' && text === heading),
      heading,
    );
    saysOnly(
      section.filter(({ row }) => row === undefined),
      known(ofObjective(one)),
      heading,
    );
    const rows = rowsOf(section.filter(({ row }) => row !== undefined));
    assert.deepEqual(
      rows.map(([{ text }]) => text),
      one.projects.map(({ id }) => id),
    );
    one.projects.forEach((each, i) => {
      saysOnly(rows[i], known(told(each), cost(each.cost)), each.id);
      const row = rows[i].map(({ text }) => text).join('\n');
      for (const fact of known(told(each))) assert.ok(row.includes(fact), `${lang}: ${each.id} lacks "${fact}"`);
    });
  });

  const texts = (heading) => under(heading).map(({ text }) => text);
  const sum = (name) => plan.projects.reduce((sums, one) => sums + (one.cost?.[name] ?? 0), 0);
  saysOnly(
    under(words.plan_asked),
    known(
      plan.projects.flatMap((one) => [one.what, one.with]),
      cost({ above: sum('above'), upto: sum('upto') }),
      number(plan.projects.filter((one) => !one.cost).length),
    ),
    words.plan_asked,
  );
  const chosen = plan.projects.filter((one) => one.chosen).sort((a, b) => b.votes - a.votes),
    selected = under(words.plan_selected);
  assert.deepEqual(
    selected.filter(({ row, cell }) => row > 0 && cell === 1).map(({ text }) => text),
    chosen.map(({ what }) => plain(what)),
  );
  rowsOf(selected.filter(({ row }) => row !== undefined)).forEach((row, at) =>
    saysOnly(row, known(number(at + 1), told(chosen[at]), cost(chosen[at].cost)), chosen[at].id),
  );
  saysOnly(
    selected.filter(({ row }) => row === undefined),
    known(
      chosen.map(({ what }) => what),
      cost({ above: sum('above'), upto: sum('upto') }),
    ),
    words.plan_selected,
  );
  assert.deepEqual(
    texts(words.part_open).sort(),
    plan.open.map(([key, text]) => plain(words[`plan_open_${key}`]).replace('{a}', () => pick(text))).sort(),
  );
  const taken = new Set([...plan.taken].map(termOf));
  assert.deepEqual(
    texts(words.plan_said)
      .filter((text) => text !== words.plan_said_is)
      .map(termOf)
      .sort(),
    plan.left.filter((term) => !taken.has(term)).sort(),
  );

  const votes = under(words.plan_decided),
    rows = rowsOf(votes.filter(({ row }) => row !== undefined));
  assert.equal(rows.length, plan.votes.length);
  plan.votes.forEach((vote, at) => {
    const options = (vote.options ?? []).map(({ text }) => pick(text));
    saysOnly(
      rows[at],
      known(
        number(at + 1),
        pick(vote.title),
        options,
        plan.spellings,
        number(vote.ballots),
        number(vote.voters),
        vote.check,
      ),
      pick(vote.title),
    );
  });
  const last = all.filter(({ style }) => style === 'Small').at(-1);
  saysOnly([last], known(plan.code, plan.votes.find(({ id }) => id === 'priorities')?.check), 'the proof');
}

test('a whole day: every word and number of the Word file is in the log, in each language', async (t) => {
  const day = await StrategyDay.open(t, { letterhead });
  await day.whole();
  const plan = planIn((await day.file('log.jsonl')).toString());
  assert.equal(plan.objectives.length, 4);
  for (const lang of ['ar', 'en', 'fr']) holds(unzipped(await day.file(`plan.docx?lang=${lang}`)), plan, lang);

  // Whoever changes the file is found out, wherever it is.
  const files = unzipped(await day.file('plan.docx?lang=en')),
    part = 'word/document.xml',
    document = files.get(part).toString();
  const changes = [
    ['39%', '40%'],
    ['4 people', '5 people'],
    ['Testing laboratory<', 'A laboratory<'],
    ['15 January 2027', '16 January 2027'],
    ['10,000 to 50,000 EUR', '10,000 to 60,000 EUR'],
    ['2 (عيّنة)', '9 (عيّنة)'],
    ['“Training the young” has no project yet.', '“Water treatment” has no project yet.'],
    ['شعار مشترك', 'شعار آخر'],
    ['Nobody tests leather', 'Cheap imports'],
    [plan.votes.find(({ id }) => id === 'first').check, plan.votes.find(({ id }) => id === 'helpers').check],
  ];
  for (const [from, to] of changes) {
    assert.ok(document.includes(from), from);
    const changed = new Map(files).set(part, Buffer.from(document.replace(from, to)));
    assert.throws(() => holds(changed, plan, 'en'), assert.AssertionError, `${from} → ${to}`);
  }
});

test('a day that stopped after the first vote, and one on which nobody voted at all', async (t) => {
  const day = await StrategyDay.open(t);
  await day.holds('monthly', []);
  for (const step of [() => {}, () => day.findsPriorities()]) {
    await step();
    const plan = planIn((await day.file('log.jsonl')).toString());
    holds(unzipped(await day.file('plan.docx?lang=en')), plan, 'en');
  }
});
