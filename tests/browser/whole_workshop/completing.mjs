// The organiser completes the strategy in the Plan mode, and later records a measurement.

import { entersMode } from '../room/editor.mjs';

/** @typedef {import('./workshop.mjs').Workshop} Workshop */

const ADDED = { vision: 'جلود تُعرف بجودتها', background: 'تراجعت الصادرات إلى النصف', indicator: 'مصانع لديها شهادة' };

/** @param {Workshop} workshop @returns {Promise<string[]>} the texts that the Word file must have */
export async function completeStrategy(workshop) {
  const { desk, screens } = workshop,
    { raw } = desk.page,
    fill = (end, text) => raw.locator(`[data-plan-field$="${end}"] :is(input, textarea)`).first().fill(text);
  if (JSON.parse(await workshop.get('strategy')).objectives.length === 0) return [];
  await desk.click('[data-act="mode-plan"]');
  await fill('strategy:vision', ADDED.vision);
  await fill('strategy:background', ADDED.background);
  await screens.lookAt('console', desk.page, 'the vision in Plan');
  await desk.click('[data-act="plan-section"] >> nth=1');
  await desk.click('[data-act="add-indicator"]');
  await fill('/name', ADDED.indicator);
  await fill('/baseline', '٢');
  await fill('/target', '30');
  await raw.keyboard.press('Tab');
  await raw.waitForSelector('[data-plan-status="saved"]');
  await screens.lookAt('console', desk.page, 'an objective in Plan');
  await entersMode(desk, 'present');
  return Object.values(ADDED);
}

/** On the projects page: 9 is a quarter of the way from 2 to 30. @param {Workshop} workshop */
export async function recordMeasurement(workshop) {
  const { desk, screens, faults } = workshop;
  await desk.click('[data-act="add-reading"] >> nth=0');
  await desk.page.raw.fill('[data-field="reading"]', '9');
  await desk.click('[data-act="reading-save"]');
  await desk.page.raw.waitForSelector('[data-form="reading"]', { state: 'detached' });
  await screens.lookAt('projects page', desk.page, 'a measurement');
  const { progress } = JSON.parse(await workshop.get('strategy'));
  faults.compare('strategy', 'the progress towards the target', Object.values(progress), ['1/4']);
}
