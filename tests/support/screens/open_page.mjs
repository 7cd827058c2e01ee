// Starts a page, gives it a state as its welcome, and waits until it has drawn everything.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { itemsInOrder } from '../../../web/shared/store.js';
import { top } from '../packages.mjs';
import { compilePage } from './bundle.mjs';
import { createWindow } from './window.mjs';

const DRAWINGS_MAX = 50;

const SIZES = { stage: [1920, 1080], desk: [1920, 1080], phone: [360, 640] };

/** Each page is loaded once, into one window, so its visits take turns. */
const loaded = {};
let last_visit = Promise.resolve();

/** The inverse of the store's `reduce`. It is a copy, because pages change what they receive. */
function welcomeOf(state, plan) {
  const projects = Object.entries(state.projects).map(([key, projects]) => {
    const [item, round] = key.split('/');
    return { item, round: Number(round), projects };
  });
  const workshop = { ...state.workshop, stage: state.stage, items: itemsInOrder(state) },
    tallies = Object.values(state.tallies);
  return JSON.parse(JSON.stringify({ ...state, items: undefined, type: 'welcome', workshop, tallies, projects, plan }));
}

/** Replaces `connect` of shared/socket.js. It delivers the welcome, and drops what the page sends. */
const connectionTo = (welcome, window) => (page) => {
  window.setTimeout(() => {
    page.onState({ phase: 'open', lost_ms: 0 });
    page.onMessage(welcome);
  });
  return { send: () => true, hello() {}, ask() {}, now: () => welcome.room.now ?? 0 };
};

async function load(name) {
  const html = readFileSync(join(top, 'web', name, 'index.html'), 'utf8'),
    browser = createWindow(html.replace(/<head>.*<\/head>/s, '<head><title></title></head>'), SIZES[name]);
  return { ...browser, start: await compilePage(name, browser.window) };
}

async function settle(timers) {
  for (let drawings = 0; drawings < DRAWINGS_MAX; drawings++) {
    await new Promise(setImmediate);
    if (timers.size === 0) return;
    for (const [timer, run] of [...timers]) if (timers.delete(timer)) run();
  }
  assert.fail('the page does not stop drawing');
}

async function visit(name, welcome, { path, lang, store, click }) {
  const { window, timers, reset, start } = await (loaded[name] ??= load(name));
  reset(path, lang);
  window.connect = connectionTo(welcome, window);
  store?.(window.localStorage);
  start();
  await settle(timers);
  const { body } = window.document;
  if (click) {
    assert.ok(body.querySelector(click), `the page has no ${click}`);
    body.querySelector(click).click();
    await settle(timers);
  }
  return body;
}

/**
 * @param {'stage' | 'desk' | 'phone'} name
 * @param {{path: string, lang: string, state: object, plan?: object, store?: (area: Storage) => void, click?: string}} options
 *   `store` fills the page's localStorage, and `click` selects a button to press
 * @returns {Promise<Element>} the body, which later visits leave as it is
 */
export function openPage(name, { state, plan, ...options }) {
  const welcome = welcomeOf(state, plan),
    body = last_visit.then(() => visit(name, welcome, options));
  last_visit = body.catch(() => {}); // the caller gets the error
  return body;
}
