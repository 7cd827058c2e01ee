// The assistant's link.

import assert from 'node:assert/strict';

import { Facilitator } from './client.mjs';
import { call } from './http.mjs';

/** Creates it if there is none. @returns {Promise<{id: string, url: string, key: string}>} */
export async function assistantLink(workshop) {
  const desk = await Facilitator.open(workshop),
    answer = await call(workshop, 'assistant-link', {});
  assert.equal(answer.status, 200);
  const { id } = await answer.json(),
    { pages } = await desk.connection.next((message) => message.pages?.assistant?.id === id);
  desk.close();
  return { ...pages.assistant, key: pages.assistant.url.split('#key=')[1] };
}

export const assistantKey = async (workshop) => (await assistantLink(workshop)).key;

export async function openAssistant(workshop) {
  const { port, listen, code } = workshop;
  return Facilitator.open({ port, listen, code, keys: { assistant: await assistantKey(workshop) } }, 'assistant');
}
