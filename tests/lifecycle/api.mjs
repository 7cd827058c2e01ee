// The HTTP API of a test server.

import assert from 'node:assert/strict';

/** A body makes it a POST. */
export async function request(running, path, key, body) {
  const answer = await fetch(`http://127.0.0.1:${running.port}/api/workshops${path}`, {
    headers: { authorization: `Bearer ${key}`, 'accept-language': 'en' },
    ...(body !== undefined && { method: 'POST', body: JSON.stringify(body) }),
  });
  return { status: answer.status, body: await answer.json() };
}

/** The result serves as a server for Facilitator and Voter. */
export async function create(running, body) {
  const made = await request(running, '', running.ready.admin_key, body);
  assert.equal(made.status, 201, JSON.stringify(made.body));
  return { port: running.port, ...made.body };
}

export async function download(workshop, query = '') {
  const { status, body } = await request(workshop, `/${workshop.code}/agenda.json${query}`, workshop.keys.facilitator);
  assert.equal(status, 200, JSON.stringify(body));
  return body;
}

export const outcome = ({ status, body }) => [status, body.error?.reason];
