/** @param {import('../state/context.js').Desk} desk */
export function createEditor(desk) {
  return {
    /** @param {import('../state/acts.js').Act[]} commands @returns {Promise<import('../state/acts.js').Answer>} */
    async apply(commands) {
      let answer = /** @type {import('../state/acts.js').Answer} */ ({ done: true });
      for (const command of commands) if (answer.done) answer = await desk.ask(command);
      return answer;
    },
    async flush() {},
  };
}
