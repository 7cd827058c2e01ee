// One of the two workshops of a comparison: its connections, and what it answers with random values made comparable.

import { cpSync, rmSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { join } from 'node:path';

import { unzipped } from '../plan/word_file.mjs';
import { Connection } from '../support/client.mjs';

const agent = new Agent({ keepAlive: true });

/** What may differ between any two runs. Pseudonyms are renamed instead, so that a link between them still shows. */
const RANDOM = [
  [/\b\d{13}\b/g, 'TIME'],
  [/\b[0-9A-Z]{4}-[0-9A-Z]{4}\b/g, 'CHECK-CODE'],
  [/\b[0-9a-f]{32,}\b/g, 'HASH'],
  [/[\w+/-]{43,}={0,2}/g, 'BYTES'],
  [/("id\\?":\\?")[\w-]{22}\\?"/g, '$1NONCE"'], // of a command that came by HTTP
  [/'(?=pseudonym)/g, ''], // CSV files quote a name that starts with a hyphen
  [/"(salt|once|number)":"[^"]*"/g, '"$1":"NONCE"'],
  [/"questions":\{"entry":\d+/g, '"questions":{'], // when that snapshot was cached
];

/** Fonts and pictures, which are long and do not depend on the secrets. */
const EMBEDDED_FILE = /(;base64,)[\w+/]*/g;

/** @param {Buffer} bytes @returns {string} with archives unpacked */
export function textOf(bytes) {
  if (bytes.toString('latin1', 0, 2) !== 'PK') return bytes.toString().replace(EMBEDDED_FILE, '$1');
  return [...unzipped(bytes)].map(([name, file]) => `${name}\n${textOf(file)}`).join('\n');
}

/**
 * Gives the second server a copy of the first one's data, so that codes, keys and cards are the same in both.
 * @param {import('../support/server.mjs').Server[]} servers
 */
export async function copyData(servers) {
  await Promise.all(servers.map((server) => server.kill()));
  const [original, copy] = servers.map(({ folder }) => join(folder, 'data'));
  rmSync(copy, { recursive: true });
  cpSync(original, copy, { recursive: true });
  await Promise.all(servers.map((server) => server.restart()));
}

export class World {
  /** @type {Map<string, string>} */
  #pseudonyms = new Map();
  /** @type {Connection[]} */
  #lines = [];

  /** @param {number} index 0 or 1 @param {number} port @param {{code: string, keys: Record<string, string>, links?: Record<string, string>}} workshop `links` has keys and tokens by audience */
  constructor(index, port, { code, keys, links = {} }) {
    Object.assign(this, { index, port, code, keys, links });
  }

  /** @param {object} hello @param {string} [token] of a watch link @returns {Promise<Connection>} once it is welcome */
  async connect(hello, token) {
    const line = await Connection.open(token ? { port: this.port, code: `watch/${token}` } : this, hello);
    this.#lines.push(line);
    line.welcome = line.messages.find(({ type }) => type === 'welcome') ?? (await this.#reply(line, 'welcome'));
    return line;
  }

  /** @param {Connection} line @param {{type: string, id?: string}} message @returns {Promise<any>} the server's answer */
  ask(line, message) {
    const answer = this.#reply(line, { hello: 'welcome' }[message.type] ?? message.type, message.id);
    line.send(message);
    return answer;
  }

  #reply(line, type, id) {
    return new Promise((done, failed) => {
      line.onMessage = (message) => {
        if (message.type === 'bye') failed(new Error(`the server closed a connection: ${message.reason}`));
        if (id ? message.id === id : message.type === type || message.type === 'refused') done(message);
      };
    });
  }

  /**
   * @param {string} method @param {string} path with CODE for the join code
   * @param {{key?: string, cookie?: string, body?: object}} [options]
   * @returns {Promise<{status: number, text: string, is_file: boolean}>}
   */
  http(method, path, { key, cookie, body } = {}) {
    const headers = {
      'accept-language': 'en',
      ...(key && { authorization: `Bearer ${key}` }),
      ...(cookie && { cookie }),
    };
    const target = { host: '127.0.0.1', port: this.port, path: this.#filled(path.replace('CODE', this.code)) };
    return new Promise((done, failed) => {
      request({ ...target, method, headers, agent }, async (answer) =>
        done({
          status: answer.statusCode,
          is_file: 'content-disposition' in answer.headers,
          text: textOf(Buffer.concat(await answer.toArray())),
        }),
      )
        .on('error', failed)
        .end(body && this.#filled(JSON.stringify(body)));
    });
  }

  #filled = (text) => text.replace(/\bTOKEN\b/, this.links.spare);

  /** The entries that an organiser can download. Their pseudonyms get names in the order of the log. */
  async readLog() {
    const { text } = await this.http('GET', '/api/workshops/CODE/log.jsonl', { key: this.keys.organiser });
    const entries = text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    for (const name of entries.flatMap(({ voter, id }) => [voter, id]))
      if (/^[\w-]{22}$/.test(name) && !this.#pseudonyms.has(name))
        this.#pseudonyms.set(name, `pseudonym${this.#pseudonyms.size}`);
    return entries;
  }

  /** @param {string} text @returns {string} */
  comparable(text) {
    const renamed = text
      .replace(/(?<![\w-])[\w-]{22}(?![\w-])/g, (name) => this.#pseudonyms.get(name) ?? name)
      // The server sorts these by their random names.
      .replace(/pseudonym\d+(?:[^\w\n]{1,6}pseudonym\d+)+/g, (list) =>
        list
          .match(/pseudonym\d+/g)
          .sort()
          .join(' '),
      );
    return RANDOM.reduce((masked, [pattern, name]) => masked.replace(pattern, name), renamed);
  }

  close = () => this.#lines.forEach((line) => line.close());
}
