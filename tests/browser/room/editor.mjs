// Drives the console's Prepare mode. Each function takes a `Desk` from people.mjs.

/** @param {'prepare' | 'present' | 'results'} mode */
export async function entersMode(desk, mode) {
  if (await desk.page.eval((wanted) => document.body.dataset.mode === wanted, mode)) return;
  await desk.click(`[data-act="mode-${mode}"]`);
  await desk.sees(`the console is in ${mode}`, (wanted) => document.body.dataset.mode === wanted, mode);
}

/** @returns {Promise<string | undefined>} the id of the item whose fields are shown */
export const editedItem = (desk) => desk.page.eval(() => document.querySelector('[data-editing]')?.dataset.editing);

/** The first id of each thumbnail. */
export const thumbnailIds = (desk) =>
  desk.page.eval(() => [...document.querySelectorAll('.thumb')].map(({ dataset }) => dataset.item));

/** Shows an item's fields in Prepare. */
export async function editsItem(desk, id) {
  await entersMode(desk, 'prepare');
  await desk.click(`.thumb[data-item="${id}"]`);
  await desk.sees(`${id} is being edited`, (wanted) => !!document.querySelector(`[data-editing="${wanted}"]`), id);
}

/** Presses a button of the Add menu, such as "import-deck" or "paste-agenda". */
export async function choosesInAddMenu(desk, act) {
  await entersMode(desk, 'prepare');
  await desk.click('[data-act="add"]');
  const button = `.thumbs [data-act="${act}"]`;
  if (
    await desk.page.eval(
      (where) => !!document.querySelector(where)?.closest('details:not([open]):has(> [data-act="more-methods"])'),
      button,
    )
  )
    await desk.click('[data-act="more-methods"]');
  await desk.click(button);
}

/** @param {string} kind a common method, "slide", "swot" or "questions" @returns {Promise<string>} the new draft's id */
export async function addsItem(desk, kind = 'plurality') {
  await entersMode(desk, 'prepare');
  const before = (await editedItem(desk)) ?? '';
  await choosesInAddMenu(desk, `add-${kind}`);
  return desk.sees(
    'a new item is being edited',
    (old) => {
      const id = document.querySelector('[data-editing]')?.dataset.editing;
      return id !== old && id;
    },
    before,
  );
}

/** Pastes into the first field that matches. */
export const pastes = (desk, selector, text, html = '') =>
  desk.page.eval(
    (where, plain, markup) => {
      const field = document.querySelector(where);
      field.focus();
      const event = new Event('paste', { bubbles: true, cancelable: true });
      field.dispatchEvent(
        Object.assign(event, { clipboardData: { getData: (type) => (type === 'text/html' ? markup : plain) } }),
      );
    },
    selector,
    text,
    html,
  );

/** @param {'results' | 'secrecy' | 'timer' | 'rules' | 'source' | 'order' | 'note'} setting */
export async function unfolds(desk, setting) {
  const summary = `[data-act="setting-${setting}"]`;
  await desk.sees(`${setting} is there`, (where) => !!document.querySelector(where), summary);
  if (!(await desk.page.eval((where) => document.querySelector(where).parentElement.open, summary)))
    await desk.click(summary);
}

/** @param {'saved' | 'saving' | 'offline' | 'draft'} status */
export const seesSaveStatus = (desk, status) =>
  desk.sees(`the editor says ${status}`, (wanted) => !!document.querySelector(`[data-save="${wanted}"]`), status);

/** Leaves the field, which saves it, and waits for the server. */
export async function saves(desk) {
  await desk.page.eval(() => document.activeElement?.blur());
  await seesSaveStatus(desk, 'saved');
}

/**
 * Adds a vote after the selected item, and stays in Prepare.
 * @param {{question?: string, list?: string, method?: string, source?: string}} vote
 *   `list` is pasted, and its first line may be the question; `source` is the vote that will supply the options
 * @returns {Promise<string>} its id
 */
export async function addsVote(desk, { question, list, method, source }) {
  const id = await addsItem(desk);
  if (method) await desk.picks('[data-field="method"]', method);
  if (question) await desk.page.type('[data-field="question"]', question);
  if (list) await pastes(desk, '[data-field="options"]', list);
  if (source) await desk.picks('[data-field="carries"]', source);
  await saves(desk);
  return id;
}

/** Deletes an item in Prepare. @param {{has_dependents?: boolean}} [item] */
export async function removesItem(desk, id, { has_dependents } = {}) {
  await editsItem(desk, id);
  await desk.click('.item-head [data-act="remove"]');
  if (has_dependents) await desk.click('[data-act="remove-sure"]');
  await desk.sees(`${id} is gone`, (wanted) => !document.querySelector(`.thumb[data-item="${wanted}"]`), id);
  await seesSaveStatus(desk, 'saved');
}

/** Waits until the preview's frame shows a text. */
export const seesInPreview = (desk, text) =>
  desk.sees(
    `the preview shows ${text}`,
    (wanted) => document.querySelector('.prepare iframe')?.contentDocument?.body?.textContent.includes(wanted),
    text,
  );
