// How the cost of large inputs grows: ./dev bench growth [ROUNDS [ROW ...]]. Each row compares a large job with a
// reference job. The two take turns, and the result is the median of their ratios. Prints a Markdown table.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { need } from '../support/packages.mjs';
import { program, runAsync, scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';

const WebSocket = need('ws');
const [rounds_text = '5', ...wanted] = process.argv.slice(2);
const scratch = scratchFolder().path;
const CODE = '100001';

const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];

function generate(name, ...size) {
  const folder = join(scratch, name);
  execFileSync(join(dirname(program), 'tests/bench/generate_workshops'), [folder, ...size.map(String)]);
  return folder;
}

async function timed(...words) {
  const began = performance.now(),
    { code, stderr } = await runAsync(words);
  if (code !== 0) throw new Error(`sawt ${words.join(' ')} ended with ${code}: ${stderr}`);
  return { ms: performance.now() - began };
}

/** Serves a folder, measures the start, and stops after `use`. */
async function served(folder, use = () => ({})) {
  const life = new ServerProcess(['--data', folder]),
    ready = await life.ready,
    ms = performance.now() - life.started_ms;
  if (!ready) throw new Error(life.stderr);
  const MB = Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${life.child.pid}/status`, 'utf8'))[1]) / 1024,
    more = await use(ready);
  await life.end('SIGTERM');
  return { ms, MB, ready, ...more };
}

/** Equal Shares with add1: 100 voters approve a tenth of the projects each, and the budget pays for a third. */
function budgetCase(projects) {
  let seed = 1;
  const below = (limit) => (seed = (seed * 48271) % 2147483647) % limit;
  const options = Array.from({ length: projects }, (_, index) => `p${index}`),
    costs = Object.fromEntries(options.map((id) => [id, 1000 + below(99000)])),
    budget = Math.round(Object.values(costs).reduce((sum, cost) => sum + cost) / 3),
    ballots = Array.from({ length: 100 }, () => ({ approve: options.filter(() => below(10) === 0) }));
  const file = join(scratch, `budget-${projects}.json`),
    params = { budget, costs, completion: 'add1' };
  writeFileSync(
    file,
    JSON.stringify({ format: 'sawt-count-case/1', method: 'pb_mes', ballot: 'approval', options, params, ballots }),
  );
  return file;
}

async function welcomeSize(ready, compact) {
  const socket = new WebSocket(`ws://${ready.listen}/ws/${CODE}`, 'sawt.1');
  await once(socket, 'open');
  socket.send(
    JSON.stringify({
      type: 'hello',
      role: 'facilitator',
      key: ready.workshops[0].keys.facilitator,
      compact,
      item_deltas: compact,
    }),
  );
  const [text] = await once(socket, 'message');
  socket.terminate();
  return { KB: text.length / 1000 };
}

/** Each prepares its data and returns the two jobs, and for each unit to compare a title and the goal. */
const comparisons = {
  merges() {
    const replay = (folder) => () => timed('export', CODE, '--data', folder);
    return {
      large: replay(generate('merged', 1, 6000, 1, 'merged-ideas')),
      reference: replay(generate('unmerged', 1, 6000, 1, 'ideas')),
      ms: ['Replay 6,000 ideas merged in threes, against no merges', '≤ 2 x'],
    };
  },
  budget() {
    const count = (file) => () => timed('count', file);
    return {
      large: count(budgetCase(200)),
      reference: count(budgetCase(20)),
      ms: ['`pb_mes` with `add1` and 100 ballots: 200 projects, against 20', '≤ 20 x, or 1 s'],
    };
  },
  async start() {
    const [many, few] = [generate('many', 1000, 60, 10), generate('few', 10, 60, 10)];
    for (const folder of [many, few]) await served(folder); // the first start writes the keys and the index
    return {
      large: () => served(many),
      reference: () => served(few),
      ms: ['Start with 1,000 finished workshops, against 10: time', '≤ 2 x'],
      MB: ['The same: peak memory', '≤ 2 x'],
    };
  },
  ready() {
    let count = 0;
    return {
      large: () => served(join(scratch, `new-${++count}`)),
      reference: () => served(join(scratch, `new-${count}`)),
      ms: ['From start to ready with a new data folder, against its second start', '≤ 1 s'],
    };
  },
  async archive() {
    const folder = generate('crowd', 1, 100000, 3),
      log = join(scratch, 'log.jsonl'),
      { ready } = await served(folder);
    await timed('export', CODE, '--data', folder, '-o', log);
    return {
      large: () => timed('export', CODE, '--data', folder, '--format', 'hand-over', '-o', join(scratch, 'all.zip')),
      reference: () => timed('verify', log, '--key', ready.workshops[0].log_key),
      ms: ['ZIP export of 100,000 voters, three votes and two languages, against `sawt verify`', '≤ 6 x'],
    };
  },
  welcome() {
    const folder = generate('long', 1, 60, 200);
    return {
      large: () => served(folder, (ready) => welcomeSize(ready, true)),
      reference: () => served(folder, (ready) => welcomeSize(ready, false)),
      KB: ["The console's `welcome` with 200 votes, against one without `compact`", '≤ 200 KB'],
    };
  },
};

console.log('| Work | Target | Ratio | Median | Reference |\n| --- | ---: | ---: | ---: | ---: |');
for (const name of wanted.length > 0 ? wanted : Object.keys(comparisons)) {
  if (!comparisons[name]) throw new Error(`there is no row ${name}; use ${Object.keys(comparisons).join(', ')}`);
  const { large, reference, ...units } = await comparisons[name](),
    pairs = [];
  for (let round = 0; round < Number(rounds_text); round++) pairs.push([await large(), await reference()]);
  for (const [unit, [title, goal]] of Object.entries(units)) {
    const ratio = median(pairs.map(([first, second]) => first[unit] / second[unit])).toFixed(2),
      [ours, theirs] = [0, 1].map((side) =>
        Math.round(median(pairs.map((pair) => pair[side][unit]))).toLocaleString('en'),
      );
    console.log(`| ${title} | ${goal} | ${ratio} x | ${ours} ${unit} | ${theirs} ${unit} |`);
  }
}
