// A project's earlier updates, the newest first.

import { dateText } from '../../shared/answers.js';
import { localDay } from '../../shared/project_progress.js';
import { useI18n } from '../components/context.js';
import { Disclosure } from '../components/fields.jsx';
import { ProjectText } from '../projects/form_parts.jsx';
import { statusText } from '../projects/progress.js';

/** @param {{project: import('./project_rows.js').Project, open?: boolean}} props */
export function Timeline({ project, open = false }) {
  const i18n = useI18n();
  return (
    <Disclosure act="project-timeline" label={i18n.t('track_timeline')} open={open}>
      <ol class="project-timeline">
        {[...project.timeline].reverse().map(({ at, status, news = '', translations = {} }, index) => (
          <li key={index}>
            <p class="small soft">
              {dateText(i18n, localDay(at))} · {statusText(i18n, status)}
            </p>
            <ProjectText text={translations[i18n.lang] ?? news} />
          </li>
        ))}
      </ol>
    </Disclosure>
  );
}
