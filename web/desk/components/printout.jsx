// Prints pages in place of the console.

import { render } from 'preact';
import { printPage } from '../../shared/print.js';
import { HostContext } from './context.js';

export const removePrintout = () => document.querySelector('.printout')?.remove();

/** The sheet stays in the page, unseen, until the dialog closes: some browsers print after `print` has returned. @param {Desk} desk @param {Children} pages */
export async function printPages(desk, pages) {
  removePrintout();
  const root = document.body.appendChild(Object.assign(document.createElement('div'), { className: 'printout' }));
  render(<HostContext.Provider value={desk}>{pages}</HostContext.Provider>, root);
  await printPage();
}
