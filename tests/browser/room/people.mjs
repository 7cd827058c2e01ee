// What people do at the pages, in their words: a voter with a phone, the facilitator at the desk, the audience before the
// stage. The pages' hooks (data-view, data-act, …) are named here and beside, and in no test.

import { until } from '../../support/until.mjs';
import { Person } from './person.mjs';

export { Phone } from './phone.mjs';

export class Stage extends Person {
  static async open(context, server, at = {}) {
    const stage = new Stage(await context.page());
    await stage.page.open(server.address('stage', at));
    return stage;
  }

  /** The key that goes on to the next language; pressed on an Arabic board it has another character. */
  setsLanguage = (lang) =>
    until(`the stage is in ${lang}`, () =>
      this.page.eval((wanted) => {
        if (document.documentElement.lang !== wanted)
          document.body.dispatchEvent(
            new KeyboardEvent('keydown', { key: 'م', code: 'KeyL', bubbles: true, cancelable: true }),
          );
        return document.documentElement.lang === wanted;
      }, lang),
    );

  /** @param {{view?: string, item?: string, status?: string, round?: string, frozen?: string}} wanted */
  shows = (wanted) =>
    until(`the stage shows ${JSON.stringify(wanted)}`, () => this.isShowing(wanted), {
      tell: () => this.page.eval(() => ({ ...document.getElementById('wall').dataset })),
    });

  isShowing = (wanted) =>
    this.page.eval((facts) => {
      const wall = document.getElementById('wall');
      return Object.entries(facts).every(([name, value]) => wall.dataset[name] === value);
    }, wanted);

  showsTurnout = (voted, voters) =>
    this.sees(
      `the stage says ${voted} of ${voters}`,
      (n, of) => {
        const turnout = document.querySelector('.turnout');
        return turnout?.dataset.voted === String(n) && turnout.dataset.voters === String(of);
      },
      voted,
      voters,
    );

  /** Of what is too long for one. */
  seesPage = (page) =>
    this.sees(
      `the list is at page ${page}`,
      (wanted) => {
        const words = document.querySelector('#scene .page:not([hidden])')?.textContent.trim() ?? '';
        return new RegExp(`(^|\\D)${wanted}\\D+\\d+$`).test(words);
      },
      page,
    );

  counts = () =>
    this.page.eval(() =>
      Object.fromEntries(
        [...document.querySelectorAll('#scene [data-option][data-count]')]
          .filter((row) => !row.closest('[hidden]'))
          .map((row) => [row.dataset.option, row.dataset.count]),
      ),
    );

  showsCounts = (scores) =>
    this.sees(
      `the stage counts ${JSON.stringify(scores)}`,
      (wanted) => {
        const rows = [...document.querySelectorAll('#scene [data-option][data-count]')].filter(
          (row) => !row.closest('[hidden]'),
        );
        return (
          rows.length === Object.keys(wanted).length &&
          rows.every((row) => row.dataset.count === String(wanted[row.dataset.option]))
        );
      },
      scores,
    );

  fact = (name) =>
    this.sees(
      `the stage tells the ${name}`,
      (wanted) => document.querySelector(`[data-fact="${wanted}"]`)?.textContent,
      name,
    );
}

/** Runs in the console. */
export function afterClosePress() {
  if (document.querySelector('[data-act="cancel-close"]')) return 'asks';
  return !!document.querySelector('[data-pane="now"] [data-status="closed"]') && 'closed';
}

export class Desk extends Person {
  #pressed = new Map(); // key -> when

  /** @param {object} [at] members of `address`, and a `mode`, which spares loading Present and its projector first */
  static async open(context, server, { mode, ...at } = {}) {
    const desk = new Desk(await context.page()),
      url = new URL(server.address('desk', at));
    if (mode) url.searchParams.set('mode', mode);
    await desk.page.open(url.href);
    await desk.sees('the desk is there', () => document.body.dataset.view === 'cockpit');
    return desk;
  }

  async setsLanguage(lang) {
    await this.picks('[data-act="language"]', lang);
    await this.seesLanguage(lang);
  }

  /** Brings an item to the middle of the desk; the room sees nothing of it. An agenda of one vote has no list. */
  async selects(item) {
    const isReady = (wanted) =>
      (!!document.querySelector(`[data-act="select"][data-item="${wanted}"]`) && 'listed') ||
      !!document.querySelector(`[data-only-vote] [data-item-now="${wanted}"]`);
    if ((await this.sees(`${item} is on the agenda`, isReady, item)) === 'listed')
      await this.click(`[data-act="select"][data-item="${item}"]`);
    await this.sees(
      `the desk has ${item} in the middle`,
      (wanted) => !!document.querySelector(`[data-item-now="${wanted}"]`),
      item,
    );
  }

  /** Clicks, and first opens the menu that hides the element. */
  click = async (selector) => {
    await this.unfoldsTo(selector);
    await this.page.click(selector);
  };

  /** Presses a button of the current item, or of a warning about it. */
  presses = (act) => this.click(`[data-pane="now"] [data-act="${act}"]:not([disabled], [aria-disabled="true"])`);

  async switchesTo(mode) {
    await this.click(`[data-act="mode-${mode}"]`);
    await this.sees(`the desk is in ${mode}`, (wanted) => document.body.dataset.mode === wanted, mode);
  }

  seesStatus = (status) =>
    this.sees(
      `the desk says ${status}`,
      (wanted) => !!document.querySelector(`[data-pane="now"] [data-status="${wanted}"]`),
      status,
    );

  async opens(item) {
    await this.selects(item);
    await this.presses('open');
    await this.seesStatus('open');
  }

  /** Live results are revealed already. */
  async reveals() {
    if (!(await this.page.eval(() => !!document.querySelector('[data-pane="now"] [data-act="hide"]'))))
      await this.presses('reveal');
    await this.sees(
      'the desk says that the results are shown',
      () => !!document.querySelector('[data-pane="now"] [data-act="hide"]'),
    );
  }

  /** Confirms if the console asks. moving_on.test.mjs checks when it does. */
  async closes() {
    await this.presses('close');
    if ((await this.sees('the vote closes, or the console asks', afterClosePress)) === 'asks')
      await this.presses('close');
    await this.seesStatus('closed');
  }

  /** On the board, once it has loaded. @returns {Promise<string>} '' if nothing is left to sort */
  async currentIdea() {
    await this.sees('the board', () => !!document.querySelector('[data-part="board"]'));
    return this.page.eval(() => document.querySelector('[data-idea] bdi')?.textContent ?? '');
  }

  /** Puts these ideas into the board's first topic, by keys alone. @param {string[]} texts */
  async makesTopic(texts) {
    for (const at of texts.keys()) {
      await until(
        'one of the ideas comes up',
        async () => texts.includes(await this.currentIdea()) || void (await this.page.press('ArrowDown')),
      );
      await this.page.press(at === 0 ? '0' : '1');
    }
  }

  /** A real press of a key, as the clicker's. */
  async strikes(key) {
    await this.page.press(key);
    this.#pressed.set(key, Date.now());
  }

  entry = () => this.page.eval(() => Number(document.body.dataset.entry));

  /**
   * Presses a key once, no sooner after the last one than a hand can mean it: two within 300 ms are one bounce. The stage may show a
   * change before the desk has it, and a hand looks at the desk before its next key; a key that acts on nothing but the desk says so.
   */
  async keyUntil({ key, code, stays = false }, done) {
    await until(`the hand is off ${code}`, () => Date.now() - Math.max(0, ...this.#pressed.values()) > 350);
    const before = await this.entry();
    await this.page.eval(
      (init) =>
        void document.body.dispatchEvent(new KeyboardEvent('keydown', { ...init, bubbles: true, cancelable: true })),
      { key, code },
    );
    this.#pressed.set(code, Date.now());
    await until(`${code} (${key}) does its work`, done);
    if (!stays) await until(`the desk knows what ${code} (${key}) did`, async () => (await this.entry()) > before);
  }
}

export class Records extends Person {
  static async open(context, server, at = {}) {
    const records = new Records(await context.page());
    await records.page.open(server.address('records', at));
    return records;
  }

  async setsLanguage(lang) {
    await this.picks('[data-act="language"]', lang);
    await this.seesLanguage(lang);
  }

  /** Clicks, and first opens the menu that hides the element. */
  click = (selector) => this.unfoldsTo(selector).then(() => this.page.click(selector));

  seesRounds = (count) =>
    this.sees(
      `the records show ${count} rounds`,
      (wanted) =>
        document.body.dataset.view === 'records' &&
        document.querySelectorAll('[data-item][data-round]').length === wanted,
      count,
    );

  /** Counts the log again on the page itself. */
  async checks() {
    await this.click('[data-act="check"]');
    await this.sees('the records have counted the log', () =>
      /right|wrong|withheld|failed/.test(document.querySelector('[data-check]').dataset.check),
    );
    return this.page.eval(() => document.querySelector('[data-check]').dataset.check);
  }
}
