// Subtracting one public view from another, or the rows of a download from its totals, isolates no protected ballot.

import assert from 'node:assert/strict';

import { chances } from '../kill/chance.mjs';
import { changesOf, record } from '../plan/register.mjs';
import { openWorkshop, sum, tableOf } from '../plan/vote_log.mjs';
import { poll } from '../support/agenda.mjs';
import { test } from '../support/long_cases.mjs';
import { connect } from '../support/client.mjs';
import { readJson } from '../support/http.mjs';
import { assertRecountAgrees, pileOf } from '../support/piles.mjs';
import { seed } from '../support/random.mjs';
import { until } from '../support/until.mjs';

const GROUP_LIMIT = 5;

/** Each seed has a server of its own, and mostly waits for it. */
const forEachSeed = (name, run) =>
  test(name, { concurrency: true, long: true }, (t) =>
    Promise.all([0, 1, 2].map((at) => t.test(`seed ${seed * 100 + at}`, (one) => run(one, chances(seed * 100 + at))))),
  );

const optionsOf = (ids) => ids.map((id) => ({ id, text: id }));
const openProjector = ({ server }) => connect(server, { role: 'stage', key: server.keys.stage });

// Each phone and each pile has an option of its own, so a result tells exactly which of them it has.
forEachSeed('a live result lacks two phones’ ballots, whatever happens to papers and hands', async (t, random) => {
  const phones = Array.from({ length: 22 }, (_, at) => `phone${at}`),
    spare_piles = Array.from({ length: 8 }, (_, at) => `pile${at}`),
    vote = poll('v', { results: 'live', options: optionsOf([...phones, ...spare_piles, 'hands']) }),
    day = await openWorkshop(t, [vote], Array(phones.length).fill({})),
    projector = await openProjector(day),
    piles = [];
  let [voted, hands, earlier] = [0, 0, []];
  async function look({ entry }, held = Math.min(voted, 2)) {
    const cast = voted + hands + sum(piles.map(({ size }) => size)),
      { result } = await projector.next(
        (one) => one.type === 'tally' && one.entry >= entry && one.result?.turnout.ballots === cast - held,
      ),
      counted = Object.keys(result.scores).filter((id) => result.scores[id] > 0),
      view = counted.filter((id) => phones.includes(id));
    assert.equal(view.length, voted - held);
    assert.deepEqual(
      earlier.filter((id) => !view.includes(id)),
      [],
    );
    assert.deepEqual(counted.filter((id) => id.startsWith('pile')).sort(), piles.map(({ option }) => option).sort());
    earlier = view;
  }
  await day.act('open', { item: 'v' });
  while (voted < phones.length) {
    const step = random.of(['phone', 'phone', 'phone', 'phone', 'pile', 'withdraw', 'hands']);
    if (step === 'pile' && spare_piles.length > 0) {
      const option = spare_piles.pop(),
        size = 3 + random.below(5),
        members = pileOf('v', Array(size).fill({ choice: option }));
      piles.push({ option, size, pile: members.pile });
      await look(await day.act('pile', members));
    } else if (step === 'withdraw' && piles.length > 0) {
      const [{ pile }] = piles.splice(random.below(piles.length), 1);
      await look(await day.act('pile', { item: 'v', pile, state: 'withdrawn' }));
    } else if (step === 'hands') {
      await look(await day.act('hands', { item: 'v', option: 'hands', count: (hands += 4) }));
    } else {
      await look(await day.cast(voted, 'v', { choice: phones[voted++] }));
    }
  }
  await look(await day.act('close', { item: 'v' }), 0);
});

forEachSeed('a total that was withheld is never published, also not as a baseline', async (t, random) => {
  const answers = [...Array.from({ length: 11 }, () => 2000 + random.below(4000)), 9000 + random.below(9), 4_870_000],
    question = poll('staff', { method: 'number', options: [{ id: 'unit', text: 'people' }] }),
    day = await openWorkshop(t, [poll('aims', { role: 'priorities' }), question], Array(answers.length).fill({})),
    { server } = day,
    item = 'staff',
    withheld = new Set(),
    published = new Set();
  await day.vote('aims', [{ choice: 'a' }]);
  for (const command of ['close', 'reveal']) await day.act(command, { item: 'aims' });
  await day.act('show', { view: 'plan' });
  await record(server, { changes: changesOf({ subject: 'strategy' }, { published: 'on' }) });
  await day.vote(
    item,
    answers.map((number) => ({ number })),
  );
  for (const command of ['close', 'reveal']) await day.act(command, { item });

  const roundIn = ({ items }) => items.find(({ id }) => id === item).rounds[0];
  async function look() {
    const { status, result } = roundIn(await readJson(server, 'results')),
      total = result?.stats.unit.total;
    if (result?.sensitive && !withheld.has(total) && !published.has(total)) {
      const indicator = { subject: 'strategy', indicator: `i${withheld.size}` };
      await record(server, { changes: changesOf(indicator, { name: 'Jobs', baseline: String(total) }) });
      withheld.add(total);
    }
    const shown = await until('the public results', async () => {
        const round = roundIn(JSON.parse(await server.get(`/api/workshops/${server.code}/results`)));
        const is_current = status === 'open' || round.result?.turnout.counted === result.turnout.counted;
        return round.status === status && is_current && round;
      }),
      pages = (await server.get(`/plan/${server.code}?lang=en`)) + (await server.read('report.html?lang=en')),
      figures = pages.replace(/<(style|script|svg)[^]*?<\/\1>/g, '').match(/(?<=[>\s])\d[\d,]*(?=[<\s])/g);
    if (shown.result?.stats?.unit.total !== undefined) published.add(shown.result.stats.unit.total);
    assert.match(pages, /Jobs/);
    for (const figure of [...published, ...figures.map((one) => Number(one.replaceAll(',', '')))])
      assert.ok(!withheld.has(figure), `${figure} was withheld, and is now public`);
    assert.ok(published.size <= 1, `the difference of ${[...published]} is an answer`);
  }
  await look();
  let max;
  for (let step = 0; step < 5; step++) {
    if (random.in(0.3)) {
      await day.act('open', { item });
      await look();
      await day.act('close', { item });
      max = undefined;
    } else {
      max = random.of(['10000', '8000', undefined].filter((one) => one !== max));
      await day.act('limit', { item, max });
    }
    await look();
  }
  await assertRecountAgrees(server);
});

test('a withheld total stays withheld when later answers leave it unchanged', async (t) => {
  const answers = [...Array(7).fill([1, 2, 3]).flat(), 30, 0, 0, 0],
    question = poll('v', { method: 'number', params: { min: -100 }, options: [{ id: 'unit', text: 'people' }] }),
    day = await openWorkshop(t, [question], Array(answers.length).fill({})),
    close = async () => {
      await day.act('close', { item: 'v' });
      const { sensitive, stats } = (await readJson(day.server, 'results')).items[0].rounds[0].result;
      return [stats.unit.total, sensitive];
    };
  await day.vote(
    'v',
    answers.slice(0, -3).map((number) => ({ number })),
  );
  assert.deepEqual(await close(), [72, true]);
  await day.act('open', { item: 'v' });
  for (const [at, number] of [20, -9, -11].entries()) await day.cast(answers.length - 1 - at, 'v', { number });
  assert.deepEqual(await close(), [72, true]);
  await assertRecountAgrees(day.server);
});

// Only the delegate gives `a` no dot, so no other ballot, and no sum with another ballot, is a multiple of the delegate's.
forEachSeed('the vote log’s rows and totals do not isolate the one delegate with another weight', async (t, random) => {
  const ids = ['a', 'b', 'c'],
    sizes = { makers: 11 + random.below(3), tanners: 10 + random.below(3), shops: 4, ministry: 1 },
    weights = { ministry: random.of([2, 5]) },
    groups = Object.keys(sizes).map((id) => ({ id, name: id, weight: weights[id] ?? 1 })),
    hellos = Object.entries(sizes).flatMap(([group, size]) => Array(size).fill({ group })),
    vote = poll('v', { method: 'dots', params: { dots: 3 }, options: optionsOf(ids) }),
    day = await openWorkshop(t, [vote], hellos, { groups });
  await day.vote(
    'v',
    hellos.map(({ group }) => ({
      points: group === 'ministry' ? { b: 1, c: 2 } : { a: 1, [random.of(['b', 'c'])]: 2 },
    })),
  );
  await day.act('close', { item: 'v' });

  const { rows, total } = tableOf((await day.sheets())[0]),
    totals = ids.map((id) => total[id]),
    lines = await day.csv(),
    csv_rows = [...new Set(lines.map(({ ballot }) => ballot))].map((number) => {
      const own = lines.filter(({ ballot }) => ballot === number);
      return {
        Ballot: Number(number),
        Weight: own[0].weight,
        ...Object.fromEntries(own.map((one) => [one.option, one.counted])),
      };
    });
  for (const table of [rows, csv_rows]) {
    const sumOf = (some) => ids.map((id) => sum(some.map((row) => row[id] ?? 0))),
      ballots = table.filter(({ Ballot }) => Ballot > 0),
      others = table.filter((row) => !ballots.includes(row)),
      by_weight = [...new Set(ballots.map(({ Weight }) => Weight))].map((weight) =>
        ballots.filter(({ Weight }) => Weight === weight),
      ),
      remainder = sumOf(ballots).map((part, at) => totals[at] - part);
    assert.deepEqual([sumOf(table), ballots.length], [totals, hellos.length]);
    for (const [a, b, c] of [remainder, ...by_weight.map(sumOf), ...others.map((row) => sumOf([row]))])
      assert.ok(a !== 0 || b === 0 || c !== 2 * b, `${[a, b, c]} is the delegate’s ballot`);
  }
});

test('the console is warned while the teller could work out the secret ballots of a few phones', async (t) => {
  const day = await openWorkshop(t, [poll('v', { secrecy: 'secret' })], Array(GROUP_LIMIT).fill({})),
    advice = async () => {
      const { welcome } = await connect(day.server, { role: 'facilitator', key: day.server.keys.facilitator }),
        { exposed_phones, holds_timer } = welcome.tallies.find(({ item }) => item === 'v').attendance;
      return exposed_phones && [exposed_phones, holds_timer];
    };
  await day.act('open', { item: 'v' });
  await day.act('pile', pileOf('v', Array(6).fill({ choice: 'a' })));
  assert.equal(await advice(), undefined);
  for (let phones = 1; phones <= GROUP_LIMIT; phones++) {
    await day.cast(phones - 1, 'v', { choice: 'b' });
    assert.deepEqual(await advice(), phones < GROUP_LIMIT ? [phones, true] : undefined);
  }
});
