// What tables wrote, project by project: whose it is, what is done, and who leads it. The rest stands in the plan.

import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { projectsOf } from '../../shared/projects.js';
import { tableName } from '../kinds/sheets/tables.js';

/** @param {import('../../shared/i18n.js').I18n} i18n @returns {import('./figures.js').Figure} */
export function createProjects(i18n) {
  const list = el('ol', { class: 'ideas' }),
    none = el('p', { class: 'soft' });
  return {
    root: el('div', null, list, none),
    update(item, { tally, marks }) {
      const all = projectsOf(item, tally.result, i18n.lang);
      setShown(none, !all.length);
      setText(none, i18n.t('no_words'));
      keyed(
        list,
        all,
        ({ id }) => id,
        () =>
          el(
            'li',
            { class: 'idea' },
            el('span', { class: 'small soft' }),
            el('bdi', { dir: 'auto' }),
            el('span', { class: 'bar-note' }),
            el('span', { class: 'small' }),
          ),
        (node, { id, table, theme, sheet }) => {
          const [head, what, note, lead] = node.children;
          setAttr(node, 'data-project', id);
          setText(head, `${tableName(i18n, table)} · ${i18n.pick(theme).text}`);
          setText(what, sheet.what ?? '–');
          setText(note, marks.has(id) ? i18n.t('mine') : '');
          setShown(note, marks.has(id));
          setText(lead, sheet.lead ? i18n.t('led_by', { name: sheet.lead }) : '');
          setShown(lead, !!sheet.lead);
        },
      );
    },
  };
}
