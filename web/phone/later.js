// A part of a view that is a late module: until it is there the phone says that it is coming.

import { el, setText } from '../shared/dom.js';

/**
 * @param {Pick<import('./phone.js').Context, 'i18n'|'late'>} context @param {string} name of the module
 * @param {(part: any) => import('./phone.js').Mounted} make @param {(wait: HTMLElement) => HTMLElement} [around] what stands around the sentence
 * @returns {import('./phone.js').Mounted}
 */
export function createLater({ i18n, late }, name, make, around = (wait) => wait) {
  const wait = el('p', { class: 'soft' }),
    root = el('div', { class: 'later' }, around(wait));
  let view = /** @type {import('./phone.js').Mounted|null} */ (null);
  return {
    root,
    update(...args) {
      const part = late.get(name);
      if (part && !view) {
        view = make(part);
        root.replaceChildren(view.root);
      }
      if (view) view.update(...args);
      else setText(wait, i18n.t(late.troubled ? 'late_trouble' : 'late'));
    },
  };
}

/** The result of a round; nobody needs its pictures before a vote. @param {import('./phone.js').Context} context */
export const createOutcome = (context) => createLater(context, 'results', (part) => part.createResults(context));

/**
 * A view of its own that stands in a late module.
 * @param {string} module @param {string} name of the view @param {(part: any) => (context: import('./phone.js').Context, voting: import('./voting.js').Voting) => import('./phone.js').Mounted} make
 * @returns {(context: import('./phone.js').Context, voting: import('./voting.js').Voting) => import('./phone.js').Mounted}
 */
const viewIn = (module, name, make) => (context, voting) =>
  createLater(
    context,
    module,
    (part) => make(part)(context, voting),
    (wait) => el('section', { class: 'view', 'data-view': name }, wait),
  );

export const createResultsView = viewIn('results', 'results', (part) => part.createResultsView);
export const createClosedView = viewIn('results', 'closed', (part) => part.createClosedView); // what I voted, and whether it counted
export const createSoonView = viewIn('results', 'waiting', (part) => part.createSoonView); // a question that is not open yet
export const createTableView = viewIn('sheets', 'vote', (part) => part.createTableView); // a table writes, and nobody votes
export const createReceiptsView = viewIn(
  'receipts',
  'receipts',
  (part) => (context) => part.createReceipts(context, context.session),
); // mine, and their proofs

// The six digits of the workshop, for those who did not scan the picture.
/** @param {Pick<import('./phone.js').Context, 'i18n'|'late'|'createLanguages'> & {enter: (code: string) => void}} context */
export const createCodeView = (context) =>
  createLater(
    context,
    'code',
    (part) => part.createCodeForm(context),
    (wait) => el('section', { class: 'view', 'data-view': 'join' }, wait),
  );
