import { UserText } from '../components/user_text.jsx';
import { useProjector } from '../context.js';
import { sizesFrom } from '../fitting.js';
import { useFit } from '../use_fit.js';

/** @typedef {import('../../shared/wire.js').Explained} Explained */
/** @typedef {{explained: Explained | undefined, parts: readonly (keyof Explained)[]}} Props */

const LAYOUTS = sizesFrom(4.5);

/** The server's sentences about a result, each beside its question, on one page. It fills its parent. @param {Props} props */
export function Explanation({ explained, parts }) {
  const { i18n } = useProjector();
  const answers = parts
      .filter((part) => explained?.[part])
      .map((part) => ({ part, words: i18n.pick(explained?.[part]) })),
    fit = useFit(answers, LAYOUTS);
  return (
    <div class="fit explained" ref={fit.ref}>
      <dl class="explained-list">
        {answers.map(({ part, words }) => (
          <div key={part} class="explained-part" data-part={part}>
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
