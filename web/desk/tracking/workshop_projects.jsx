// The projects page of one workshop, for whoever has its console's key: /desk/482913?view=projects.

import { render } from 'preact';
import { useState } from 'preact/hooks';
import { nameTab } from '../../shared/tab.js';
import { Icon } from '../components/button.jsx';
import { HostContext, useI18n } from '../components/context.js';
import { LanguageSelect, UserText } from '../components/text.jsx';
import { createAdminApi } from '../start/admin_api.js';
import { ProjectsPage } from './projects_page.jsx';

const EVERYTHING = { workspace: '', workshop: '' };

/** @param {{root: HTMLElement, code: string, key: string, i18n: I18n}} place */
export function openWorkshopProjects({ root, code, key, i18n }) {
  const api = createAdminApi(i18n, key);
  function draw() {
    document.body.dataset.view = 'projects';
    nameTab(i18n.t('projects'));
    render(
      <HostContext.Provider value={{ i18n }}>
        <Page api={api} access={{ code, keys: { facilitator: key } }} />
      </HostContext.Provider>,
      root,
    );
  }
  i18n.subscribe(draw);
  draw();
}

/** @param {{api: import('../start/admin_api.js').AdminApi, access: import('../start/admin_api.js').Access}} props */
function Page({ api, access }) {
  const { t } = useI18n();
  const [[workshop], setWorkshops] = useState(/** @type {import('./project_rows.js').ProjectList[]} */ ([]));
  return (
    <div class="start stack">
      <header class="start-head row">
        <a class="button button-quiet" href={location.pathname + location.hash} data-act="back-to-console">
          <Icon name="back" />
          {t('page_desk')}
        </a>
        <h1>
          {t('projects')} <UserText class="soft" text={workshop?.title} />
        </h1>
        <LanguageSelect />
      </header>
      <main class="start-main stack">
        <ProjectsPage
          api={api}
          only={access.code}
          workspaces={[]}
          place={EVERYTHING}
          accessTo={() => access}
          onLoad={setWorkshops}
        />
      </main>
    </div>
  );
}
