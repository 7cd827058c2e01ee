// A cell is one measurement: a server is started in an empty folder, phones come, something happens for some seconds, and both are gone again.
// Tables and goals name the cells they need; each cell runs once a round, whoever needs it, and the rounds are interleaved (A B C, A B C, …), so
// that what the machine does besides meets all of them alike.

import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { contenders, loadProgram } from './contenders.mjs';
import { lossesIn, LostBallots } from './losses.mjs';
import { kept } from './servers.mjs';

/** @typedef {{id: string, contender: string, bytes: number, serve: object, load: object, build?: import('./builds.mjs').Build}} cell */

const words = (options) =>
  Object.entries(options).flatMap(([name, value]) => (value === true ? [name] : [name, String(value)]));

/** @returns {cell} `load`: what the phones do, as options of sawt-load; `serve`: what Sawt is told besides */
export const cell = (contender, load, { bytes = 300, serve = {} } = {}) => ({
  id: [contender, bytes, ...words(serve), ...words(load)].join(' '),
  contender,
  bytes,
  serve,
  load,
});

// Sawt sends the phones of a large room a tally every 1.2 seconds, so every server is measured at just under that rate.
// Fewer phones are watched for longer, so that each cell has enough deliveries to tell their cost.
export const fanOut = (contender, phones) =>
  cell(contender, { '--phones': phones, '--tallies-per-s': 0.8, '--seconds': phones < 5000 ? 30 : 15 });

function figuresOf(words) {
  return new Promise((done, fail) => {
    const child = kept(spawn(loadProgram, words, { stdio: ['ignore', 'pipe', 'pipe'] }));
    let out = '',
      said = '';
    child.stdout.setEncoding('utf8').on('data', (text) => (out += text));
    child.stderr.setEncoding('utf8').on('data', (text) => (said += text));
    child.once('error', fail);
    child.once('close', (code) => {
      if (code !== 0 && !out) fail(new Error(`sawt-load ended with ${code}: ${said}`));
      else done(JSON.parse(out));
    });
  });
}

/** @template T @param {(folder: string) => Promise<T>} work */
export async function inScratchFolder(work) {
  const folder = mkdtempSync(join(tmpdir(), 'sawt-bench-'));
  const tidy = () => rmSync(folder, { recursive: true, force: true });
  process.once('exit', tidy);
  try {
    return await work(folder);
  } finally {
    tidy();
    process.removeListener('exit', tidy);
  }
}

/**
 * @param {cell} one
 * @param {number} share of its phones
 * @returns {Promise<object>} the figures of sawt-load
 */
export async function run(one, share = 1) {
  if (one.measure) return one.measure(share);
  const load = { ...one.load, '--phones': Math.ceil(one.load['--phones'] * share) };
  return inScratchFolder(async (folder) => {
    const server = await contenders[one.contender].begin(folder, one);
    try {
      const figures = await figuresOf([...server.words, '--server-pid', String(server.pid), ...words(load)]);
      if (!figures.coming.all_came) throw new Error('not all phones could come in');
      if (lossesIn(figures) > 0)
        throw new LostBallots(`${lossesIn(figures)} were unanswered, lost, moved or counted twice`);
      return figures;
    } catch (error) {
      error.message += `\n${server.said()}`;
      throw error;
    } finally {
      await server.stop();
    }
  });
}
