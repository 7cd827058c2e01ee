// The projects page.

/** Submits the form that is open in a row, and waits until it has closed. */
export async function savesRow(desk, act = 'progress-save') {
  await desk.click(`[data-form] [data-act="${act}"]`);
  await desk.sees('the form has closed', () => !document.querySelector('[data-form]'));
}

export async function backToConsole(desk) {
  await desk.click('[data-act="back-to-console"]');
  await desk.sees('the console is back', () => document.body.dataset.view === 'cockpit');
}
