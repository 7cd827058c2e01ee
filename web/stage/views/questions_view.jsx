// Audience questions: the top of the list, or one question in large type.

import { textDirection } from '../../shared/text_direction.js';
import { FitList } from '../components/fit_list.jsx';
import { Screen } from '../components/screen.jsx';
import { useProjector } from '../context.js';
import { sizesFrom } from '../fit.js';
import { useFit } from '../use_fit.js';
import { Briefing } from './briefing.jsx';

/** @typedef {import('../context.js').ViewProps} ViewProps */
/** @typedef {import('../../shared/wire.js').Question} Question */

const LISTED_MAX = 6;
const LIST_LAYOUTS = sizesFrom(5, 3.3);
const LARGE_LAYOUTS = sizesFrom(9);

/** @param {Question} question */
const layoutKey = ({ question, text, state, votes }) => [question, text, state, String(votes).length];

/** @param {{question: Question, paging: string}} props */
function Row({ question: { question, text, votes, state }, paging }) {
  const { i18n } = useProjector();
  return (
    <li class={`qa-row panel ${paging}`} data-question={question} data-state={state}>
      <span
        class="qa-votes num"
        data-none={votes === 0 ? '' : undefined}
        role="img"
        aria-label={i18n.t('qa_upvotes', { count: votes })}
      >
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <path d="M12 5l9 13H3z" />
        </svg>
        <b>{i18n.number(votes)}</b>
      </span>
      <p class="qa-text" dir={textDirection(text)}>
        {text}
      </p>
      {state === 'answered' && <span class="tag qa-answered">{i18n.t('qa_answered')}</span>}
    </li>
  );
}

/** @param {ViewProps} props */
export function QuestionsView(props) {
  const { i18n } = useProjector();
  const { scene, state } = props,
    { list = [], more = 0 } = state.questions ?? {},
    top = list.slice(0, LISTED_MAX),
    fit = useFit(top.map(layoutKey), LIST_LAYOUTS),
    unseen = list.length + more - (fit.startsOf()[1] ?? top.length);
  const heading = <Briefing scene={scene} state={state} title={scene.item?.title ?? i18n.t('qa_title')} />,
    status = <p class="standing">{i18n.t(state.stage.questions === 'closed' ? 'qa_closed' : 'qa_invite')}</p>;
  return (
    <Screen class="qa" {...props} heading={heading} status={status}>
      <FitList class="qa-list" fit={fit} page={0} items={top}>
        {(question, paging) => <Row key={question.question} question={question} paging={paging} />}
      </FitList>
      {list.length === 0 && <p class="empty-note">{i18n.t('qa_none')}</p>}
      <p class="qa-more num">{unseen > 0 && i18n.t('qa_more', { count: unseen })}</p>
    </Screen>
  );
}

/** @param {ViewProps} props */
export function QuestionView(props) {
  const { i18n } = useProjector();
  const { item, question: shown } = props.scene,
    questions = shown ? [shown] : [],
    fit = useFit(questions.map(layoutKey), LARGE_LAYOUTS);
  const heading = <h1 class="heading eyebrow">{i18n.pick(item?.title ?? i18n.t('qa_title')).text}</h1>;
  return (
    <Screen class="qa-one" {...props} heading={heading}>
      <FitList class="qa-list" fit={fit} page={0} items={questions}>
        {(question, paging) => <Row key={question.question} question={question} paging={paging} />}
      </FitList>
    </Screen>
  );
}
