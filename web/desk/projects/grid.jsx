// Every working group's projects and answers, live, with gaps marked. Pressing an answer opens its editor.

import { useState } from 'preact/hooks';
import { languageName } from '../../shared/language_choice.js';
import { inDigits } from '../../shared/numbers.js';
import { nearby } from '../../shared/page_keys.js';
import { Button, ExternalLink } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { confirmDialog, showDialog } from '../components/dialog.jsx';
import { joinFacts } from '../components/format.js';
import { Chip, UserText } from '../components/text.jsx';
import { answerLabel, answerText } from './answer_text.js';
import { AnswerDialog } from './answer_dialog.jsx';
import { projectCommand } from './changes.js';
import { progressOf, projectAt, tablesOf } from './model.js';
import { voteThatSelected } from './selection.js';

/** @typedef {import('./model.js').Place} Place */

/** @param {{item: Item, round: number}} props */
export function ProjectGrid({ item, round }) {
  const { t, state } = useDesk(),
    { all, incomplete } = progressOf(state, item, round);
  return (
    <div class="project-grid stack gap-2">
      <p class="small">
        <b data-part="progress">{t('project_progress', { done: all - incomplete, all })}</b>{' '}
        <span class="soft">{t('project_hint')}</span>{' '}
        {state.stage.plan && state.join?.plan && (
          <ExternalLink class="head-link" act="open-plan" label={t('track_open')} href={nearby(state.join.plan.url)} />
        )}
      </p>
      <ol class="project-tables stack gap-2">
        {tablesOf(state, item, round).map((group) => (
          <WorkingGroup key={`${item.id}/${round}/${group.id}`} item={item} round={round} group={group} />
        ))}
      </ol>
    </div>
  );
}

/** @param {{item: Item, round: number, group: import('./model.js').Table}} props */
function WorkingGroup({ item, round, group: { id, theme, annulled, projects, next } }) {
  const desk = useDesk(),
    { t, digits } = desk.i18n;
  const group_name = t('table_n', { n: inDigits(id, digits) });
  const placeOf = (/** @type {string} */ project) => ({ item: item.id, round, project });
  /** @param {string} project @param {string} name of the answer */
  function edit(project, name) {
    const title = `${group_name} · ${t('project_n', { n: projectAt(desk.state, placeOf(project)).number })}`;
    if (!document.querySelector('dialog[open]'))
      showDialog(desk, () => <AnswerDialog place={placeOf(project)} name={name} title={title} />);
  }
  return (
    <li class="project-table card stack gap-2" data-table={id}>
      <header class="row">
        <h3>
          <span class="soft">{group_name}</span> <UserText text={theme} />
        </h3>
        {annulled && <Chip text={t('project_annulled')} />}
        {next !== null && !annulled && (
          <Button act="project-add" label={t('project_add')} icon="plus" tone="quiet" run={() => edit(next, 'what')} />
        )}
      </header>
      {projects.map((project) => (
        <ProjectCard
          key={project.id}
          place={placeOf(project.id)}
          project={project}
          onEdit={(name) => edit(project.id, name)}
        />
      ))}
    </li>
  );
}

/** @param {{place: Place, project: import('./model.js').Project, onEdit: (answer: string) => void}} props */
function ProjectCard({ place, project, onEdit }) {
  const desk = useDesk(),
    { t, i18n, state, perform } = desk;
  const { id, number, base, hidden, gaps, answers } = project;
  const [is_saving, setSaving] = useState(false);
  async function toggleHidden() {
    if (is_saving) return;
    setSaving(true);
    // Answers that were hidden on their own stay hidden.
    await perform(projectCommand(place, { base, set: { hidden: !hidden }, was: {} }));
    setSaving(false);
  }
  function askOrToggle() {
    const vote = hidden ? undefined : voteThatSelected(state, place);
    if (!vote) return toggleHidden();
    return void confirmDialog(desk, {
      name: 'hide-project',
      title: t('project_hide_selected'),
      text: t('project_hide_selected_about', { vote: i18n.pick(vote.title).text }),
      label: t('project_hide'),
      run: toggleHidden,
    });
  }

  const toggle = hidden ? 'show' : 'hide';
  return (
    <div data-project={id} data-state={hidden ? 'hidden' : gaps > 0 ? 'incomplete' : 'complete'}>
      <div class="row small">
        <b>{t('project_n', { n: number })}</b>
        <span class="project-state">
          {t(hidden ? 'project_hidden' : gaps > 0 ? 'project_gaps' : 'project_complete', { n: gaps })}
        </span>
        <Button
          act={`project-${toggle}`}
          label={t(`project_${toggle}`)}
          icon={hidden ? 'eye' : 'hidden'}
          tone="quiet"
          run={askOrToggle}
        />
      </div>
      <div class="project-answers">
        {answers.map((answer) => (
          <AnswerCell
            key={answer.name}
            item={state.items[place.item]}
            answer={answer}
            onClick={() => onEdit(answer.name)}
          />
        ))}
      </div>
    </div>
  );
}

/** @param {{item: Item, answer: import('./model.js').Answer, onClick: () => void}} props */
function AnswerCell({ item, answer: { name, text, written, corrected, translations, hidden }, onClick }) {
  const { t, i18n } = useDesk();
  const marks = [
    answerLabel(i18n, name),
    hidden && t('project_hidden'),
    corrected && t('project_edited'),
    ...Object.keys(translations).map((lang) => languageName(lang)),
  ];
  return (
    <button
      type="button"
      class="project-answer"
      data-answer={name}
      data-gap={!text || undefined}
      data-hidden={hidden || undefined}
      aria-haspopup="dialog"
      onClick={onClick}
    >
      <span class="small soft">{joinFacts(...marks)}</span>
      <bdi class="project-text">{text ? answerText(i18n, item, name, text) : t('project_missing')}</bdi>
      {written !== '' && written !== text && (
        <span class="small soft project-was">
          {t('project_original')} <bdi>{answerText(i18n, item, name, written)}</bdi>
        </span>
      )}
    </button>
  );
}
