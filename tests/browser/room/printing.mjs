// Printing without a print dialog.

/** Runs in the page. Replaces `print`, also in later frames, with a function that keeps the state of the fonts in `window.printed`. */
function recordPrints() {
  /** @param {Window} view */
  const replacePrint = (view) =>
    (view.print = () => {
      window.printed = [...view.document.fonts].map(({ status, unicodeRange }) => ({ status, unicodeRange }));
    });
  replacePrint(window);
  document.addEventListener('load', ({ target }) => target.contentWindow && replacePrint(target.contentWindow), true);
}

/** @param {import('./person.mjs').Person} person @param {string} button @returns {Promise<{status: string, unicodeRange: string}[]>} */
export async function fontsWhenPrinting(person, button) {
  await person.page.eval(recordPrints);
  await person.click(button);
  return person.sees('the page prints', () => window.printed);
}
