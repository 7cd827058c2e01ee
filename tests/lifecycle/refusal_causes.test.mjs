// A refused command explains its cause in the client's language, and keeps the fields that earlier clients read.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { books } from '../../web/words/books.js';
import { agendaOf, poll } from '../support/agenda.mjs';
import { connect } from '../support/client.mjs';
import { call } from '../support/http.mjs';
import { Server } from '../support/server.mjs';

const arabic = books.get('ar').refusals;

async function start(t) {
  const items = [poll('secret', { secrecy: 'secret' }), poll('plain')];
  const server = await Server.start(agendaOf(items, { languages: ['ar', 'en'], settings: { group_limit: 1 } }));
  t.after(() => server.stop());
  const facilitator = await connect(server, { role: 'facilitator', key: server.keys.facilitator, lang: 'ar' });
  t.after(facilitator.close);
  return { server, send: (command, fields) => facilitator.request({ type: 'act', do: command, ...fields }) };
}

/** @param {Record<string, string>} reply @param {string} reason @param {string} cause */
function assertCause(reply, reason, cause) {
  assert.deepEqual(
    [reply.reason, reply.detail, reply.cause, reply.cause_text],
    [reason, undefined, cause, arabic[cause]],
  );
  assert.doesNotMatch(reply.cause_text, /[a-z]/i);
}

test('an Arabic console is told in Arabic why a command was refused', async (t) => {
  const { server, send } = await start(t);
  assertCause(await send('freeze'), 'bad-act', 'nothing-to-freeze');
  assertCause(await send('cards', { count: 1 }), 'bad-act', 'cards-off');
  assertCause(await send('add', { what: poll('next', { carries: 'deleted' }) }), 'bad-agenda', 'source-missing');
  await send('open', { item: 'secret' });
  assertCause(await send('reveal', { item: 'secret' }), 'bad-act', 'secret-until-closed');
  assertCause(await send('remove', { item: 'secret' }), 'bad-act', 'close-before-edit');
  const voter = await connect(server);
  t.after(voter.close);
  await voter.cast('secret', { choice: 'a' });
  await send('close', { item: 'secret' });
  const reopened = await send('open', { item: 'secret' });
  assertCause(reopened, 'bad-act', 'reopen-secret');
  assert.equal(reopened.text, `${arabic['bad-act']} (this secret vote cannot be reopened; start a new round)`);
});

test('a malformed command has no cause', async (t) => {
  const { send } = await start(t);
  const { reason, cause, cause_text, text } = await send('chart', { item: 'plain', chart: 'pie' });
  assert.deepEqual([reason, cause, cause_text], ['bad-act', undefined, undefined]);
  assert.match(text, /chart must be/);
});

test('a route that runs a command passes the cause on', async (t) => {
  const { server } = await start(t);
  const voter = await connect(server);
  t.after(voter.close);
  const response = await call(server, 'agenda.json', agendaOf([poll('other')]), { language: 'ar' });
  assert.equal(response.status, 409);
  assertCause((await response.json()).error, 'bad-act', 'agenda-in-use');
});
