// The start page, as an organiser uses it.

import { until } from '../../support/until.mjs';
import { entersMode } from './editor.mjs';
import { Desk } from './people.mjs';

export async function openStartPage(context, running, lang = 'en') {
  const desk = new Desk(await context.page());
  await backToStart(desk, running);
  await desk.setsLanguage(lang);
  return desk;
}

export async function backToStart(desk, running) {
  await desk.page.open(running.startPageUrl());
  await desk.sees('the start page is there', () => !!document.querySelector('[data-act="new-workshop"]'));
}

/** Waits for the console of a workshop other than `not`, and makes it the server's current one. */
export async function arrivesInConsole(desk, running, not = '') {
  const code = await until('a console is open', () =>
    desk.page
      .eval((old) => {
        const here = location.pathname.split('/')[2];
        return document.body.dataset.view === 'cockpit' && here !== old && here;
      }, not)
      .catch(() => false),
  );
  const workshop = (await running.workshops()).find((one) => one.code === code);
  running.useWorkshop(workshop);
  return workshop;
}

/** Ends in the mode Present. @param {Record<string, string>} [fields] what is typed before Create */
export async function createFromTemplate(desk, running, template, fields = {}) {
  await desk.click(`[data-act="${template}"]`);
  for (const [name, text] of Object.entries(fields)) await desk.page.type(`[data-field="${name}"]`, text);
  await desk.click('[data-act="new-workshop"]');
  const workshop = await arrivesInConsole(desk, running);
  await entersMode(desk, 'present');
  return workshop;
}

export const pressesOnRow = (desk, code, act) => desk.click(`[data-code="${code}"] [data-act="${act}"]`);
