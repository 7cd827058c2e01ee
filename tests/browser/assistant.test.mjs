// Inviting an assistant, who moderates a question until the link is revoked.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { assistantKey } from '../support/assistant.mjs';
import { connect } from '../support/client.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { Desk } from './room/people.mjs';
import { settle } from './room/settle.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';

const has = (selector) => !!document.querySelector(selector);

inEachEngine('the assistant’s page', (place) => {
  test('moderates questions, shows in the console, keeps its own key, and ends when its link is revoked', async (t) => {
    const running = await server(t, agendaOf([poll('lunch')])),
      context = await place.context(t),
      desk = await Desk.open(context, running);
    await (await facilitator(t, running)).act('questions', { mode: 'moderated' });
    const voter = await connect(running);
    await voter.request({ type: 'ask', text: '<b>When?</b>' });
    await desk.click('[data-act="invite-assistant"]');
    await desk.sees('the QR code', has, '[data-dialog="assistant"] .qr');

    const assistant = new Desk(await context.page()),
      address = `http://127.0.0.1:${running.port}/desk/${running.code}?view=assistant#key=${await assistantKey(running)}`;
    await assistant.page.open(address);
    await assistant.sees('the question', () => document.querySelector('.qa-text')?.textContent === '<b>When?</b>');
    assert.equal(await assistant.page.eval(has, '[data-act="qa-show"], [data-act="qa-project"], .qa-switches'), false);
    await settle(assistant.page);
    assert.deepEqual(await violationsWherePossible(assistant.page), []);
    await assistant.click('[data-act="qa-approve"]');
    await assistant.click('[data-act="qa-filter-approved"]');
    await assistant.sees('it approved', has, '[data-state="approved"]');

    await desk.sees('who is at work', has, '.now [data-part="colleagues"] li');
    await desk.click('[data-act="revoke-assistant"]');
    await assistant.sees('the end', has, '[data-reason="key-changed"]');
    await desk.sees('nobody at work', has, '.now:not(:has([data-part="colleagues"]))');
  });
});
