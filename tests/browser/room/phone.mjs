// A voter's hand: joins a group, marks a ballot of any kind, sends it, and looks at the receipts.

import { Person } from './person.mjs';

export class Phone extends Person {
  /** @param {import('../../support/server.mjs').Server} server @param {object} [at] members of `address` and `group` */
  static async open(context, server, { group, ...at } = {}) {
    const phone = new Phone(await context.page());
    await phone.page.open(server.address('phone', at));
    await (group ? phone.joins(group) : phone.isKnown());
    return phone;
  }

  /** A ballot is there before the server has heard of the phone. */
  isKnown = () =>
    this.sees('the server has answered', () => (document.body.dataset.link ?? 'connecting') !== 'connecting');

  /** @param {'socket'|'requests'} way */
  hearsBy = (way) => this.sees(`the phone hears by ${way}`, (wanted) => document.body.dataset.link === wanted, way);

  /** A thumb first scrolls what it wants from under the bars that stick; a driver takes that for in view. */
  click = async (selector) => {
    await this.page.eval((where) => {
      const target = document.querySelector(where),
        box = target?.getBoundingClientRect();
      const seen = box && document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
      if (seen?.closest('.dock, .head, .line, .more-below, .tabs') && !target.contains(seen))
        target.scrollIntoView({ block: 'center', behavior: 'instant' });
    }, selector);
    await this.page.click(selector);
  };

  async joins(group) {
    await this.sees('the phone asks for the group', () => !!document.querySelector('[data-view="group"]'));
    await this.click(`[data-group="${group}"]`);
    await this.sees('the phone leaves the choice of the group', () => !document.querySelector('[data-view="group"]'));
    await this.isKnown();
  }

  async setsLanguage(lang) {
    // The first view can appear before the list is filled.
    await this.sees(
      `the phone offers ${lang}`,
      (wanted) => !!document.querySelector(`[data-action="lang"] option[value="${wanted}"]`),
      lang,
    );
    await this.picks('[data-action="lang"]', lang);
    await this.seesLanguage(lang);
  }

  seesView = (view) =>
    this.sees(`the phone shows ${view}`, (wanted) => !!document.querySelector(`main [data-view="${wanted}"]`), view);

  /** The vote is there and takes a choice. */
  seesVote = (title) =>
    this.sees(
      `the phone shows the vote ${title}`,
      (wanted) => {
        const view = document.querySelector('main [data-view="vote"]');
        return view?.dataset.state === 'draft' && view.querySelector('h1').textContent === wanted;
      },
      title,
    );

  /** The controls of the open vote's kind, which may come after the page. */
  seesPaper = () =>
    this.sees(
      'the ballot paper is there',
      () => document.querySelector('main [data-paper]')?.dataset.paper === 'there',
    );

  /** @param {"draft"|"kept"|"counted"|"refused"} state */
  seesState = (state) =>
    this.sees(
      `the phone says ${state}`,
      (wanted) => document.querySelector('main [data-state]')?.dataset.state === wanted,
      state,
    );

  state = () => this.page.eval(() => document.querySelector('main [data-state]')?.dataset.state);

  /** Makes the marks of a ballot by hand, as the contract writes it; `pairs` are the answers instead: first, second, tie, skip. */
  async marks({
    choice,
    approve = [],
    points = {},
    scores = {},
    ranking = [],
    pairs = [],
    words = [],
    categories = [],
    number,
  }) {
    for (const id of choice ? [choice] : approve) await this.click(`[data-option="${id}"]`);
    for (const [id, count] of Object.entries(points)) await this.#steps(id, count);
    for (const [id, value] of Object.entries(scores)) await this.#rates(id, value);
    for (const id of ranking) await this.click(`[data-option="${id}"] [data-action="rank"]`);
    for (const answer of pairs)
      await this.click(
        answer === 'first' || answer === 'second'
          ? `[data-side="${Number(answer === 'second')}"]`
          : `[data-action="${answer}"]`,
      );
    for (const [i, word] of words.entries()) {
      if (categories[i]) await this.#placesReason(i, ...categories[i].split(':'));
      await this.page.type(`[data-word="${i}"]`, word);
    }
    if (number !== undefined) await this.page.type('[data-field="number"]', String(number));
  }

  async #placesReason(at, side, option) {
    const entry = `.reason-entry:nth-child(${at + 1})`;
    if (at > 0) await this.click('[data-action="add-reason"]');
    await this.picks(`${entry} [data-field="option"]`, option);
    await this.click(`${entry} [data-side="${side}"]`);
  }

  #pointsOf = (id) =>
    this.page.eval((option) => {
      const points = document.querySelector(`[data-option="${option}"] [data-points]`);
      return Number(
        (points.value ?? points.textContent)
          .replace('\u2212', '-')
          .replace(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) & 15)),
      );
    }, id);

  /** Presses plus or minus until so many more points are there. */
  async #steps(id, more) {
    const before = await this.#pointsOf(id);
    for (let now = before; now !== before + more; now = await this.#pointsOf(id))
      await this.click(`[data-option="${id}"] [data-action="${more > 0 ? 'plus' : 'minus'}"]`);
  }

  #isShown = (selector) =>
    this.page.eval((wanted) => document.querySelector(wanted)?.getClientRects().length > 0, selector);

  /** Goes to an option, which may have a page of its own, and rates it on its one scale or on each axis. */
  async #rates(id, value) {
    const option = `[data-option="${id}"]`;
    while (!(await this.#isShown(option)) && (await this.#isShown('[data-action="back"]'))) await this.presses('back');
    while (!(await this.#isShown(option))) await this.presses('next');
    if (typeof value !== 'object') return this.click(`${option} [data-value="${value}"]`);
    for (const [axis, mark] of Object.entries(value))
      await this.click(`${option} [data-axis="${axis}"] [data-value="${mark}"]`);
    return undefined;
  }

  /** Presses a button under the paper. They rest for a moment after each turn, so that a double tap does no harm. */
  async presses(action) {
    await this.sees('the buttons have rested', () => !document.querySelector('.resting'));
    await this.click(`[data-action="${action}"]`);
  }

  /** Submits, also if the page first reminds of unused points. */
  async send() {
    await this.presses('send');
    await this.confirmsUnusedPoints();
  }

  async confirmsUnusedPoints() {
    if (await this.#isShown('[data-asking="send"]')) await this.presses('confirm');
  }

  async votes(ballot) {
    await this.marks(ballot);
    await this.send();
    await this.seesState('counted');
  }

  /** The page asks first if something is entered. */
  /**
   * Waits until the server has read all that this phone said. The title in another language comes only in answer to a later hello.
   * The vote needs an Arabic and an English title, and the page ends up in English.
   */
  async isHeard() {
    for (const lang of ['ar', 'en']) {
      await this.setsLanguage(lang);
      await this.sees(
        `the title is in ${lang}`,
        (is_arabic) => /\p{Script=Arabic}/u.test(document.querySelector('main .question h1').textContent) === is_arabic,
        lang === 'ar',
      );
    }
  }

  async locksAndUnlocks() {
    await this.page.eval(() => {
      Object.defineProperty(document, 'visibilityState', { value: 'hidden', configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
      delete document.visibilityState;
      document.dispatchEvent(new Event('visibilitychange'));
    });
  }

  async abstains() {
    await this.presses('abstain');
    if (await this.#isShown('[data-action="confirm"]')) await this.presses('confirm');
    await this.seesState('counted');
  }

  async changesTo(ballot) {
    await this.takesUp();
    await this.votes(ballot);
  }

  /** Takes up again what was sent. */
  async takesUp() {
    await this.presses('change');
    await this.seesState('draft');
  }

  /** What is marked on the paper, in the form of a ballot's members. */
  marked = () =>
    this.page.eval(() => {
      const marks = {};
      for (const option of document.querySelectorAll('main .options [data-option]')) {
        const points = option.querySelector('[data-points]');
        const input = points ? null : option.querySelector('input');
        const value = input
          ? Number(input.checked)
          : Number(points?.textContent.replace(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) & 15)));
        if (value > 0) marks[option.dataset.option] = value;
      }
      return marks;
    });

  /** The line that says who may know of a ballot; the page fetches it when there is something to say. */
  seesSecrecy = (mode) =>
    this.sees(
      `the phone says that the vote is ${mode}`,
      (wanted) => document.querySelector('main .secrecy')?.dataset.secrecy === wanted,
      mode,
    );

  /** For a vote by name. */
  async givesName(name) {
    await this.page.type('#voter-name', name);
    await this.click('[data-action="name"]');
    await this.sees('the phone keeps the name', () => !!document.querySelector('main [data-voter-name]'));
  }

  givenName = () =>
    this.sees(
      'the phone says the name',
      () => document.querySelector('main [data-voter-name]')?.textContent.trim() || null,
    );

  receiptCode = () =>
    this.sees(
      "the phone shows the receipt's code",
      () => document.querySelector('[data-receipt]')?.textContent.trim() || null,
    );

  /** Turns to the receipts, from whatever view has a link to them. */
  async opensReceipts() {
    await this.click('[data-action="receipts"]');
    await this.seesView('receipts');
  }

  /** What the phone says of each receipt once all are checked, the newest first: its entry, the verdict and why. */
  verdicts = () =>
    this.sees('every receipt is checked', () => {
      const cards = [...document.querySelectorAll('main [data-verdict]')];
      const done =
        cards.length > 0 &&
        cards.every(({ dataset }) => dataset.verdict !== 'checking') &&
        !document.querySelector('[data-action="check"]').disabled;
      return (
        done && cards.map(({ dataset: { entry, verdict, why } }) => [Number(entry), verdict, ...(why ? [why] : [])])
      );
    });

  async checksAgain() {
    await this.click('[data-action="check"]');
    return this.verdicts();
  }

  checkCode = () =>
    this.sees(
      'the phone shows the check code',
      () => document.querySelector('[data-check]')?.textContent.trim() || null,
    );
}
