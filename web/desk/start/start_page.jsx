// The start page: the workshops on this server, the form that creates one, the connection check and the desktop app's
// controls. It needs the admin key.

import { render } from 'preact';
import { useState } from 'preact/hooks';
import { nameTab } from '../../shared/tab.js';
import { cleanPasted } from '../../shared/text_input.js';
import { IconButton } from '../components/button.jsx';
import { HostContext, useI18n } from '../components/context.js';
import { TextField } from '../components/fields.jsx';
import { Mark } from '../components/mark.jsx';
import { ErrorText, LanguageSelect, Note } from '../components/text.jsx';
import { ConnectionBar } from './connection_check.jsx';
import { AppButtons, AppFooter, StoppedPage } from './desktop_app.jsx';
import { NewWorkshop } from './new_workshop.jsx';
import { OpenFileButton } from './open_file.jsx';
import { createStartPage } from './start_state.js';
import { WorkshopList } from './workshop_list.jsx';

/** @typedef {ReturnType<typeof import('../../shared/theme.js').createTheme>} Theme */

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
    { workshops, app, connection, problem, is_gone } = page.state,
    is_dark = theme.current === 'dark';
  function toggleTheme() {
    theme.toggle();
    page.change({});
  }
  return (
    <div class="start stack">
      <header class="start-head row">
        <Mark />
        <h1>{t('lobby')}</h1>
        {workshops && <OpenFileButton page={page} />}
        {app && <AppButtons page={page} />}
        <LanguageSelect />
        <IconButton
          act="theme"
          label={t(is_dark ? 'theme_light' : 'theme_dark')}
          icon={is_dark ? 'sun' : 'moon'}
          run={toggleTheme}
        />
      </header>
      <main class="start-main stack">
        <ErrorText>{problem}</ErrorText>
        <p class="wrong" role="alert" data-part="server-gone">
          {is_gone && t('server_gone')}
        </p>
        {connection && !is_gone && <ConnectionBar page={page} status={connection} />}
        {app?.keeps_awake === false && (
          <Note class="start-warning small" data-part="may-sleep" text={t('app_may_sleep')} />
        )}
        {!workshops && <KeyForm />}
        {!!workshops?.length && <WorkshopList page={page} workshops={workshops} />}
        {workshops && <NewWorkshop api={page.api} is_first={workshops.length === 0} />}
      </main>
      {app && <AppFooter app={app} />}
    </div>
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
