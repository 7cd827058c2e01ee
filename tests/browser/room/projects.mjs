// The projects page.

export async function closesProgress(desk) {
  await desk.click('[data-dialog="progress"] [data-act="close-dialog"]');
  await desk.sees('the form has closed', () => !document.querySelector('[data-form]'));
}

export async function backToConsole(desk) {
  await desk.click('[data-act="back-to-console"]');
  await desk.sees('the console is back', () => document.body.dataset.view === 'cockpit');
}
