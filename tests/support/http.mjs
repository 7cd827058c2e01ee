// The HTTP client.

import assert from 'node:assert/strict';

/** @typedef {{port: number} | {listen: string}} Target such as a Server, or the ready line of a ServerProcess */
/** @typedef {Target & {code: string, keys: Record<string, string>}} Workshop */

/** @param {Target} target */
export const hostOf = ({ port, listen }) => (port ? `127.0.0.1:${port}` : listen);

/**
 * @param {Target} target
 * @param {string} path
 * @param {{key?: string, method?: string, body?: string | Buffer, headers?: object}} [options] a body makes POST the default
 */
export const request = (target, path, { key, body, method = body === undefined ? 'GET' : 'POST', headers } = {}) =>
  fetch(`http://${hostOf(target)}${path}`, {
    method,
    body,
    headers: { ...(key && { authorization: `Bearer ${key}` }), ...headers },
  });

/** Uses a new connection, so it is safe across restarts. @returns {Promise<{status: number, text: string}>} */
export async function get(target, path, key) {
  const response = await request(target, path, { key, headers: { connection: 'close' } });
  return { status: response.status, text: await response.text() };
}

const encode = (body) => (Buffer.isBuffer(body) ? body : JSON.stringify(body));

/** Calls a route of a workshop, by default as its facilitator. A body is posted as JSON. @param {Workshop} workshop */
export const call = (workshop, route, body, { key = workshop.keys.facilitator, language = 'en' } = {}) =>
  request(workshop, `/api/workshops/${workshop.code}/${route}`, {
    key,
    body: encode(body),
    headers: { 'accept-language': language },
  });

/** The JSON of a workshop's route, which must answer with 200. @param {Workshop} workshop */
export async function readJson(workshop, route, options) {
  const response = await call(workshop, route, undefined, options),
    text = await response.text();
  assert.equal(response.status, 200, `${route}: ${text}`);
  return JSON.parse(text);
}

/** Calls a route under /api with the admin key of a ready line. A body is posted as JSON, unless it is a Buffer. */
export const admin = (ready, route, body) =>
  request(ready, `/api/${route}`, { key: ready.admin_key, body: encode(body), headers: { 'accept-language': 'en' } });

/** Creates a workshop from an agenda or a copy request. @returns {Promise<Workshop>} */
export async function create(ready, body) {
  const response = await admin(ready, 'workshops', body),
    text = await response.text();
  assert.equal(response.status, 201, text);
  return { listen: ready.listen, ...JSON.parse(text) };
}

/** @param {Response | Promise<Response>} pending @returns {Promise<[number, string | undefined]>} the status and any error's reason */
export async function outcome(pending) {
  const response = await pending;
  return [response.status, (await response.json()).error?.reason];
}
