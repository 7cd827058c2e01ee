// Runs each step in two workshops, and compares what the audiences can get from them.

import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';

import { timeLimit } from '../support/time_limit.mjs';
import { Audience } from './audiences.mjs';
import { routes } from './routes.mjs';
import { SECRET } from './workshop_day.mjs';

/** @typedef {import('./world.mjs').World} World */
/** @typedef {import('./audiences.mjs').Probe} Probe */

/** These follow the workshop, and are cheap enough to request after every step. */
const FREQUENT = ['results', 'plan'];
const FREQUENT_FOR_VIEWERS = ['revealed_results', 'list_projects', 'get_register'];

/** @param {Audience} audience */
const isStaff = ({ name }) => name === 'facilitator' || name === 'organiser';

/** @param {string[]} texts two different ones */
export function firstDifference([a, b]) {
  let at = 0;
  while (a[at] === b[at]) at += 1;
  return [a, b].map((text) => `\n    …${text.slice(Math.max(0, at - 120), at + 120).replaceAll('\n', '⏎')}…`).join('');
}

export class Twins {
  /** The first difference of each probe. @type {Map<string, string>} */
  leaks = new Map();
  /** The routes that answered with success. @type {Set<string>} */
  succeeded = new Set();
  /** The last step, for reports. */
  step = '';

  /** @param {World[]} worlds @param {string[]} audiences who must not learn the secret @param {boolean} is_compact */
  constructor(worlds, audiences, is_compact) {
    this.worlds = worlds;
    this.audiences = audiences.map((name) => new Audience(name, is_compact));
  }

  /** @template T @param {(world: World) => Promise<T>} step @returns {Promise<T[]>} */
  async both(step) {
    // The log has the minute of each entry, so both must be written in the same one.
    const left_ms = 60_000 - (Date.now() % 60_000);
    if (left_ms < 2000) await pause(left_ms + 20);
    return Promise.all(this.worlds.map(step));
  }

  /** Call it before a command that may move the projector, which the watcher follows. */
  async waitForWatcher() {
    const watcher = this.audiences.find(({ name }) => name === 'watcher');
    await Promise.all(this.worlds.map((world) => watcher?.waitForCounts(world)));
  }

  /** Compares the answers to a step that cannot be repeated. @param {string} name @param {object[]} answers */
  expectSame(name, answers) {
    const texts = answers.map((answer, index) => this.worlds[index].comparable(JSON.stringify(answer)));
    if (texts[0] !== texts[1]) this.#report(name, firstDifference(texts));
  }

  #report(name, evidence) {
    if (!this.leaks.has(name)) this.leaks.set(name, `${name}, after ${this.step}:${evidence}`);
  }

  /**
   * Counts, pushes and caches lag a little, so a difference is a leak only if it lasts.
   * @param {string} audience @param {Probe} probe
   */
  async compare(audience, { name, route, ask }) {
    const label = `${audience}: ${name}`;
    if (this.leaks.has(label)) return;
    const deadline = Date.now() + (this.leaks.size === 0 ? timeLimit(10_000) : 1000);
    for (let wait_ms = 10; ; wait_ms = Math.min(2 * wait_ms, 500)) {
      const answers = await Promise.all(this.worlds.map(ask));
      if (route && answers[0].status < 300) this.succeeded.add(route);
      const marked = answers.find(({ text }) => text.includes(SECRET));
      if (marked) return this.#report(label, ` ${marked.text.substr(marked.text.indexOf(SECRET), 60)}`);
      if (answers[0].status === answers[1].status && answers[0].text === answers[1].text) return;
      const texts = answers.map(({ status = '', text }, index) => `${status} ${this.worlds[index].comparable(text)}`);
      if (texts[0] === texts[1]) return;
      if (Date.now() > deadline) return this.#report(label, firstDifference(texts));
      await pause(wait_ms);
    }
  }

  /** @param {(audience: Audience) => Probe[]} probesOf */
  async #compareAll(probesOf) {
    if (this.audiences.some(isStaff)) await Promise.all(this.worlds.map((world) => world.readLog()));
    await Promise.all(
      this.audiences.map(async (audience) => {
        for (const probe of probesOf(audience)) await this.compare(audience.name, probe);
      }),
    );
  }

  /** Every audience's sockets, and the first one's and a viewer's answers from the most important routes. */
  glance() {
    const among = (handlers) => routes.filter(({ handler }) => handlers.includes(handler));
    return this.#compareAll((audience) => [
      ...audience.socketProbes(this.worlds),
      ...audience.routeProbes(audience === this.audiences[0] ? among(FREQUENT) : []),
      ...audience.routeProbes(audience.name === 'viewer' ? among(FREQUENT_FOR_VIEWERS) : []),
    ]);
  }

  /** The sockets and every route that only reads. @param {{item: string, round: number}[]} rounds that have opened */
  inspect(rounds) {
    // Asking for the progress of an unknown export takes 1.5 seconds, so finish() does it once.
    const reading = routes.filter(({ method, handler }) => method === 'GET' && handler !== 'export_progress');
    // Exports are slow, and the same for both kinds of staff.
    const [staff] = this.audiences.filter(isStaff),
      routesFor = (audience) =>
        isStaff(audience) && audience !== staff ? reading.filter(({ handler }) => handler !== 'download') : reading;
    return this.#compareAll((audience) => [
      ...audience.socketProbes(this.worlds),
      ...audience.routeProbes(routesFor(audience), rounds),
    ]);
  }

  /** Tries the remaining routes, which may change the workshop, and fails if anything has leaked. */
  async finish() {
    this.step = 'the last step';
    const slow = routes.filter(({ handler }) => handler === 'export_progress');
    const progress = this.#compareAll((audience) => audience.routeProbes(slow));
    for (const audience of this.audiences) {
      for (const { name, route, ask } of audience.routeProbes(routes.filter(({ method }) => method === 'POST'))) {
        if (route.endsWith('/hello')) {
          await this.compare(audience.name, { name, route, ask });
          continue;
        }
        const answers = await this.both(ask);
        if (answers[0].status < 300) this.succeeded.add(route);
        this.expectSame(`${audience.name}: ${name}`, answers);
      }
      const marked = this.worlds.flatMap(audience.heard).find((one) => JSON.stringify(one).includes(SECRET));
      if (marked) this.#report(`${audience.name}: a pushed ${marked.type}`, ` ${JSON.stringify(marked).slice(0, 240)}`);
    }
    await progress;
    assert.ok(this.leaks.size === 0, [...this.leaks.values()].join('\n'));
  }
}
