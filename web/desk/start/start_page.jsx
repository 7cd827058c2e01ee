// The start page: workshops, projects and access links, the connection check and the desktop app's controls. It needs the admin
// key or an access link, and shows what that allows.

import { render } from 'preact';
import { useState } from 'preact/hooks';
import { nameTab } from '../../shared/tab.js';
import { cleanPasted } from '../../shared/text_input.js';
import { HostContext, useI18n } from '../components/context.js';
import { TextField } from '../components/fields.jsx';
import { HelpLink } from '../components/help_link.jsx';
import { useRefresh } from '../components/hooks.js';
import { Mark } from '../components/mark.jsx';
import { Menu } from '../components/menu.jsx';
import { Chip, ErrorText, LanguageSelect, Note } from '../components/text.jsx';
import { SamplePanel, otherSamples } from '../sample/start_panel.jsx';
import { ProjectsPage } from '../tracking/projects_page.jsx';
import { AccessPage } from '../workspaces/access_page.jsx';
import { nameOfWorkspace } from '../workspaces/names.js';
import { Tabs, WorkspaceList } from '../workspaces/navigation.jsx';
import { openAddressDialog } from './address_dialog.jsx';
import { ConnectionBar } from './connection_check.jsx';
import { AppButtons, AppFooter, StoppedPage } from './desktop_app.jsx';
import { NewWorkshop } from './new_workshop.jsx';
import { OpenFileButton } from './open_file.jsx';
import { createStartPage } from './start_state.js';
import { WorkshopList, compareButton, isSample } from './workshop_list.jsx';

/** @typedef {ReturnType<typeof import('../../shared/theme.js').createTheme>} Theme */

/** Up to this many workshops are listed beside the form. More get a list of their own, with search and comparison. */
const FEW_WORKSHOPS = 3;

/** @param {StartPage} page */
const hasSeveral = ({ state: { workshops, workspaces, role } }) =>
  role === 'viewer' ||
  workspaces.length > 1 ||
  (workshops ?? []).filter((one) => !isSample(one)).length > FEW_WORKSHOPS;

/** @param {{root: HTMLElement, key: string, i18n: I18n, theme: Theme}} place */
export function openStartPage({ root, key, i18n, theme }) {
  const page = createStartPage(i18n, key);
  page.subscribe(() => {
    const { has_quit } = page.state;
    document.body.dataset.view = has_quit ? 'stopped' : 'lobby';
    nameTab(i18n.t(has_quit ? 'app_stopped' : 'lobby'));
    render(
      <HostContext.Provider value={page}>
        {has_quit ? <StoppedPage /> : <Page page={page} theme={theme} />}
      </HostContext.Provider>,
      root,
    );
  });
  // Without a list, the problem is fetched again in the new language.
  i18n.subscribe(() => (page.state.workshops ? page.change({}) : page.load()));
  // The Back button restores the page as it was before a workshop was created.
  addEventListener('pageshow', ({ persisted }) => void (persisted && page.load()));
  void page.load();
}

/** @param {{page: StartPage, theme: Theme}} props */
function Page({ page, theme }) {
  const { t } = page,
    { workshops, workspaces, role, label, app, can_back_up, connection, problem, is_gone } = page.state,
    is_dark = theme.current === 'dark',
    few = hasSeveral(page) || page.state.place.view === 'projects' ? [] : (workshops ?? []),
    has_side = !!workshops && workspaces.length > 1;
  useRefresh(page.refresh);
  function toggleTheme() {
    theme.toggle();
    page.change({});
  }
  return (
    <div class={has_side ? 'start stack start-wide' : 'start stack'} data-role={workshops ? role : undefined}>
      <header class="start-head row">
        <Mark />
        <h1>
          {t('sawt')} <span class="start-tagline soft">{t('start_tagline')}</span>
        </h1>
        {workshops && role !== 'admin' && <Chip data-part="link" text={t(`access_as_${role}`, { label })} />}
        {can_back_up && <AppButtons page={page} />}
        <HelpLink topic="start" />
        <LanguageSelect />
        <Menu
          act="start-menu"
          label={t('console_menu')}
          list={[
            few.some((one) => one.group_work) && {
              act: 'view-projects',
              label: t('projects'),
              run: () => page.go({ view: 'projects' }),
            },
            compareButton(page, few),
            workshops &&
              role === 'admin' && {
                act: 'access-links',
                label: t('access_links'),
                run: () => page.go({ view: 'links' }),
              },
            ...(workshops && role === 'admin' ? otherSamples(page) : []),
            { act: 'theme', label: t(is_dark ? 'theme_light' : 'theme_dark'), run: toggleTheme },
          ]}
        >
          {workshops && role !== 'viewer' && <OpenFileButton page={page} />}
        </Menu>
      </header>
      {has_side && <WorkspaceList page={page} />}
      <main class="start-main stack">
        <ErrorText>{problem}</ErrorText>
        <p class="wrong" role="alert" data-part="server-gone">
          {is_gone && t('server_gone')}
        </p>
        {connection && !is_gone && page.state.place.view === '' && (
          <ConnectionBar
            page={page}
            status={connection}
            onSetAddress={() => openAddressDialog(page, page.api, connection)}
          />
        )}
        {app?.keeps_awake === false && (
          <Note class="start-warning small" data-part="may-sleep" text={t('app_may_sleep')} />
        )}
        {!workshops && location.pathname.startsWith('/desk') && <KeyForm />}
        {workshops && <Content page={page} all={workshops} />}
      </main>
      {app && <AppFooter app={app} />}
    </div>
  );
}

/** @param {{page: StartPage, all: Listed[]}} props */
function Content({ page, all }) {
  const { t, i18n, api } = page,
    { workspaces, role, place } = page.state;
  if (place.view === 'links' && role === 'admin') return <AccessPage page={page} />;
  const workshops = all.filter((one) => !place.workspace || one.workspace === place.workspace),
    shown = workspaces.length === 1 ? workspaces[0] : workspaces.find(({ id }) => id === place.workspace),
    is_projects = place.view === 'projects',
    has_sample = role === 'admin' && !is_projects && !place.workspace,
    has_several = hasSeveral(page),
    is_new = !has_several && all.every(isSample),
    list = !is_projects && workshops.length > 0 && (
      <WorkshopList key={place.workspace} page={page} workshops={workshops} has_tools={has_several} />
    ),
    // Someone with one laptop has only the unnamed default workspace.
    heading = shown ? (workspaces.length > 1 || shown.name) && nameOfWorkspace(i18n, shown) : t('workspaces_all');
  return (
    <>
      {heading && (
        <h2 class="start-title" data-part="workspace">
          <bdi>{heading}</bdi>
        </h2>
      )}
      {(is_projects || (has_several && all.some((one) => one.group_work))) && <Tabs page={page} />}
      {is_projects && (
        <ProjectsPage
          api={api}
          workspaces={workspaces}
          place={place}
          onChooseWorkshop={(workshop) => page.go({ ...place, workshop })}
          accessTo={role === 'viewer' ? undefined : (code) => all.find((one) => one.code === code)}
        />
      )}
      {has_several && list}
      {!is_projects && role === 'viewer' && workshops.length === 0 && <p class="soft">{t('start_empty')}</p>}
      {!is_projects && role !== 'viewer' && (
        <NewWorkshop page={page} is_first={all.length === 0}>
          {has_sample && is_new && <SamplePanel page={page} />}
          {!has_several && !is_new && list}
        </NewWorkshop>
      )}
      {is_new && list}
      {has_sample && !is_new && <SamplePanel page={page} />}
    </>
  );
}

/** Without the right key in the address, it can be typed, or the whole link pasted. */
function KeyForm() {
  const { t } = useI18n();
  const [key, setKey] = useState('');
  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    location.hash = `key=${cleanPasted(key).replace(/^.*#key=/u, '')}`;
  }
  return (
    <form class="start-form card stack" onSubmit={submit}>
      <div class="start-create row">
        <TextField label={t('admin_key')} name="key" dir="ltr" spellcheck={false} value={key} onChange={setKey} />
        <button class="button button-act" type="submit" data-act="unlock">
          {t('unlock')}
        </button>
      </div>
      {location.hostname === '127.0.0.1' && <p>{t('unlock_desktop')}</p>}
    </form>
  );
}
