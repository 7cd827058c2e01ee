/**
 * Sends a command from a dialog, which shows the error.
 * @param {Desk} desk @param {Act} command
 * @param {string} [unanswered] the message's key if the server does not answer
 * @throws {Error} with a translated message
 */
export async function askOrThrow(desk, command, unanswered = 'no_answer') {
  const { done, text } = await desk.ask(command);
  if (!done) throw new Error(text ?? desk.i18n.t(unanswered));
}

/** The same for changes to the agenda, which become one undo step. @param {Desk} desk @param {import('../prepare/undo.js').Command[]} commands */
export async function applyOrThrow(desk, commands) {
  const { done, text } = await desk.editor.apply(commands);
  if (!done) throw new Error(text ?? desk.i18n.t('no_answer'));
}
