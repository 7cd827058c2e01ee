// Tells tests and other tools whether the page has settled. The root element has `data-unsettled` while the page waits for a module, a
// request or a scheduled render. Its value is the number of such tasks, so every bundle of a page shares one count.

/** @param {number} change */
function count(change) {
  const data = globalThis.document?.documentElement?.dataset;
  if (!data) return;
  const tasks = Number(data.unsettled ?? 0) + change;
  if (tasks > 0) data.unsettled = String(tasks);
  else delete data.unsettled;
}

/** Marks the page as pending. @returns {() => void} ends that; later calls do nothing */
export function beginPending() {
  let has_ended = false;
  count(1);
  return () => {
    if (!has_ended) count(-1);
    has_ended = true;
  };
}

/** Marks the page as pending until the task succeeds or fails. @template T @param {Promise<T>} task */
export const whilePending = (task) => task.finally(beginPending());
