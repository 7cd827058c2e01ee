// The administrator's page of workspaces and their access links.

import { useCallback, useEffect, useState } from 'preact/hooks';
import { formatDate } from '../../shared/dates.js';
import { Button } from '../components/button.jsx';
import { LinkText, isLocalOnly } from '../components/link_text.jsx';
import { Menu } from '../components/menu.jsx';
import { Chip, ErrorText, Note } from '../components/text.jsx';
import { openLinkDialog, openRemoveDialog, openRevokeDialog, openWorkspaceDialog } from './access_dialogs.jsx';
import { DEFAULT_WORKSPACE, nameOfWorkspace } from './names.js';
import { PlaceLink } from './navigation.jsx';

/** @typedef {import('../start/admin_api.js').AccessLink} AccessLink */
/** @typedef {import('./access_dialogs.jsx').Context} Context */

/** @param {{page: StartPage}} props */
export function AccessPage({ page }) {
  const { t, api } = page;
  const [links, setLinks] = useState(/** @type {AccessLink[] | null} */ (null));
  const [problem, setProblem] = useState('');
  const reload = useCallback(
    () =>
      Promise.all([api.access.links(), page.load()]).then(
        ([all]) => (setLinks(all), setProblem('')),
        ({ message }) => setProblem(message),
      ),
    [api, page],
  );
  useEffect(() => void reload(), [reload]);
  const context = { page, reload },
    url = links?.find((link) => link.url)?.url;
  return (
    <section class="stack" data-part="access">
      <div class="row start-list-head">
        <h2 class="start-title">{t('access_links')}</h2>
        <PlaceLink page={page} to={{}} class="button button-quiet" data-act="view-workshops">
          {t('all_workshops')}
        </PlaceLink>
        <Button
          act="new-workspace"
          label={t('workspace_new')}
          icon="plus"
          tone="act"
          run={() => openWorkspaceDialog(context)}
        />
      </div>
      <p>{t('access_about')}</p>
      <Note class="start-warning small" text={!!url && isLocalOnly(url) && t('link_local_only')} />
      <ErrorText>{problem}</ErrorText>
      {links &&
        [undefined, ...page.state.workspaces].map((workspace) => (
          <Scope
            key={workspace?.id ?? ''}
            context={context}
            workspace={workspace}
            links={links.filter((link) => link.workspace === workspace?.id)}
          />
        ))}
    </section>
  );
}

/** One workspace, or all of them. @param {{context: Context, workspace?: import('../start/admin_api.js').Workspace, links: AccessLink[]}} props */
function Scope({ context, workspace, links }) {
  const { t, i18n, state } = context.page,
    count = state.workshops?.filter((one) => !workspace || one.workspace === workspace.id).length ?? 0;
  return (
    <section class="card start-workshop stack gap-2" data-scope={workspace?.id ?? 'all'}>
      <div class="row">
        <h3>
          <bdi>{workspace ? nameOfWorkspace(i18n, workspace) : t('workspaces_all')}</bdi>
        </h3>
        <span class="small soft start-grow">{t('workspace_workshops', { n: count })}</span>
        <Button act="new-link" label={t('access_new')} icon="link" run={() => openLinkDialog(context, workspace)} />
        {workspace && (
          <Menu
            act="workspace-menu"
            label={t('start_more')}
            list={[
              {
                act: 'rename-workspace',
                label: t('workspace_rename'),
                run: () => openWorkspaceDialog(context, workspace),
              },
              workspace.id !== DEFAULT_WORKSPACE && {
                act: 'remove-workspace',
                label: t('workspace_remove'),
                run: () => openRemoveDialog(context, workspace),
              },
            ]}
          />
        )}
      </div>
      {links.length > 0 && (
        <ul class="link-list">
          {links.map((link) => (
            <LinkRow key={link.id} context={context} link={link} />
          ))}
        </ul>
      )}
    </section>
  );
}

/** @param {{context: Context, link: AccessLink}} props */
function LinkRow({ context, link }) {
  const { t, i18n } = context.page;
  const revoke = (
    <Button act="revoke-link" label={t('link_revoke')} tone="quiet" run={() => openRevokeDialog(context, link)} />
  );
  return (
    <li data-link={link.id}>
      <p>
        <bdi class="strong">{link.label}</bdi> <Chip text={t(`access_${link.role}`)} />{' '}
        <span class="small soft">
          {t('start_created', { date: formatDate(i18n, link.created, { dateStyle: 'long' }) })}
        </span>
      </p>
      {link.url ? (
        <LinkText name="link" url={link.url}>
          {revoke}
        </LinkText>
      ) : (
        <div class="row">
          <p class="wrong start-grow">{t('access_unfinished')}</p>
          {revoke}
        </div>
      )}
    </li>
  );
}
