// Runs one page in a new window, gives it a state as its welcome, and waits until it has drawn everything.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { itemsInOrder } from '../../../web/shared/store.js';
import { top } from '../packages.mjs';
import { compilePage } from './bundle.mjs';
import { createWindow } from './window.mjs';

const DRAWINGS_MAX = 50;

const markup = {};
const scripts = {};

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

/**
 * @param {'stage' | 'desk' | 'phone'} name
 * @param {{path: string, lang: string, size: number[], state: object, plan?: object, store?: (area: Storage) => void}} options
 *   `store` fills the page's localStorage
 */
export async function openPage(name, { state, plan, store, ...options }) {
  markup[name] ??= readFileSync(join(top, 'web', name, 'index.html'), 'utf8').replace(
    /<head>.*<\/head>/s,
    '<head><title></title></head>',
  );
  const { window, timers } = createWindow({ html: markup[name], ...options }),
    { body } = window.document;
  window.connect = connectionTo(welcomeOf(state, plan), window);
  store?.(window.localStorage);

  async function settle() {
    for (let drawings = 0; drawings < DRAWINGS_MAX; drawings++) {
      await new Promise(setImmediate);
      if (timers.size === 0) return;
      for (const [timer, run] of [...timers]) if (timers.delete(timer)) run();
    }
    assert.fail(`the page "${name}" does not stop drawing`);
  }

  async function click(selector) {
    const button = body.querySelector(selector);
    assert.ok(button, `the page "${name}" has no ${selector}`);
    button.click();
    await settle();
  }

  (await (scripts[name] ??= compilePage(name, Object.keys(window))))(window);
  await settle();
  return { body, click };
}
