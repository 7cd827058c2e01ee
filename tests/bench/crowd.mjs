// Thousands of simulated phones that behave like the page: each votes once, and then follows the result. They use plain sockets and
// parse only their answers, because a WebSocket library would take more processor time than the server under test.

import { connect } from 'node:net';

import { until } from '../support/until.mjs';
import { paced } from './phones.mjs';

const PING = 9;
const PONG = 10;
const ANSWER = /^\{"type":"(welc|rece|refu|bye)/;
const readBuffer = Buffer.alloc(1 << 16);

/** With a mask of zeros. */
function frameOf(payload, opcode = 1) {
  const { length } = payload,
    size = length < 126 ? [0x80 | length] : [0x80 | 126, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([0x80 | opcode, ...size, 0, 0, 0, 0]), payload]);
}

/** Where the payload of the frame at `at` starts and ends, or null if the frame is incomplete. */
function payloadAt(bytes, at) {
  const size = bytes[at + 1],
    start = at + (size === 127 ? 10 : size === 126 ? 4 : 2);
  if (start > bytes.length) return null;
  const end = start + (size === 127 ? bytes.readUInt32BE(at + 6) : size === 126 ? bytes.readUInt16BE(at + 2) : size);
  return end > bytes.length ? null : { start, end };
}

class Client {
  /** How many messages it has received besides answers. */
  broadcasts = 0;
  #socket;
  #hello;
  #unread = null;
  #answer;

  constructor({ listen, code, localAddress }, hello) {
    this.#hello = { type: 'hello', ...hello };
    this.welcomed = this.#nextAnswer();
    this.#socket = connect({
      host: '127.0.0.1',
      port: Number(listen.split(':').pop()),
      localAddress,
      noDelay: true,
      onread: { buffer: readBuffer, callback: (size) => this.#read(readBuffer.subarray(0, size)) },
    });
    this.#socket.on('error', () => {}).on('close', () => this.#answer({ type: 'closed' }));
    this.#socket.write(
      `GET /ws/${code} HTTP/1.1\r\nHost: ${listen}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n` +
        `Sec-WebSocket-Version: 13\r\nSec-WebSocket-Protocol: sawt.1\r\nSec-WebSocket-Key: ${'A'.repeat(22)}==\r\n\r\n`,
    );
  }

  #nextAnswer = () => new Promise((resolve) => (this.#answer = resolve));

  #read(chunk) {
    const bytes = this.#unread ? Buffer.concat([this.#unread, chunk]) : chunk;
    let at = 0;
    if (this.#hello && bytes.includes('\r\n\r\n')) {
      at = bytes.indexOf('\r\n\r\n') + 4;
      this.send(this.#hello);
      this.#hello = null;
    }
    for (let frame; !this.#hello && (frame = payloadAt(bytes, at)); at = frame.end) {
      const { start, end } = frame;
      if ((bytes[at] & 0x0f) === PING) this.#socket.write(frameOf(bytes.subarray(start, end), PONG));
      else if (ANSWER.test(bytes.toString('latin1', start, start + 13)))
        this.#answer(JSON.parse(bytes.toString('utf8', start, end)));
      else this.broadcasts++;
    }
    this.#unread = at < bytes.length ? Buffer.from(bytes.subarray(at)) : null;
  }

  send(message) {
    this.#socket.write(frameOf(Buffer.from(JSON.stringify(message))));
  }

  /** One at a time. Throws unless the answer is a receipt. */
  async request(message) {
    this.send(message);
    const answer = this.#socket.destroyed ? { type: 'closed' } : await this.#nextAnswer();
    if (answer.type !== 'receipt') throw new Error(`${message.type} got no receipt: ${JSON.stringify(answer)}`);
    return answer;
  }

  close = () => this.#socket.destroy();
}

/** Tries again while the server says that it is busy. @param {{listen: string, code: string}} workshop */
export const join = (workshop, hello) =>
  until('a welcome', async () => {
    const client = new Client(workshop, hello),
      { type } = await client.welcomed;
    if (hello.role === 'voter') client.welcomed = null; // thousands of them would slow the garbage collector
    if (type === 'welcome') return client;
    client.close();
    return null;
  });

/** @param {{listen: string, code: string}} workshop @param {number} count @param {string[]} groups which they fill in turn */
export async function joinPhones(workshop, count, groups) {
  const phones = [];
  while (phones.length < count) {
    const batch = Array.from({ length: Math.min(50, count - phones.length) }, (_, i) =>
      join(workshop, {
        role: 'voter',
        on_demand: true, // with these two, release 0.9.0, the benchmark's reference, treats it as its own page
        since: 0,
        group: groups[(phones.length + i) % groups.length],
      }),
    );
    phones.push(...(await Promise.all(batch)));
  }
  return phones;
}

/** The phones vote in the order given, at a steady rate. @returns {Promise<number[]>} each one's milliseconds until its receipt */
export function voteOnce(phones, { item, seconds, ballotOf }) {
  return paced(phones.length / seconds, seconds, async (i) => {
    const began = performance.now(),
      receipt = phones[i].request({ type: 'cast', id: `ballot-${i}`, item, round: 1, ballot: ballotOf(i) });
    phones[i].send({ type: 'follow', item });
    await receipt;
    return performance.now() - began;
  });
}
