// What tables wrote, project by project: whose it is, and all its answers. The one on the projector comes first.

import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { projectsOf, questionsOf } from '../../shared/projects.js';
import { plainWords } from '../../shared/text_direction.js';
import { tableName } from '../kinds/sheets/tables.js';
import { said } from '../kinds/writing/answer_text.js';

/** @param {import('../../shared/i18n.js').I18n} i18n @returns {import('./figures.js').Figure} */
export function createProjects(i18n) {
  const list = el('ol', { class: 'ideas' }),
    none = el('p', { class: 'soft' });
  return {
    root: el('div', null, list, none),
    update(item, { tally, marks, projected }) {
      const all = projectsOf(item, tally.result, i18n.lang).sort(
        (a, b) => Number(b.id === projected) - Number(a.id === projected),
      );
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
            el('dl', { class: 'project-answers' }),
          ),
        (node, { id, table, theme, sheet }) => {
          const [head, what, note, answers] = node.children;
          setAttr(node, 'data-project', id);
          setText(head, `${tableName(i18n, table)} · ${i18n.pick(theme).text}`);
          setWords(what, plainWords(sheet.what ?? '–'));
          setText(note, marks.has(id) ? i18n.t('mine') : '');
          setShown(note, marks.has(id));
          setAttr(node, 'data-projected', id === projected);
          keyed(
            answers,
            questionsOf(item).filter((name) => name !== 'what' && sheet[name]),
            String,
            () => el('div', null, el('dt', { class: 'small soft' }), el('dd', { dir: 'auto' })),
            ({ children: [label, answer] }, name) => {
              setText(label, i18n.t(`project_${name}`));
              setWords(answer, plainWords(said(i18n, item, name, sheet[name] ?? '')));
            },
          );
        },
      );
    },
  };
}
