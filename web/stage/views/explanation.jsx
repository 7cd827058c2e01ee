import { UserText } from '../components/user_text.jsx';
import { usePage, useProjector } from '../context.js';
import { sizesFrom } from '../fit.js';
import { pageClass, useFit } from '../use_fit.js';

/** @typedef {import('../../shared/wire.js').Explained} Explained */
/** @typedef {{explained: Explained | undefined, parts: readonly (keyof Explained)[]}} Props */

const LAYOUTS = sizesFrom(4.5);

/** @param {Props} props */
function useAnswers({ explained, parts }) {
  const { i18n } = useProjector();
  const answers = parts
    .filter((part) => explained?.[part])
    .map((part) => ({ part, words: i18n.pick(explained?.[part]) }));
  return { answers, fit: useFit(answers, LAYOUTS) };
}

/** @param {ReturnType<typeof useAnswers> & {page?: number}} props without a `page`, the list is not split */
function AnswerList({ answers, fit, page }) {
  const { i18n } = useProjector();
  return (
    <div class="fit explained" ref={fit.ref}>
      <dl class={page === undefined ? 'explained-list' : 'explained-list fit-items'}>
        {answers.map(({ part, words }, at) => (
          <div key={part} class={`explained-part ${pageClass(fit.startsOf(), page ?? 0, at)}`} data-part={part}>
            <dt>{i18n.t(`why_${part}`)}</dt>
            <dd>
              <UserText words={words} />
            </dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

/** The server's sentences about a result, each beside its question, on one page. It fills its parent. @param {Props} props */
export const Explanation = (props) => <AnswerList {...useAnswers(props)} />;

/** The same on as many pages as legible type needs. @param {Props} props */
export function PagedExplanation(props) {
  const { answers, fit } = useAnswers(props);
  return <AnswerList answers={answers} fit={fit} page={usePage(fit.pages)} />;
}
