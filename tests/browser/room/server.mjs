// The real program on a free port, with a data folder of its own. It can be killed like a laptop whose battery fails, and
// started again on the same port with the same data. `kill` and `stop` throw if it printed a sanitizer report or had already ended.

import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { lanName } from '../engines/packages.mjs';
import { failRun, hasSanitizerReport, program, stopSignal } from './program.mjs';

export { program };

export class Server {
  #said = [];

  /** @param {object | null} agenda null: a server without a workshop @param {string[]} [args] more arguments of `sawt serve` */
  static async start(agenda, args = [], build = program) {
    if (!existsSync(build)) throw new Error(`${build} is not built: ./dev build release`);
    const server = new Server();
    server.build = build;
    server.folder = mkdtempSync(join(tmpdir(), 'sawt-browser-'));
    server.args = agenda ? [join(server.folder, 'agenda.json'), ...args] : args;
    if (agenda) writeFileSync(server.args[0], JSON.stringify(agenda));
    server.forget = () => server.child?.kill('SIGKILL');
    process.once('exit', server.forget);
    await server.#run(0);
    return server;
  }

  async #run(port) {
    const words = ['serve', '--data', join(this.folder, 'data'), '--listen', `127.0.0.1:${port}`, ...this.args];
    this.child = spawn(this.build, words, { stdio: ['ignore', 'pipe', 'pipe'] });
    // "close" comes after the last line of output; "exit" may come before it.
    this.ended = new Promise((done) => this.child.once('close', (code, signal) => done({ code, signal })));
    createInterface(this.child.stderr).on('line', (line) => this.#said.push(line));
    const ready = new Promise((done) => {
      createInterface(this.child.stdout).on('line', (line) => {
        if (line.startsWith('ready {')) done(JSON.parse(line.slice(6)));
        this.#said.push(line);
      });
    });
    const early = this.ended.then(({ code, signal }) => {
      throw new Error(`the server ended (${code ?? signal}) before it was ready:\n${this.#said.join('\n')}`);
    });
    this.ready = await Promise.race([ready, early]);
    early.catch(() => {});
    this.port = Number(this.ready.listen.split(':').pop());
    const [workshop] = this.ready.workshops;
    if (workshop) this.knows(workshop);
  }

  /** @param {{code: string, keys: Record<string, string>}} workshop the one that people are in */
  knows({ code, keys }) {
    this.code = code;
    this.keys = keys;
  }

  /** The page that lists the workshops, and makes one. */
  lobby = () => `http://${lanName}:${this.port}/desk#key=${this.ready.admin_key}`;

  workshops = async () => JSON.parse(await this.get('/api/workshops', this.ready.admin_key)).workshops;

  /** What a person opens. `port` is another one where a proxy stands between. */
  address(page, { port = this.port, key, lang } = {}) {
    const query = new URLSearchParams({ ...(lang && { lang }) });
    const base = `http://${lanName}:${port}`;
    const role = { stage: 'stage', desk: 'facilitator', records: 'organiser' }[page];
    const path = role ? `/${page}/${this.code}` : page === 'join' ? '/' : `/${this.code}`;
    return `${base}${path}${query.size ? `?${query}` : ''}${role ? `#key=${key ?? this.keys[role]}` : ''}`;
  }

  async get(path, key) {
    const answer = await fetch(`http://127.0.0.1:${this.port}${path}`, {
      headers: key ? { authorization: `Bearer ${key}` } : {},
    });
    if (!answer.ok) throw new Error(`${path}: ${answer.status} ${await answer.text()}`);
    return Buffer.from(await answer.arrayBuffer()).toString(); // with the byte-order mark, which text() would drop
  }

  log = (form) => this.get(`/api/workshops/${this.code}/log.${form}`, this.keys.organiser);

  results = async () => JSON.parse(await this.get(`/api/workshops/${this.code}/results`, this.keys.organiser));

  /** No chance to write anything more. */
  async kill() {
    this.child.kill('SIGKILL');
    this.#check(await this.ended);
  }

  restart = () => this.#run(this.port);

  async stop() {
    if (!this.child.killed) this.child.kill(stopSignal);
    const how = await this.ended;
    process.removeListener('exit', this.forget);
    rmSync(this.folder, { recursive: true, force: true });
    this.#check(how);
    return how;
  }

  /** @param {{code: number | null, signal: string | null}} how the process ended */
  #check({ code, signal }) {
    const output = this.#said.join('\n');
    if (hasSanitizerReport(output)) failRun('the server printed a sanitizer report', output);
    // `killed` is true only if the test sent a signal while the process was running.
    if (!this.child.killed || (code !== 0 && signal !== 'SIGKILL'))
      failRun(`the server ended unexpectedly (${code ?? signal})`, output);
  }
}
