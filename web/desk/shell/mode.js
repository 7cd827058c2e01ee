// The console's mode is part of its address, so that a reload keeps it.

/** @typedef {import('../state/ui.js').Ui['mode']} Mode */

/** @type {Mode[]} */
export const MODES = ['prepare', 'present', 'results'];

export const firstMode = () =>
  MODES.find((mode) => mode === new URLSearchParams(location.search).get('mode')) ?? 'present';

/** @param {Mode} mode */
export function rememberMode(mode) {
  const url = new URL(location.href);
  if (mode === 'present') url.searchParams.delete('mode');
  else url.searchParams.set('mode', mode);
  history.replaceState(history.state, '', url);
}

/** Present always starts from what the projector shows. @param {Desk} desk @param {Mode} mode */
export function switchMode(desk, mode) {
  if (mode === desk.ui.mode) return;
  void desk.editor.flush();
  desk.change({ mode, armed: null, carry: null, round: null, ...(mode !== 'prepare' && { selected: null }) });
}
