// Starts `sawt serve` on a free port. Most tests want Server. ServerProcess is for those that manage the data folder themselves,
// or expect the program to fail.

import assert from 'node:assert/strict';
import { join } from 'node:path';

import { writeAgenda } from './agenda.mjs';
import { request } from './http.mjs';
import { lanName } from './packages.mjs';
import { failRun, hasSanitizerReport, ProgramProcess, scratchFolder, stopSignal } from './program.mjs';

/** One run of `sawt serve`, which prints its keys unless `env` clears SAWT_PRINT_KEYS. The caller judges how it ends. */
export class ServerProcess extends ProgramProcess {
  /**
   * @param {string[]} args
   * @param {{env?: object, build?: string, listen?: string, threads?: number | null}} [options] `threads` applies unless `args` set
   *   them; null leaves the choice to the program
   */
  constructor(args, { listen = '127.0.0.1:0', threads = 2, env, build } = {}) {
    const thread_args = threads === null || args.includes('--threads') ? [] : ['--threads', String(threads)];
    super(['serve', '--listen', listen, ...thread_args, ...args], { env: { SAWT_PRINT_KEYS: 'true', ...env }, build });
    /** The parsed ready line, or null if the process ended without one. */
    this.ready = new Promise((resolve) => {
      const findReadyLine = () => {
        const line = this.stdout.match(/^ready (\{.*\})\r?\n/m);
        if (!line) return;
        this.child.stdout.off('data', findReadyLine);
        resolve(JSON.parse(line[1]));
      };
      this.child.stdout.on('data', findReadyLine);
      this.ended.then(() => resolve(null));
    });
  }

  /** The name of `stderr` in the frozen client of tests/releases. */
  get said() {
    return this.stderr;
  }
}

/** The first workshop of a ready line, as the functions of http.mjs and client.mjs take it. */
export const firstWorkshop = (ready) => ({ listen: ready.listen, ...ready.workshops[0] });

/**
 * Starts a ServerProcess, requires it to become ready, and kills it at the end of the test.
 * @param {Pick<import('node:test').TestContext, 'after'>} t
 * @param {string[]} args
 * @param {ConstructorParameters<typeof ServerProcess>[1]} [options]
 */
export async function startProcess(t, args, options) {
  const server = new ServerProcess(args, options);
  t.after(() => server.end());
  const ready = await server.ready;
  assert.ok(ready, server.stderr);
  return { server, ready, workshop: firstWorkshop(ready) };
}

/**
 * A server with its own temporary folder. It can be killed, and restarted on the same port with the same data. `kill` and `stop`
 * throw if it printed a sanitizer report or had already ended.
 */
export class Server {
  /** @type {ServerProcess[]} */
  #runs = [];
  #scratch = scratchFolder();
  #args;
  #build;
  folder = this.#scratch.path;
  port = 0;

  /** @param {object | null} agenda null for no workshop @param {string[]} [args] of `sawt serve` @param {string} [build] */
  static async start(agenda, args = [], build) {
    const server = new Server();
    const files = agenda ? [writeAgenda(server.folder, agenda)] : [];
    server.#args = ['--data', join(server.folder, 'data'), ...files, ...args];
    server.#build = build;
    await server.restart();
    return server;
  }

  async restart() {
    const run = new ServerProcess(this.#args, { build: this.#build, listen: `127.0.0.1:${this.port}`, threads: null });
    this.#runs.push(run);
    this.child = run.child;
    this.ended = run.ended;
    const ready = await run.ready;
    if (!ready) {
      const { code, signal } = await run.ended;
      throw new Error(`the server ended (${code ?? signal}) before it was ready:\n${this.#output()}`);
    }
    this.ready = ready;
    this.port = Number(ready.listen.split(':').pop());
    if (ready.workshops.length > 0) this.useWorkshop(ready.workshops[0]);
  }

  /** @param {{code: string, keys: Record<string, string>}} workshop the one that clients and the other methods address */
  useWorkshop({ code, keys }) {
    this.code = code;
    this.keys = keys;
  }

  startPageUrl = () => `http://${lanName}:${this.port}/desk#key=${this.ready.admin_key}`;

  workshops = async () => JSON.parse(await this.get('/api/workshops', this.ready.admin_key)).workshops;

  /** The URL of a page, for a browser. `port` can name a proxy. */
  address(page, { port = this.port, key, lang } = {}) {
    const query = new URLSearchParams({ ...(lang && { lang }) });
    const base = `http://${lanName}:${port}`;
    const role = { stage: 'stage', desk: 'facilitator', records: 'organiser' }[page];
    const path = role ? `/${page}/${this.code}` : page === 'join' ? '/' : `/${this.code}`;
    return `${base}${path}${query.size ? `?${query}` : ''}${role ? `#key=${key ?? this.keys[role]}` : ''}`;
  }

  /** The body of a request that must succeed. */
  async get(path, key) {
    const response = await request(this, path, { key });
    if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`);
    return Buffer.from(await response.arrayBuffer()).toString(); // with the byte-order mark, which text() would drop
  }

  /** A route of the workshop, read as its organiser. */
  read = (route) => this.get(`/api/workshops/${this.code}/${route}`, this.keys.organiser);

  log = (format) => this.read(`log.${format}`);

  results = async () => JSON.parse(await this.read('results'));

  async kill() {
    this.child.kill('SIGKILL');
    this.#check(await this.ended);
  }

  /** Stops the server and deletes its folder. */
  async stop() {
    if (!this.child.killed) this.child.kill(stopSignal);
    const exit = await this.ended;
    this.#scratch.remove();
    this.#check(exit);
    return exit;
  }

  #output = () => this.#runs.map(({ stdout, stderr }) => stdout + stderr).join('');

  /** @param {{code: number | null, signal: string | null}} exit */
  #check({ code, signal }) {
    const output = this.#output();
    if (hasSanitizerReport(output)) failRun('the server printed a sanitizer report', output);
    // `killed` is true only if the test sent a signal while the process was running.
    if (!this.child.killed || (code !== 0 && signal !== 'SIGKILL'))
      failRun(`the server ended unexpectedly (${code ?? signal})`, output);
  }
}
