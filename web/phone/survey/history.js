// Gives each step of a survey an entry in the browser's history, so that the phone's own Back button stays in the survey.

/** @typedef {{survey_at?: string, before?: string}} Entry `before` is the position of the entry that it was pushed onto */

/** @returns {Entry} */
const current = () => history.state ?? {};

/** Makes the current entry stand for a position. @param {string} at */
export function recordPosition(at) {
  if (current().survey_at !== at) history.replaceState({ survey_at: at }, '');
}

/** @param {string} from @param {string} to */
export function recordMove(from, to) {
  recordPosition(from);
  history.pushState({ survey_at: to, before: from }, '');
}

/** The page's Back adds no entry, or the phone's Back would then lead forwards. @param {string} to */
export function recordStepBack(to) {
  if (current().before === to) history.back();
  else recordPosition(to);
}

/** @param {(at: string) => void} listener called when Back or Forward reaches an entry of the survey */
export function onHistoryMove(listener) {
  addEventListener('popstate', () => {
    const { survey_at } = current();
    if (survey_at !== undefined) listener(survey_at);
  });
}
