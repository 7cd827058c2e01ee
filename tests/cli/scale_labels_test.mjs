// The organiser's own labels for the ends of a rating scale, from the agenda to the exports.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agenda, groups } from '../browser/room/agenda.mjs';
import { atEnd, facilitator, server } from '../browser/room/suite.mjs';
import { join } from '../plain/visitor.mjs';
import { connect } from '../support/client.mjs';

const labels = { low: { ar: 'غير مفيد', en: 'Useless' }, high: 'Essential' };
const vote = (method, params) => ({ ...agenda().items[1], id: method, method, params: { min: 0, max: 4, ...params } });

test('labels must be texts and belong to a rating scale', async (t) => {
  const running = await server(t, agenda()),
    desk = await facilitator(t, running),
    add = (what) => desk.act('add', { what });
  await assert.rejects(add(vote('score', { low: 1 })), /params\.low.*must be a text/);
  await assert.rejects(add(vote('approval', { high: 'x' })), /params\.high.*is not a parameter/);
  await add(vote('score', labels));
});

for (const [method, legend] of [
  ['agreement', /0 Useless.*4 Essential/],
  ['score', /0 Useless.*4 Essential/],
  ['delphi', /0 = Useless · 4 = Essential/],
  ['star', /0 = Useless · 4 = Essential/],
])
  test(`the form and the report of ${method} use the labels`, async (t) => {
    const running = await server(t, { ...agenda(), items: [vote(method, labels)] }),
      desk = await facilitator(t, running),
      phone = await connect(running, { group: groups[0] });
    atEnd(t, phone.close);
    await desk.act('open', { item: method });
    const form = await join(running);
    assert.match(form.text, /0 Useless 1 2 3 4 Essential/);
    await phone.cast(method, { scores: { lab: 0, design: 4 } });
    await desk.act('close', { item: method });
    const report = (await running.read('report.html?lang=en')).replace(/<[^>]*>/g, '');
    assert.match(report, legend);
    assert.doesNotMatch(form.text + report, /(strongly|all|most) disagree/i);
  });
