// The WebSocket client: a plain connection, a facilitator, and a voter who reconnects.

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';

import { openSocketChannel } from '../../web/shared/channel.js';
import { hostOf } from './http.mjs';
import { need } from './packages.mjs';
import { random } from './random.mjs';
import { timeLimit } from './time_limit.mjs';
import { until } from './until.mjs';

/** How long the server waits for the first request on a connection. */
const HEAD_TIMEOUT_MS = 5000;

/** @typedef {import('./http.mjs').Target & {code: string}} Workshop */

const WebSocket = need('ws');

export const newId = () => randomBytes(12).toString('hex');

/** One WebSocket, and every message that it has received. A voter's follows the item on the projector, as a phone does. */
export class Connection {
  messages = [];
  /** @type {((message: any) => void) | undefined} */
  onMessage;
  socket;
  #taken = new WeakSet();
  #channel;
  /** @type {string | undefined} undefined until a voter is welcomed */
  #followed;

  /**
   * Opens a socket and sends the hello, if there is one. It does not wait for a reply.
   * @param {Workshop} workshop
   * @param {object} [hello]
   * @param {{search?: string, headers?: object, follows?: boolean, encrypts?: boolean}} [options] `search` is the query of the URL, with its "?"
   */
  static async open(workshop, hello, { search = '', headers, follows = true, encrypts = false } = {}) {
    const connection = new Connection(),
      began = performance.now(),
      url = `ws://${hostOf(workshop)}/ws/${workshop.code}${encrypts ? `?box&${search.slice(1)}` : search}`,
      socket = new WebSocket(url, 'sawt.1', { perMessageDeflate: false, headers });
    connection.socket = socket;
    /** @type {Promise<number>} the close code */
    connection.closed = new Promise((resolve) => socket.on('close', resolve));
    socket.on('error', () => {}); // "close" follows
    socket.on('message', (frame, is_binary) => {
      const message = JSON.parse(is_binary ? connection.#channel.decrypt(frame) : frame);
      if (follows) connection.#followProjector(message);
      connection.messages.push(message);
      connection.onMessage?.(message);
    });
    try {
      await once(socket, 'open');
    } catch (error) {
      // A test that renders pages can be too busy to send its request before the server stops waiting for one.
      if (error.code !== 'ECONNRESET' || performance.now() - began < HEAD_TIMEOUT_MS) throw error;
      return Connection.open(workshop, hello, { search, headers, follows, encrypts });
    }
    if (encrypts) connection.#channel = openSocketChannel((await connection.next(({ type }) => type === 'key')).public);
    if (hello) connection.send({ type: 'hello', ...hello });
    return connection;
  }

  #followProjector({ type, role, workshop, stage }) {
    if (type === 'welcome' && role === 'voter') this.#followed = ''; // a hello ends the following
    const item = (type === 'welcome' ? workshop?.stage : type === 'change' && stage)?.item;
    if (this.#followed === undefined || !item || item === this.#followed) return;
    this.#followed = item;
    this.send({ type: 'follow', item });
  }

  /** Does nothing once the socket has closed. @param {object | string} message a string is sent as it is */
  send(message) {
    const text = typeof message === 'string' ? message : JSON.stringify(message);
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(this.#channel?.encrypt(text) ?? text);
  }

  /** Polls for the first matching message, which may have arrived already. @param {string} what for the error */
  waitFor = (what, matches) => until(what, () => this.messages.find(matches));

  /** The first matching message that no earlier call has returned, as soon as it arrives. Throws if the socket closes first. */
  async next(matches = () => true, timeout_ms = 30_000) {
    const signal = AbortSignal.timeout(timeLimit(timeout_ms));
    for (;;) {
      const found = this.messages.find((message) => !this.#taken.has(message) && matches(message));
      if (found) {
        this.#taken.add(found);
        return found;
      }
      if (this.socket.readyState === WebSocket.CLOSED)
        throw new Error(`the socket closed after ${JSON.stringify(this.messages.at(-1))}`);
      await Promise.race([once(this.socket, 'message', { signal }), this.closed]);
    }
  }

  /** Sends a message with a new id. @returns {Promise<object>} the receipt or refusal */
  request(message) {
    const id = newId();
    this.send({ ...message, id });
    return this.next((reply) => reply.id === id);
  }

  /** Casts a ballot in round 1. @returns {Promise<object>} the receipt or refusal */
  cast = (item, ballot) => this.request({ type: 'cast', item, round: 1, ballot });

  close = () => this.socket.close(1000);
}

/** Opens a connection, by default as a voter, and waits for its `welcome`. @type {typeof Connection.open} */
export async function connect(workshop, hello, options) {
  const connection = await Connection.open(workshop, { role: 'voter', ...hello }, options);
  connection.welcome = await connection.next(({ type }) => type === 'welcome');
  return connection;
}

export class Facilitator {
  /** @param {import('./http.mjs').Workshop} workshop @param {'facilitator' | 'stage'} [role] "stage" gets the projector's messages */
  static async open(workshop, role = 'facilitator') {
    const facilitator = new Facilitator(),
      connection = await Connection.open(workshop, { role, key: workshop.keys[role] });
    facilitator.connection = connection;
    facilitator.welcome = await connection.waitFor(`a welcome for the ${role}`, ({ type }) => type === 'welcome');
    return facilitator;
  }

  /** Throws if the command is refused. @param {string} command @param {object} [fields] @returns {Promise<object>} the receipt */
  async act(command, fields = {}) {
    const id = newId();
    this.connection.send({ type: 'act', id, do: command, ...fields });
    const reply = await this.connection.waitFor(`a reply to ${command}`, (message) => message.id === id);
    if (reply.type === 'refused')
      throw new Error(
        `${command} was refused: ${reply.reason} ${reply.detail ?? ''} ${reply.text}${fields.item ? ` (item ${fields.item})` : ''}`,
      );
    return reply;
  }

  close = () => this.connection.close();
}

/**
 * A voter who reconnects, and resends every ballot until it has a receipt.
 * `receipts` has the first receipt for each id, and `conflicting_receipts` any later one that differs from it.
 */
export class Voter {
  receipts = new Map();
  conflicting_receipts = [];
  refusals = [];
  connections = 0;
  #pending = new Map();
  #stopped = false;

  /** @param {Workshop} server @param {string | null} group @param {string} [key] of a shared tablet */
  constructor(server, group, key) {
    Object.assign(this, { server, group, key });
  }

  async start() {
    this.#stayConnected();
    await until('a welcome for the voter', () => this.token);
  }

  async #stayConnected() {
    while (!this.#stopped) {
      try {
        const connection = await Connection.open(this.server, {
          role: 'voter',
          lang: 'en',
          ...(this.group && { group: this.group }),
          ...(this.token ? { token: this.token } : this.key && { key: this.key }),
        });
        this.connection = connection;
        this.connections += 1;
        connection.onMessage = (message) => this.#receive(message);
        connection.messages.forEach((message) => this.#receive(message));
        await connection.closed;
      } catch {
        // The server is down. Try again.
      }
      await new Promise((resolve) => setTimeout(resolve, 20 + 80 * random())); // with jitter, like the page
    }
  }

  #receive(message) {
    if (message.type === 'welcome') {
      this.token = message.you.token;
      this.connection.welcome = message;
      for (const cast of this.#pending.values()) this.connection.send(cast);
    } else if (message.type === 'receipt' && message.id) {
      const first = this.receipts.get(message.id);
      if (!first) this.receipts.set(message.id, message);
      else if (first.entry !== message.entry || first.leaf !== message.leaf) this.conflicting_receipts.push(message);
      this.#pending.delete(message.id);
    } else if (message.type === 'refused' || message.type === 'bye') {
      this.refusals.push(message);
      if (message.retry) this.connection.send(this.#pending.get(message.id));
    }
  }

  /** Does not wait for the receipt. @returns {string} the ballot's id */
  cast(item, ballot, { round = 1, id = newId() } = {}) {
    const message = { type: 'cast', id, item, round, ballot };
    this.#pending.set(id, message);
    // Before the welcome, this ballot would overtake older ones that are waiting to be sent again.
    if (this.connection?.welcome) this.connection.send(message);
    return id;
  }

  /** For named votes. It applies to all later ballots. @param {string} name */
  setName(name) {
    this.connection.send({ type: 'hello', role: 'voter', token: this.token, name });
  }

  settled = () => until('every ballot has its receipt', () => this.#pending.size === 0, { timeoutMs: 60_000 });

  stop() {
    this.#stopped = true;
    this.connection?.close();
  }
}
