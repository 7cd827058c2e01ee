// Moderates audience questions, beside the current item, so that the clicker keeps working.

import { useEffect, useRef, useState } from 'preact/hooks';
import { textDirection } from '../../shared/text_direction.js';
import { Button, Segmented } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Checkbox } from '../components/fields.jsx';
import { keyboardFocus } from '../components/old_browsers.js';
import { ErrorText } from '../components/text.jsx';
import { heldOrder, rankedIds } from './question_list.js';

/** @typedef {import('../../shared/wire.js').QuestionState} QuestionState */

/** @type {QuestionState[]} */
const STATES = ['pending', 'approved', 'answered', 'hidden'];

/** The label of a button that opens the panel, with the number of waiting questions. @param {Desk} desk @param {string} key */
export function labelWithPending({ i18n, state }, key) {
  const pending = state.questions?.pending ?? 0;
  return pending > 0 ? `${i18n.t(key)} (${i18n.number(pending)})` : i18n.t(key);
}

export function QuestionsPanel() {
  const { t, state, perform } = useDesk();
  const enable = (/** @type {string} */ mode) => () => perform({ do: 'questions', mode });
  return (
    <section class="qa" aria-label={t('qa_title')}>
      {state.stage.questions ? (
        <Moderation />
      ) : (
        <div class="qa-intro stack gap-2">
          <p>{t('qa_intro')}</p>
          <Button act="qa-enable" label={t('qa_enable')} tone="act" run={enable('moderated')} />
          <Button act="qa-enable-open" label={t('qa_enable_open')} run={enable('open')} />
        </div>
      )}
      <p class="soft qa-log">{t('qa_log')}</p>
    </section>
  );
}

function Moderation() {
  const desk = useDesk(),
    { t, i18n, state, perform } = desk,
    { stage } = state,
    { questions } = desk.questions;
  const [filter, setFilter] = useState(
    /** @type {QuestionState} */ (stage.questions === 'moderated' ? 'pending' : 'approved'),
  );
  const list = useRef(/** @type {HTMLOListElement | null} */ (null)),
    order = useRef(/** @type {number[]} */ ([]));
  useEffect(() => void desk.questions.refresh(state.questions));
  // Rows must not move under a pointer. A finger gives no warning before it lands, so on a touch screen they move only on request.
  const is_held =
      matchMedia('(pointer: coarse)').matches ||
      list.current?.matches(':hover') ||
      list.current?.contains(keyboardFocus()),
    ranked = rankedIds(questions, filter),
    by_id = new Map(questions.map((one) => [one.question, one]));
  order.current = is_held ? heldOrder(order.current, ranked) : ranked;
  const rows = order.current.flatMap((id) => by_id.get(id) ?? []),
    is_projected = stage.view === 'questions';
  /** @param {QuestionState} to */
  function reorder(to) {
    order.current = [];
    setFilter(to);
    desk.change({});
  }
  /** @param {string} mode */
  async function setMode(mode) {
    if (mode !== stage.questions && (await perform({ do: 'questions', mode })).done && mode !== 'closed')
      reorder(mode === 'open' ? 'approved' : 'pending');
  }
  /** @param {string} key of the label @param {string} off the mode that turning it off sets */
  function modeSwitch(key, off) {
    const is_on = stage.questions !== off,
      to = is_on ? off : 'moderated';
    return <Checkbox role="switch" act={`qa-mode-${to}`} label={t(key)} checked={is_on} onChange={() => setMode(to)} />;
  }
  return (
    <>
      {desk.role === 'facilitator' && (
        <div class="qa-switches small" role="group" aria-label={t('qa_mode')}>
          {modeSwitch('qa_accepting', 'closed')}
          {stage.questions !== 'closed' && modeSwitch('qa_approve_first', 'open')}
        </div>
      )}
      <Segmented
        label={t('qa_filter')}
        list={STATES.map((each) => ({
          act: `qa-filter-${each}`,
          label: t(`qa_state_${each}`),
          detail: i18n.number(questions.filter((question) => question.state === each).length),
          on: filter === each,
          run: () => reorder(each),
        }))}
      />
      <div class="qa-tools">
        {desk.role === 'facilitator' && (
          <Button
            act={is_projected ? 'qa-leave' : 'qa-project'}
            label={t(is_projected ? 'qa_leave' : 'qa_project')}
            icon="wall"
            tone="quiet"
            run={() => perform({ do: 'show', view: !is_projected ? 'questions' : stage.item ? 'item' : 'join' })}
          />
        )}
        <Button
          act="qa-reorder"
          label={t('qa_reorder')}
          icon="round"
          tone="quiet"
          off={order.current.join() === ranked.join()}
          run={() => reorder(filter)}
        />
      </div>
      {rows.length === 0 && <p class="soft small qa-empty">{t('qa_none')}</p>}
      <ol
        ref={list}
        class="qa-list stack gap-2"
        tabindex={0}
        aria-label={t('qa_title')}
        onPointerLeave={() => desk.change({})}
      >
        {rows.map((row) => (
          <Question key={row.question} {...row} has_left={row.state !== filter} />
        ))}
      </ol>
      <ErrorText>{desk.questions.problem}</ErrorText>
    </>
  );
}

/** A row has the same four buttons in every state, so that its height never changes. @param {import('../../shared/wire.js').Question & {has_left: boolean}} props */
function Question({ question, text, votes, state, has_left }) {
  const desk = useDesk(),
    { t, perform } = desk,
    { stage } = desk.state;
  const is_projected = stage.view === 'questions' && stage.question === question;
  const moderate = (/** @type {QuestionState} */ to) => perform({ do: 'moderate', question, state: to });
  async function show() {
    if (state !== 'pending' || (await moderate('approved')).done)
      await perform({ do: 'show', view: 'questions', ...(!is_projected && { question }) });
  }
  return (
    <li
      class="qa-row box"
      data-question={question}
      data-state={state}
      data-left={has_left || undefined}
      data-projected={is_projected || undefined}
    >
      <p class="qa-text" dir={textDirection(text)} id={`question-${question}`}>
        {text}
      </p>
      <p class="qa-facts small soft">
        {t(is_projected ? 'on_stage' : `qa_state_${state}`)} · {t('qa_votes', { votes })}
      </p>
      <div class="qa-actions" role="group" aria-labelledby={`question-${question}`}>
        <Button act="qa-approve" label={t('qa_approve')} off={state === 'approved'} run={() => moderate('approved')} />
        {desk.role === 'facilitator' && (
          <Button act="qa-show" label={t('qa_show')} on={is_projected} off={state === 'hidden'} run={show} />
        )}
        <Button
          act="qa-answered"
          label={t('qa_answered')}
          off={state !== 'approved'}
          run={() => moderate('answered')}
        />
        <Button act="qa-hide" label={t('qa_hide')} off={state === 'hidden'} run={() => moderate('hidden')} />
      </div>
    </li>
  );
}
