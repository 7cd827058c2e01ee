// The projector, the console, a phone and the results page of one workshop. They stay open while the votes are shown in turn.

import { Desk, Phone, Records, Stage } from '../room/people.mjs';
import { settle } from '../room/settle.mjs';
import { readHtmlResult, readProjectorTexts, readSvgChart } from './page_probes.mjs';

/** @typedef {import('./votes.mjs').Vote} Vote */
/** @typedef {import('./compare.mjs').Reading} Reading */

const namesOf = ({ options }) => Object.fromEntries(options.map(({ id, text }) => [id, text.en]));

/** @param {Phone} phone @param {string} title */
export async function waitForPhoneResult(phone, title) {
  await phone.sees(
    `the phone shows the result of ${title}`,
    (wanted) => document.querySelector('[data-view="results"] h1')?.textContent === wanted,
    title,
  );
  await settle(phone.page);
}

/**
 * Shows a vote on the projector, and turns its pages until every option has been on screen.
 * @template T @param {import('../../gallery/workshop.mjs').Workshop} workshop @param {Stage} stage @param {Vote} vote
 * @param {() => Promise<T>} look @returns {Promise<T[]>} by page
 */
export async function onEachProjectorPage(workshop, stage, { item, expected }, look) {
  const seen = [];
  for (let page = 1, rows = 0; ; page++) {
    await workshop.act('show', page === 1 ? { item: item.id, view: 'item', page } : { page });
    await (page === 1 ? stage.shows({ item: item.id, view: 'closed' }) : stage.seesPage(page));
    await settle(stage.page);
    seen.push(await look());
    const drawn = await stage.page.eval(() => document.querySelectorAll('#scene .chart [data-option]').length);
    rows += drawn;
    if (drawn === 0 || rows >= expected.rows.length) return seen;
  }
}

export class Pages {
  /** @param {any} context @param {import('../../gallery/workshop.mjs').Workshop} workshop */
  static async open(context, workshop) {
    const { server } = workshop;
    await workshop.act('show', { view: 'black', lang: 'en' });
    const [stage, phone, desk, records] = await Promise.all(
      [Stage, Phone, Desk, Records].map((page) => page.open(context, server, page === Desk ? { mode: 'results' } : {})),
    );
    await phone.page.viewport(390, 800);
    await records.page.viewport(1280, 200); // the page draws every chart within a window's height of the screen
    await Promise.all([phone, desk, records].map((person) => person.setsLanguage('en')));
    return Object.assign(new Pages(), { workshop, stage, phone, desk, records, viewer: await context.page() });
  }

  /** @param {Vote} vote @returns {Promise<Record<string, Reading>>} by output */
  async read(vote) {
    const [projector, phone, desk, records] = await Promise.all([
      this.#readProjector(vote),
      this.#readPhone(vote),
      this.#readConsole(vote),
      this.#readRecords(vote),
    ]);
    return { projector, phone, console: desk, ...records };
  }

  async #readProjector(vote) {
    const { page } = this.stage,
      read = () => page.eval(readSvgChart, '#scene', namesOf(vote.item)),
      charts = await onEachProjectorPage(this.workshop, this.stage, vote, read),
      { verdict, status } = await page.eval(readProjectorTexts),
      [{ text }] = charts;
    return { rows: charts.flatMap(({ rows }) => rows), verdict, note: text, text: `${text}\n${status}` };
  }

  /** It follows the projector. */
  async #readPhone({ item }) {
    await waitForPhoneResult(this.phone, item.title.en);
    return this.phone.page.eval(readHtmlResult, '[data-view="results"]');
  }

  async #readConsole({ item }) {
    const { desk } = this,
      result = `.results-main[data-item-now="${item.id}"]`;
    await desk.page.eval((id) => document.querySelector(`[data-act="select"][data-item="${id}"]`).click(), item.id);
    await desk.sees(
      `the console shows ${item.id}`,
      (where) => document.querySelector(`${where} .live:not([aria-busy])`) !== null,
      result,
    );
    await settle(desk.page);
    return desk.page.eval(readHtmlResult, result);
  }

  /** The page draws a chart image once it is near the screen. */
  async #readRecords({ item, expected }) {
    const { records, viewer } = this,
      card = `article[data-item="${item.id}"]`;
    const url = await records.sees(
      `the results page shows ${item.id}`,
      (where, has_chart) => {
        document.querySelector(has_chart ? `${where} .chart-figure` : where).scrollIntoView();
        return !has_chart || document.querySelector(`${where} .chart-figure img`).src;
      },
      card,
      expected.chart !== 'none',
    );
    // The table draws its bars only where there is no image, as on the verification page.
    await records.page.eval(
      (where) => document.querySelector(`${where} .chart-figure img`).removeAttribute('src'),
      card,
    );
    const table = await records.page.eval(readHtmlResult, card);
    if (expected.chart === 'none') return { 'results page': table };

    await viewer.raw.setContent(await (await fetch(url)).text());
    const { rows, text } = await viewer.eval(readSvgChart, 'svg', namesOf(item));
    return { 'results page': table, 'chart image': { rows, note: text, text } };
  }
}
