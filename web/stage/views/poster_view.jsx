// One project of a working group, as large as a slide, while the group presents it.

import { costText, dateText } from '../../shared/answers.js';
import { inDigits } from '../../shared/numbers.js';
import { costOf, projectsOf, questionsOf } from '../../shared/projects.js';
import { Screen } from '../components/screen.jsx';
import { UserText } from '../components/user_text.jsx';
import { useProjector } from '../context.js';
import { sizesFrom } from '../fit.js';
import { useFit } from '../use_fit.js';
import { Answers } from './answers.jsx';

const LAYOUTS = sizesFrom(4.5);

/** @param {import('../context.js').ViewProps} props */
export function PosterView(props) {
  const { i18n } = useProjector();
  const { item, tally, option } = props.scene,
    project = item && projectsOf(item, tally?.result, i18n.lang).find(({ id }) => id === option),
    fit = useFit([project, item?.params], LAYOUTS);
  if (!item || !project) return null;
  const { sheet } = project,
    cost = costOf(item, sheet.cost),
    texts = {
      ...sheet,
      by: sheet.by && dateText(i18n, sheet.by),
      cost: cost ? costText(i18n, cost, item.params?.money) : '',
    };
  const heading = (
    <p class="heading eyebrow">
      <span class="tag">{i18n.t('table_n', { n: inDigits(project.table, i18n.digits) })}</span>{' '}
      <UserText class="poster-theme" words={i18n.pick(project.theme)} />
    </p>
  );
  return (
    <Screen class="poster" {...props} heading={heading}>
      <div class="fit" ref={fit.ref}>
        <div class="poster-body">
          <h1>
            <bdi>{sheet.what ?? i18n.t('project_n', { n: project.number })}</bdi>
          </h1>
          <Answers
            answers={questionsOf(item)
              .filter((name) => name !== 'what')
              .map((name) => [name, texts[name]])}
          />
        </div>
      </div>
    </Screen>
  );
}
