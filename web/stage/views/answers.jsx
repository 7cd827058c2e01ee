import { useProjector } from '../context.js';

/**
 * A project's answers, each with its question. Missing ones are marked.
 * @param {{answers: [name: string, text: string | undefined][]}} props
 */
export function Answers({ answers }) {
  const { i18n } = useProjector();
  return (
    <dl class="answers">
      {answers.map(([name, text]) => (
        <div key={name} data-answer={name} data-missing={text ? undefined : ''}>
          <dt>{i18n.t(`plan_${name}`)}</dt>
          <dd>
            <bdi>{text || i18n.t('plan_missing')}</bdi>
          </dd>
        </div>
      ))}
    </dl>
  );
}
