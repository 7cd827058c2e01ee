// The projector, the console, a phone and sometimes a watch page or an assistant's page, which stay open all day, and the checks of what they show.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { assistantKey } from '../../support/assistant.mjs';
import { until } from '../../support/until.mjs';
import { Desk, Phone, Stage } from '../room/people.mjs';
import { settle } from '../room/settle.mjs';
import { readPage } from './page_probes.mjs';
import { staffLanguages } from './scenario.mjs';

/** `changing` is left out of comparisons. `unsaved` is something that a person has opened, which a fresh page does not have. */
const SCREENS = {
  projector: {
    route: 'stage',
    Person: Stage,
    sizes: ['1920x1080', '1280x720', '1024x768'],
    ready: '#wall:not([data-view="waiting"])',
    changing: '.clock, .standing, [data-mark]',
  },
  console: {
    route: 'desk',
    Person: Desk,
    sizes: ['1366x768', '1024x768', '390x844'],
    ready: '[data-view="cockpit"]',
    unsaved: 'dialog[open], [data-carrying], [data-part="away"]',
    // A console remembers which offers it has declined, and that changes its buttons once a vote has closed.
    changing: `.notices, .chip-time, [data-act="countdown"], [data-fact="latency"], [data-fact="behind"],
      .now:has([data-status="closed"]) .controls`,
  },
  phone: {
    route: 'phone',
    Person: Phone,
    sizes: ['390x844', '320x568', '768x1024'],
    ready: 'body[data-link="socket"] main [data-view]',
    unsaved: `[data-view="questions"] #question, main:has(.pips) textarea, main:has(.pager) [data-state="draft"],
      main[data-survey] :is([data-view="slide"], [data-view="swot"])`,
    changing: '[data-time]',
  },
};

SCREENS.watcher = { ...SCREENS.projector, route: 'watch' };
SCREENS.assistant = { ...SCREENS.console, sizes: ['360x640'], ready: '[data-view="assistant"]' };

/** A page may lag behind the server for this long before a difference counts as a fault. */
const PATIENCE_MS = 20_000;

const sizeOf = (size) => size.split('x').map(Number);
const without = (some, others) => some.filter((text) => !others.includes(text));

export class Screens {
  /** Connections fail while the server restarts. */
  is_offline = false;
  #screens = {};
  #moments = 0;

  /** @param {import('./workshop.mjs').Workshop} workshop */
  constructor(workshop) {
    this.workshop = workshop;
  }

  /** A tab whose errors are faults. */
  async newPage(context, name) {
    const page = await context.page(),
      report = (text) => this.workshop.faults.add('errors', `${name} logged: ${text}`);
    page.raw.on('pageerror', (error) => report(error.message));
    page.raw.on('console', (message) => {
      const is_expected = this.is_offline && /net::ERR_|WebSocket connection|status of 503/.test(message.text());
      if (message.type() === 'error' && !is_expected) report(`${message.text()} ${message.location().url}`);
    });
    return page;
  }

  /** @param {keyof SCREENS} name */
  async open(name, context, hash = '') {
    const screen = { name, ...SCREENS[name] },
      { random, scenario } = this.workshop;
    // The console's controls are used, and they are all in view only in its two larger sizes.
    screen.size = random.pick(`${name} size`, name === 'console' ? screen.sizes.slice(0, 2) : screen.sizes);
    screen.lang =
      (screen.route !== 'desk' && scenario.local) || random.pick(`${name} language`, staffLanguages(scenario));
    screen.page = await this.newPage(context, name);
    screen.spare = await this.newPage(context, name);
    await this.#load(screen, screen.page, screen.lang, hash);
    this.#screens[name] = screen;
    return new screen.Person(screen.page);
  }

  async #load({ name, route, ready, size }, page, lang, hash = '') {
    const url = new URL(this.workshop.running.address(route, { lang }) + hash);
    if (name === 'watcher') url.pathname = `/watch/${this.workshop.watch_token}`;
    if (name === 'assistant') {
      url.searchParams.set('view', name);
      url.hash = `key=${await assistantKey(this.workshop.running)}`;
    }
    if (name === 'phone') for (const pair of new URLSearchParams(this.workshop.search)) url.searchParams.set(...pair);
    await page.viewport(...sizeOf(size));
    await page.open(url.href);
    await until(`the ${name} has loaded`, () => page.eval((selector) => !!document.querySelector(selector), ready));
  }

  async #read({ name, changing }, page) {
    await settle(page);
    return page.eval(readPage, {
      address: this.workshop.scenario.address,
      is_fixed: ['projector', 'watcher'].includes(name),
      changing,
    });
  }

  /** Reports what `find` still finds after the pages have had time to catch up. */
  async #check(invariant, where, find) {
    const { faults } = this.workshop;
    let found = [];
    const isClean = async () => (found = (await find()).filter((text) => !faults.has(invariant, text))).length === 0;
    await until(where, isClean, { timeoutMs: faults.size > 0 ? PATIENCE_MS / 4 : PATIENCE_MS }).catch((error) => {
      if (found.length === 0) throw error;
    });
    for (const text of found) faults.add(invariant, text, where);
    return found.length === 0;
  }

  async #checkLayout(screen, page, moment, view) {
    const where = `${moment}, ${view}`;
    const is_clean = await this.#check('layout', where, async () => {
      const { faults, placeholders } = await this.#read(screen, page);
      for (const text of placeholders) this.workshop.faults.add('errors', `${screen.name}: ${text}`, where);
      return faults.map((text) => `${screen.name}: ${text}`);
    });
    if (!is_clean || (process.env.SAWT_SCREENSHOTS && page === screen.page))
      await this.#photograph(page, `${screen.name}-${where}`);
  }

  async #photograph(page, name) {
    const { folder } = this.workshop;
    mkdirSync(folder, { recursive: true });
    await page.screenshot(join(folder, `${String(this.#moments).padStart(2, '0')}-${name.replace(/\W+/g, '-')}.png`));
  }

  async photographAll() {
    for (const { name, page } of Object.values(this.#screens)) await this.#photograph(page, `${name}-stopped`);
  }

  async #compareWithFresh(screen, moment) {
    const { name, page, spare, lang, unsaved } = screen;
    if (unsaved && (await page.eval((selector) => !!document.querySelector(selector), unsaved))) return;
    await this.#load(screen, spare, lang);
    const is_same = await this.#check('stale', moment, async () => {
      const [old, fresh] = await Promise.all([page, spare].map(async (each) => (await this.#read(screen, each)).texts));
      if (old.join('\n') === fresh.join('\n')) return [];
      const [only_old, only_fresh] = [without(old, fresh), without(fresh, old)].map((texts) => texts.slice(0, 6));
      return [`${name}: only the open page has [${only_old}], only a fresh one has [${only_fresh}]`];
    });
    if (!is_same) for (const each of [page, spare]) await this.#photograph(each, `${name}-${each === page}-${moment}`);
    await spare.open('about:blank');
  }

  /** Resizing the open page would repair a stale layout, so another tab is used. */
  async #checkOtherViews(screen, moment) {
    const { spare, size: own, sizes } = screen,
      lang = (screen.name !== 'console' && this.workshop.scenario.local) || (screen.lang === 'ar' ? 'en' : 'ar');
    await this.#load(screen, spare, lang);
    for (const size of new Set([own, ...sizes])) {
      await spare.viewport(...sizeOf(size));
      await this.#checkLayout(screen, spare, moment, `${size} ${lang}`);
    }
    await spare.open('about:blank');
  }

  /**
   * Checks the open pages. Loading a page costs far more, so only some are also compared with a fresh one, or checked at every size in
   * the other direction; a local language stays.
   * @param {string} moment @param {Record<string, number>} [chances] of the comparison, by screen
   */
  async look(moment, chances = {}) {
    this.#moments += 1;
    const screens = Object.values(this.#screens);
    await Promise.all(screens.map((each) => this.#checkLayout(each, each.page, moment, `${each.size} ${each.lang}`)));
    for (const screen of screens) {
      const isDrawn = (check, factor) =>
        this.workshop.random.number(`${check} ${screen.name} at ${moment}`) <
        factor * (chances[screen.name === 'watcher' ? 'projector' : screen.name] ?? 0);
      if (isDrawn('fresh', 1)) await this.#compareWithFresh(screen, moment);
      if (isDrawn('views', 0.4)) await this.#checkOtherViews(screen, moment);
    }
  }

  /** Checks a page that is only visited, such as the start page, at one of the console's sizes. */
  async lookAt(name, page, moment) {
    const screen = { name, changing: 'time' },
      size = this.workshop.random.pick(`${name} size at ${moment}`, SCREENS.console.sizes),
      before = page.raw.viewportSize();
    await page.viewport(...sizeOf(size));
    await this.#checkLayout(screen, page, moment, size);
    await page.viewport(before.width, before.height);
  }
}
