// The start page's links to its own views: the list of workspaces, and the tabs for workshops and projects.

import { addressOf } from '../start/start_state.js';
import { DEFAULT_WORKSPACE, nameOfWorkspace } from './names.js';

/** @typedef {Partial<import('../start/start_state.js').Place>} Place */

/** @param {{page: StartPage, to: Place, is_current?: boolean, children: Children} & Record<string, any>} props */
export function PlaceLink({ page, to, is_current, children, ...rest }) {
  /** With a modifier key, the browser opens it in a new tab. @param {MouseEvent} event */
  function go(event) {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    page.go(to);
  }
  return (
    <a href={addressOf(to)} aria-current={is_current ? 'page' : undefined} onClick={go} {...rest}>
      {children}
    </a>
  );
}

/** @param {{page: StartPage}} props */
export function WorkspaceList({ page }) {
  const { t, i18n } = page,
    { workspaces, workshops, place } = page.state,
    view = place.view === 'projects' ? place.view : '';
  const is_used = (/** @type {import('../start/admin_api.js').Workspace} */ { id, name }) =>
    id !== DEFAULT_WORKSPACE || name !== '' || workshops?.some(({ workspace }) => workspace === id);
  return (
    <nav class="start-side" aria-label={t('workspaces')}>
      {[{ id: '', name: t('workspaces_all') }, ...workspaces.filter(is_used)].map((one) => (
        <PlaceLink
          key={one.id}
          page={page}
          to={{ view, workspace: one.id }}
          is_current={place.view !== 'links' && place.workspace === one.id}
          data-workspace={one.id || 'all'}
        >
          <bdi>{nameOfWorkspace(i18n, one)}</bdi>
        </PlaceLink>
      ))}
    </nav>
  );
}

/** @param {{page: StartPage}} props */
export function Tabs({ page }) {
  const { view, workspace } = page.state.place;
  return (
    <nav class="start-tabs" aria-label={page.t('start_views')}>
      <PlaceLink page={page} to={{ workspace }} is_current={view !== 'projects'} data-act="view-workshops">
        {page.t('lobby_list')}
      </PlaceLink>
      <PlaceLink
        page={page}
        to={{ view: 'projects', workspace }}
        is_current={view === 'projects'}
        data-act="view-projects"
      >
        {page.t('projects')}
      </PlaceLink>
    </nav>
  );
}
