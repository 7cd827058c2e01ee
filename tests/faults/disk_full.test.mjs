// A full disk is named to whoever can free some space, and voters are told that their phones keep the vote.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { connect, newId } from '../support/client.mjs';
import { admin, call } from '../support/http.mjs';
import { pileOf } from '../support/piles.mjs';
import { scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';
import { Shim } from './shim.mjs';

const agenda = agendaOf([poll('vote')]);

async function withOpenVote(t) {
  const { path } = scratchFolder(),
    data = join(path, 'data'),
    shim = new Shim(data, join(path, 'control'));
  writeFileSync(join(path, 'agenda.json'), JSON.stringify(agenda));
  const words = [join(path, 'agenda.json'), '--data', data],
    { server, ready, workshop } = await startProcess(t, words, { env: shim.env }),
    desk = await connect(workshop, { role: 'facilitator', key: workshop.keys.facilitator, lang: 'en' }),
    act = (command, members) => desk.request({ type: 'act', id: newId(), do: command, item: 'vote', ...members });
  await act('open');
  return { server, ready, workshop, shim, act };
}

test('a refused pile or close names the full disk, and a refused ballot does not', async (t) => {
  const { ready, workshop, shim, act } = await withOpenVote(t),
    voter = await connect(workshop, { lang: 'en' });
  await voter.cast('vote', { choice: 'a' });
  shim.fail('ENOSPC');
  for (const answer of [await act('pile', pileOf('vote', [{ choice: 'a' }])), await act('close')]) {
    assert.deepEqual([answer.reason, answer.detail, answer.retry], ['not-saving', 'disk-full', true]);
    assert.match(answer.text, /disk is full/);
  }
  const refused = await voter.request({ type: 'cast', id: newId(), item: 'vote', round: 1, ballot: { choice: 'b' } });
  assert.deepEqual([refused.reason, refused.detail], ['not-saving', undefined]);
  assert.match(refused.text, /stored on your phone/);
  const { error } = await (await admin(ready, 'workshops?lang=en', agenda)).json();
  assert.equal(error.reason, 'not-saving');
  assert.match(error.text, /Check its disk/);
  shim.heal();
  assert.equal((await act('close')).type, 'receipt');
});

test('a command that fails for another cause speaks neither of a full disk nor of a phone', async (t) => {
  const { shim, act } = await withOpenVote(t);
  shim.fail('EIO');
  const { detail, text } = await act('close');
  assert.equal(detail, 'change-not-saved');
  assert.doesNotMatch(text, /full|phone/);
});

test('a download names the full disk', async (t) => {
  const { server, workshop, act } = await withOpenVote(t);
  await act('close');
  // The shim does not see temporary files.
  execFileSync('prlimit', [`--pid=${server.child.pid}`, '--fsize=1:']);
  for (const file of ['log.jsonl', 'votes.csv', 'votes.xlsx', 'log.xlsx', 'minutes.docx', 'slides.pptx']) {
    const answer = await call(workshop, `${file}?lang=en`),
      { error } = await answer.json();
    assert.deepEqual([answer.status, error.reason], [500, 'server-error'], file);
    assert.match(error.text, /disk is full/, file);
  }
});
