// Written responses, with or without categories.

import { categoriesOf } from '../../../shared/categories.js';
import { categorised } from './categorised.js';
import { textsFor } from './plain.js';

export { words } from '#words/phone/texts';

/** Whoever wrote something is told what became of it, as soon as options come from somewhere: that is a module of its own. @param {import('../../late.js').Page} page */
export function arrive(page) {
  setInterval(() => {
    const session = page.session(),
      ballots = session && [
        ...Object.values(session.voting.sent()),
        ...Object.values(session.state.mine).map(({ ballot }) => ballot),
      ];
    if (
      ballots?.some(({ words }) => words?.length) &&
      Object.values(session?.state.items ?? {}).some(({ options }) => options?.some(({ from }) => from))
    )
      page.late.want(['thread']);
  }, 1000);
}

/** @param {import('../../kinds.js').Item} item */
export const kindOf = (item) => textsFor(item, categoriesOf(item).length > 0 ? categorised : {});
