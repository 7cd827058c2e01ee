// The encrypted channel between a page and the server, by NaCl's crypto_box. Browsers offer their own cryptography only over HTTPS, and
// a venue's laptop is reached by plain HTTP. A box is a random nonce, followed by the encrypted and padded text.
// server/auth/channel.hpp is the server's side.

import nacl from 'tweetnacl';

import { fromBase64, joinedBytes, toBase64 } from './bytes.js';

const { box } = nacl;
const PADDING_STEP = 256;
const PADDING_MARK = 0x80; // followed by zeros, as in ISO/IEC 7816-4

/** @typedef {ReturnType<typeof openSocketChannel>} SocketChannel */
/** @typedef {{number: string, public: string}} Offer the server's public key, and a number that is valid for one request */
/**
 * @typedef {object} Extras
 * @property {number} [spare_bytes] the body is padded as if it were so much longer
 * @property {Offer|null} [offer] saves a round trip
 * @property {(next: Offer) => void} [onOffer]
 */

/** Made when it is first needed, because an old phone takes a moment. @type {nacl.BoxKeyPair|undefined} */
let own_keys;
/** The server keeps its key for requests until it restarts. @type {{server_key: string, channel: ReturnType<typeof openChannel>}|undefined} */
let for_requests;

/** @param {string|Uint8Array} content */
const bytesOf = (content) => (typeof content === 'string' ? new TextEncoder().encode(content) : content);

/** @param {string} server_key in base64 */
function openChannel(server_key) {
  const { publicKey, secretKey } = (own_keys ??= box.keyPair()),
    shared_key = box.before(fromBase64(server_key) ?? new Uint8Array(), secretKey);
  return {
    public_key: publicKey,
    /** @param {string|Uint8Array} content */
    encrypt(content, spare_bytes = 0) {
      const bytes = bytesOf(content),
        padded = new Uint8Array((Math.floor((bytes.length + spare_bytes) / PADDING_STEP) + 1) * PADDING_STEP),
        nonce = nacl.randomBytes(box.nonceLength);
      padded.set(bytes);
      padded[bytes.length] = PADDING_MARK;
      return joinedBytes([nonce, box.after(padded, nonce, shared_key)]);
    },
    /** Throws if the box was altered. @param {ArrayBuffer} received */
    decrypt(received) {
      const bytes = new Uint8Array(received),
        padded = box.open.after(bytes.subarray(box.nonceLength), bytes.subarray(0, box.nonceLength), shared_key);
      if (!padded) throw new Error('the box cannot be decrypted');
      return padded.slice(0, padded.lastIndexOf(PADDING_MARK));
    },
  };
}

/** The channel of one WebSocket. @param {string} server_key from the socket's first message */
export function openSocketChannel(server_key) {
  const channel = openChannel(server_key);
  let has_sent_key = false;
  return {
    /** @param {string} text @param {number} [spare_bytes] it is padded as if it were so much longer */
    encrypt(text, spare_bytes) {
      const start = has_sent_key ? [] : [channel.public_key];
      has_sent_key = true;
      return joinedBytes([...start, channel.encrypt(text, spare_bytes)]);
    },
    /** Throws if the frame was altered. @param {ArrayBuffer} frame */
    decrypt: (frame) => new TextDecoder().decode(channel.decrypt(frame)),
  };
}

/**
 * Like `fetch`, with the credential, the body and the response encrypted. The URL and downloaded files are not.
 * @param {string} credential what a script would send as its bearer token
 * @param {string} url @param {RequestInit} [init] its body is a text or bytes @param {Extras} [extras]
 */
export async function fetchEncrypted(credential, url, init = {}, { spare_bytes, offer, onOffer } = {}) {
  const { origin, pathname, search } = new URL(url, globalThis.location?.origin);
  /** @type {Offer} */
  const { number, public: server_key } =
    offer ?? (await (await fetch(`${origin}/api/number`, { cache: 'no-store', signal: init.signal })).json());
  if (for_requests?.server_key !== server_key) for_requests = { server_key, channel: openChannel(server_key) };
  const { channel } = for_requests,
    body = init.body ? channel.encrypt(/** @type {string|Uint8Array} */ (init.body), spare_bytes) : undefined,
    body_nonce = body ? toBase64(body.subarray(0, box.nonceLength)) : '',
    head = [number, init.method ?? 'GET', pathname + search, body_nonce, credential].join('\n'),
    Authorization = `Box ${toBase64(joinedBytes([channel.public_key, channel.encrypt(head)]))}`;
  const response = await fetch(url, { cache: 'no-store', ...init, body, headers: { ...init.headers, Authorization } });

  const next = response.headers.get('Sawt-Number'),
    type = response.headers.get('Sawt-Content-Type');
  if (next) onOffer?.({ number: next, public: server_key });
  if (type === null) return response;
  const content = channel.decrypt(await response.arrayBuffer()),
    headers = new Headers(response.headers);
  headers.set('Content-Type', type);
  headers.set('Content-Length', String(content.length));
  return new Response(content, { status: response.status, headers });
}
