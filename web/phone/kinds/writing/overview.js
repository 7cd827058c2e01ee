// The table's sheet, read-only, for everyone at the table who is not the note-taker.

import { el, keyed, setShown, setText } from '../../../shared/dom.js';
import { said } from './answer_text.js';

/** @typedef {import('../../../shared/wire.js').Item} Item */

const REFRESH_MS = 15_000; // a socket is sent each change; a phone that polls has to ask

/** @param {import('../../phone.js').Context} context @param {import('../sheets/keeping.js').Keeper} keeper */
export function createOverview({ i18n, session }, keeper) {
  const root = el('div', { class: 'overview stack' });
  let asked = 0;
  return {
    root,
    /** @param {Item} item @param {{local: number}} clock */
    update(item, { local }) {
      if (local - asked > REFRESH_MS && session.by !== 'socket') {
        asked = local;
        session.greet();
      }
      const { projects } = keeper;
      setShown(root, projects.length > 0);
      keyed(
        root,
        projects,
        (project) => String(projects.indexOf(project)),
        () => el('section', null, el('h2'), el('dl')),
        ({ children: [heading, list] }, project, index) => {
          setText(heading, i18n.t('write_sheet', { n: index + 1 }));
          keyed(
            list,
            keeper.questions,
            String,
            () => el('div', null, el('dt', { class: 'small soft' }), el('dd', null, el('bdi'))),
            ({ children: [question, answer] }, name) => {
              const text = project[name];
              setText(question, i18n.t(`write_${name}`));
              setText(answer.children[0], text ? said(i18n, item, name, text) : i18n.t('write_open'));
            },
          );
        },
      );
    },
  };
}
