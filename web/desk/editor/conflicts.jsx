// Asks whose version to keep where two consoles changed the same field.

import { Buttons } from '../components/button.jsx';
import { useI18n } from '../components/context.js';

/** @typedef {import('./merge_edit.js').Conflict} Conflict */

/** The label of each top-level field. @type {Record<string, string>} */
const LABELS = {
  title: 'conflict_title',
  note: 'about_note',
  options: 'conflict_options',
  lines: 'kind_swot',
  method: 'families',
  secrecy: 'secrecy',
  results: 'display_title',
  chart: 'chart_type',
  seconds: 'act_countdown',
  then: 'act_countdown',
  groups: 'groups_field',
  languages: 'languages_field',
  letterhead: 'letterhead',
  branding: 'letterhead',
  image: 'image',
  speaker_note: 'speaker_note',
  questions: 'qa_title',
};

/** The other console's value, where it is readable. @param {I18n} i18n @param {Conflict} conflict */
function theirValue(i18n, { path: [field, part], theirs }) {
  if (theirs === undefined) return i18n.t('conflict_removed');
  if (typeof theirs === 'number') return i18n.number(theirs);
  if (field === 'method') return i18n.t(`name_${theirs.method}`, {}, theirs.method);
  if (field === 'secrecy') return i18n.t(`secrecy_${theirs}`);
  return ['title', 'note', 'speaker_note', 'options', 'lines', 'groups', 'letterhead'].includes(field) &&
    part !== 'logo'
    ? i18n.pick(theirs.text ?? theirs.name ?? theirs).text
    : '';
}

/** @param {{conflicts: Conflict[], onAnswer: (winner: import('./merge_edit.js').Side) => unknown}} props */
export function Conflicts({ conflicts, onAnswer }) {
  const i18n = useI18n();
  const answers = /** @type {const} */ (['mine', 'theirs']).map((side) => ({
    act: `conflict-${side}`,
    label: i18n.t(`project_${side}`),
    run: () => onAnswer(side),
  }));
  return (
    <div class="draft-notice" role="alert" data-part="conflict">
      <p>{i18n.t('conflict_text')}</p>
      <ul class="edit-list">
        {conflicts.map((conflict, at) => (
          <li key={at}>
            <b>{i18n.t(LABELS[conflict.path[0]] ?? 'conflict_settings')}</b> <bdi>{theirValue(i18n, conflict)}</bdi>
          </li>
        ))}
      </ul>
      <p>{i18n.t('conflict_rest')}</p>
      <Buttons list={answers} />
    </div>
  );
}
