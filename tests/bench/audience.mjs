// What audience questions, voting cards and word clouds cost: ./dev bench audience [ROUNDS [ROW ...]]. Each row runs a
// case and its reference in turn on fresh servers, and the result is the median of their ratios. Prints a Markdown table.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { once } from 'node:events';

import { request } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';
import { ballot, connect, connectMany, paced } from './phones.mjs';

const [rounds = '7', ...wanted] = process.argv.slice(2);
const scratch = scratchFolder().path;
const SECONDS = 8;
const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];
let servers = 0;

/** Starts a server with one vote and any `more` items, and stops it after `use`. */
async function withWorkshop({ results = 'live', admission = 'open', more = [] }, use) {
  const agenda = join(scratch, `agenda-${++servers}.json`),
    options = [...'abcde'].map((id) => ({ id, text: `Option ${id}` })),
    items = [{ id: 'v', kind: 'vote', title: 'Sample', method: 'plurality', results, batch: 1, options }, ...more];
  writeFileSync(
    agenda,
    JSON.stringify({ sawt: 1, title: 'Sample', languages: ['en'], settings: { admission }, items }),
  );
  const life = new ServerProcess([agenda, '--data', join(scratch, `data-${servers}`)]),
    ready = await life.ready;
  if (!ready) throw new Error(life.stderr);
  try {
    const { code, keys } = ready.workshops[0],
      url = `ws://${ready.listen}/ws/${code}`,
      desk = await connect(url, { role: 'facilitator', key: keys.facilitator }),
      get = (path) =>
        request(ready, `/api/workshops/${code}/${path}`, { key: keys.facilitator }).then((response) => response.json());
    return await use({ url, get, run: (command) => desk.request({ type: 'act', ...command }) });
  } finally {
    await life.end();
  }
}

async function makeCards({ run, get }, count) {
  await run({ do: 'cards', count });
  const hellos = [];
  while (hellos.length < count)
    hellos.push(...(await get(`cards?first=${hellos.length + 1}`)).cards.map(({ code }) => ({ card: code })));
  return hellos;
}

/** Receipt times are taken on another thread, so that the crowd's own reading does not count as the server's delay. */
async function receiptTimes(url, hellos, background) {
  const probe = new Worker(new URL('./receipt_probe.mjs', import.meta.url), {
    workerData: { url, hellos, seconds: SECONDS },
  });
  await once(probe, 'message');
  const [[times]] = await Promise.all([once(probe, 'message'), ...background()]);
  await probe.terminate();
  return times;
}

const questions = (results, enabled) => () =>
  withWorkshop({ results }, async ({ url, run }) => {
    if (enabled) await run({ do: 'questions', mode: 'open' });
    const hello = { questions: enabled },
      phones = await connectMany(url, Array(950).fill(hello)),
      text = 'ما الخطوة الأولى لإنشاء مختبر الفحص، ومن سيتولى تمويله؟',
      asked = await Promise.all(
        phones.slice(0, enabled ? 200 : 0).map((phone, i) => phone.request({ type: 'ask', text: `${text} ${i}` })),
      );
    await run({ do: 'open', item: 'v' });
    await sleep(1000);
    return receiptTimes(url, Array(50).fill(hello), () => [
      paced(100, SECONDS, (i) => phones[i % phones.length].request(ballot(i))),
      paced(enabled ? 100 : 0, SECONDS, (i) =>
        phones[(i * 7) % phones.length].request({ type: 'upvote', question: asked[i % 200].entry, on: true }),
      ),
    ]);
  });

const withoutCards = (clients) => () =>
  withWorkshop({ results: 'hidden', admission: 'cards' }, async (workshop) => {
    const holders = await makeCards(workshop, 50),
      others = await connectMany(workshop.url, Array(clients).fill({}));
    await workshop.run({ do: 'open', item: 'v' });
    const refused = async (i) => {
      const answer = await others[i % clients].send(ballot(i));
      if (answer.reason !== 'card-needed') throw new Error(`a ballot without a card got ${JSON.stringify(answer)}`);
    };
    const times = await receiptTimes(workshop.url, holders, () => [paced(clients, SECONDS, refused)]),
      { ballots } = (await workshop.get('results')).items[0].rounds[0];
    if (ballots !== holders.length) throw new Error(`${ballots} ballots were counted for ${holders.length} cards`);
    return times;
  });

/** Until the log has every join: a plain join is welcomed before it is saved, and a claim after. */
const joins = (admission) => () =>
  withWorkshop({ admission }, async (workshop) => {
    const hellos = admission === 'cards' ? await makeCards(workshop, 2000) : Array(2000).fill({}),
      before = (await workshop.get('results')).entry,
      began = performance.now();
    await connectMany(workshop.url, hellos);
    while ((await workshop.get('results')).entry < before + 2000) await sleep(1);
    return { rate: 2e6 / (performance.now() - began) };
  });

/** One ballot of 500 words that nobody else writes arrives every 80 ms, from each of `writers` in turn. */
const wordCloud = (writers) => () =>
  withWorkshop(
    {
      more: [{ id: 'w', kind: 'vote', title: 'Sample', method: 'words', results: 'live', params: { max_words: 500 } }],
    },
    async ({ url, run }) => {
      const phones = await connectMany(url, Array(writers).fill({})),
        words = (i) => Array.from({ length: 500 }, (_, k) => `word${i}x${k}`);
      for (const item of ['v', 'w']) await run({ do: 'open', item });
      return receiptTimes(url, Array(50).fill({}), () => [
        paced(writers / SECONDS, SECONDS, (i) =>
          phones[i].request({ type: 'cast', item: 'w', round: 1, ballot: { words: words(i) } }),
        ),
      ]);
    },
  );

const upvoting = (results) => ({
  jobs: [questions(results, true), questions(results, false)],
  p99: [`Ballot receipt, p99, 1,000 phones upvoting 200 questions, ${results} results`, '≤ 1.2 x', 'ms'],
});
const rows = {
  live: upvoting('live'),
  hidden: upvoting('hidden'),
  refused: {
    jobs: [withoutCards(2000), withoutCards(0)],
    p50: ["A card holder's receipt, median, while 2,000 clients without cards each vote once a second", '≤ 2 x', 'ms'],
    p99: ['The same, p99', '', 'ms'],
  },
  words: {
    jobs: [wordCloud(100), wordCloud(0)],
    p95: ["Another vote's receipt, p95, while 100 voters each submit 500 distinct words", '≤ 3 x', 'ms'],
  },
  claims: {
    jobs: [joins('cards'), joins('open')],
    rate: ['2,000 cards claimed, against 2,000 ordinary joins', '≥ 0.8 x', '/s'],
  },
};

console.log('| Measure | Target | Ratio | Range | Median | Reference |\n| --- | ---: | ---: | ---: | ---: | ---: |');
for (const name of wanted.length > 0 ? wanted : Object.keys(rows)) {
  if (!rows[name]) throw new Error(`there is no row ${name}; use ${Object.keys(rows).join(', ')}`);
  const { jobs, ...measures } = rows[name],
    pairs = [];
  for (let round = 0; round < Number(rounds); round++) pairs.push([await jobs[0](), await jobs[1]()]);
  for (const [key, [title, goal, unit]] of Object.entries(measures)) {
    const ratios = pairs.map(([first, second]) => first[key] / second[key]),
      range = `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`,
      [ours, reference] = [0, 1].map((side) =>
        median(pairs.map((pair) => pair[side][key])).toLocaleString('en', { maximumSignificantDigits: 3 }),
      );
    console.log(
      `| ${title} | ${goal} | ${median(ratios).toFixed(2)} x | ${range} | ${ours} ${unit} | ${reference} ${unit} |`,
    );
  }
}
