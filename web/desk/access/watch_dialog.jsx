// A workshop's watch links: the projector's view, read-only. The console and the start page both open this.

import { useCallback, useEffect, useState } from 'preact/hooks';
import { Button, CopyButton, ExternalLink } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { Dialog, confirmDialog, showDialog } from '../components/dialog.jsx';
import { SelectField, TextField } from '../components/fields.jsx';
import { LinkText, isLocalOnly } from '../components/link_text.jsx';
import { ErrorText, Note } from '../components/text.jsx';
import { LABEL_LENGTH_MAX } from '../workspaces/access_dialogs.jsx';

/** @typedef {{token: string, label: string, item?: string, url: string, online_url?: string}} WatchLink */
/** @typedef {{links: WatchLink[], votes: {id: string, title: T}[]}} WatchLinks */
/** @typedef {import('../start/admin_api.js').AdminApi} AdminApi */

/** @param {import('../components/context.js').Host} host @param {AdminApi} api @param {string} code */
export const openWatchDialog = (host, api, code) => void showDialog(host, () => <WatchDialog api={api} code={code} />);

/** HTML for a website. @param {string} url @param {string} title */
function embedCode(url, title) {
  const escaped = (/** @type {string} */ text) => text.replace(/[&"<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  return `<iframe src="${escaped(url)}" title="${escaped(title)}" width="960" height="540" style="max-width:100%;height:auto;aspect-ratio:16/9;border:0"></iframe>`;
}

/** @param {{api: AdminApi, code: string}} props */
function WatchDialog({ api, code }) {
  const i18n = useI18n(),
    { t } = i18n;
  const [{ links, votes }, setAll] = useState(/** @type {WatchLinks} */ ({ links: [], votes: [] }));
  const [problem, setProblem] = useState('');
  const [label, setLabel] = useState('');
  const [item, setItem] = useState('');
  const reload = useCallback(
    () => api.watchLinks.list(code).then(setAll, ({ message }) => setProblem(message)),
    [api, code],
  );
  useEffect(() => void reload(), [reload]);

  async function add() {
    await api.watchLinks.add(code, { label, ...(item && { item }) });
    setLabel('');
    await reload();
    return false;
  }
  /** @param {WatchLink} link */
  const revoke = ({ token, label: name }) =>
    confirmDialog(
      { i18n },
      {
        name: 'revoke-watch-link',
        title: t('link_revoke_title', { label: name }),
        text: t('watch_revoke_about'),
        label: t('link_revoke'),
        tone: 'danger',
        run: () => api.watchLinks.revoke(code, token).finally(reload),
      },
    );
  /** @param {string | undefined} id */
  function scopeOf(id) {
    const vote = votes.find((one) => one.id === id);
    if (!id) return t('watch_follows');
    return vote ? t('watch_only', { title: i18n.pick(vote.title).text }) : t('watch_vote_gone');
  }

  return (
    <Dialog
      name="watch-links"
      title={t('watch_links')}
      submit="add-watch-link"
      actions={[{ act: 'add-watch-link', label: t('link_create'), tone: 'act', run: add }]}
    >
      <p>{t('watch_about')}</p>
      <ErrorText>{problem}</ErrorText>
      {links.length > 0 && (
        <ul class="link-list">
          {links.map((link) => (
            <WatchRow key={link.token} link={link} scope={scopeOf(link.item)} onRevoke={() => revoke(link)} />
          ))}
        </ul>
      )}
      <TextField
        label={t('watch_label')}
        name="watch-label"
        placeholder={t('watch_label_hint')}
        maxlength={LABEL_LENGTH_MAX}
        value={label}
        onChange={setLabel}
      />
      <SelectField
        label={t('watch_shows')}
        name="watch-item"
        options={['', ...votes.map(({ id }) => id)].map((id) => [id, scopeOf(id)])}
        value={item}
        onChange={setItem}
      />
    </Dialog>
  );
}

/** @param {{link: WatchLink, scope: string, onRevoke: () => unknown}} props */
function WatchRow({ link: { token, label, url, online_url }, scope, onRevoke }) {
  const { t } = useI18n();
  return (
    <li data-watch={token}>
      <p>
        <bdi class="strong">{label}</bdi> <span class="small soft">{scope}</span>
      </p>
      <LinkText name="watch" url={url} />
      {online_url && <Note text={t('watch_online')} />}
      {online_url && <LinkText name="watch-online" url={online_url} />}
      {!online_url && url.startsWith('http:') && (
        <Note text={t(isLocalOnly(url) ? 'link_local_only' : 'watch_same_network')} />
      )}
      <div class="row">
        <ExternalLink act="visit-watch" label={t('visit')} href={`/watch/${token}`} />
        <CopyButton name="embed" label={t('watch_embed')} text={embedCode(online_url ?? url, label)} />
        <Button act="revoke-watch-link" label={t('link_revoke')} tone="quiet" run={onRevoke} />
      </div>
    </li>
  );
}
