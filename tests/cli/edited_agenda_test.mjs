// An agenda file is edited after its workshop was made. While nobody has joined, the printed codes must stay good; after that the person
// who starts the server says what is meant, and two workshops are never served by surprise.
//
//   SAWT_PROGRAM=… node tests/cli/edited_agenda_test.mjs

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { agendaOf } from '../support/agenda.mjs';
import { connect } from '../support/client.mjs';
import { call } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { firstWorkshop, ServerProcess } from '../support/server.mjs';
import { until } from '../support/until.mjs';

const slide = (title) => ({ id: 'hello', kind: 'slide', title });
const agenda = (title, ...items) => JSON.stringify(agendaOf(items, { title }));

function hall(t) {
  const folder = scratchFolder();
  t.after(folder.remove);
  const file = join(folder.path, 'agenda.json');
  return {
    /** One start of the server with this text in the file; null where it refuses to. */
    async serve(text, words = [], during = async () => {}) {
      writeFileSync(file, text);
      const life = new ServerProcess([file, '--data', join(folder.path, 'data'), ...words]);
      const ready = await life.ready;
      if (ready) {
        await during(ready);
        life.child.kill('SIGTERM');
      }
      const { code } = await life.ended;
      return { workshops: ready?.workshops.map(({ code: six, title }) => [six, title]), code, stderr: life.stderr };
    },
  };
}

/** A voter comes in, which is an entry of the log. */
async function comesIn(ready) {
  const workshop = firstWorkshop(ready),
    voter = await connect(workshop),
    log = async () => (await call(workshop, 'log.jsonl', undefined, { key: workshop.keys.organiser })).text();
  await until('the log has the join', async () => (await log()).includes('"type":"join"'));
  voter.close();
}

test('before anybody has joined, the workshop takes the edited file and keeps its code', async (t) => {
  const { serve } = hall(t);
  const { workshops: first } = await serve(agenda('Wich', slide('Hello')));
  const { workshops: second } = await serve(agenda('Which', slide('Hello'), { ...slide('More'), id: 'more' }));
  assert.deepEqual(second, [[first[0][0], 'Which']]);
  assert.deepEqual((await serve(agenda('Which', slide('Hello'), { ...slide('More'), id: 'more' }))).workshops, second);
});

test('after somebody has joined, it says what differs and asks which is meant', async (t) => {
  const { serve } = hall(t);
  const { workshops: first } = await serve(agenda('One', slide('Hello')), [], comesIn);
  const refused = await serve(agenda('Two', slide('Hallo')));
  assert.equal(refused.code, 2);
  assert.match(refused.stderr, /title, item hello \(changed\)/);
  assert.match(refused.stderr, /--edited keep .*--edited new/);
  assert.deepEqual((await serve(agenda('Two', slide('Hallo')), ['--edited', 'keep'])).workshops, first);
  assert.deepEqual((await serve(agenda('Two', slide('Hallo')))).workshops, first, 'it was answered before');
  const both = await serve(agenda('Three', slide('Hallo')), ['--edited', 'new']);
  assert.deepEqual(both.workshops.map(([, title]) => title).sort(), ['One', 'Three']);
  assert.equal((await serve(agenda('Three', slide('Hallo')))).workshops.length, 2);
});
