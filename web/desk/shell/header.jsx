// The workshop's title, the modes, and the tools of the current one.

import { useMemo } from 'preact/hooks';
import { nearby } from '../../shared/page_keys.js';
import { randomId } from '../../shared/random_id.js';
import { ChecklistButton } from '../checklist/checklist.jsx';
import { Button, ExternalLink, Icon, Segmented } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { joinCode } from '../components/format.js';
import { HelpLink } from '../components/help_link.jsx';
import { Menu } from '../components/menu.jsx';
import { Chip, LanguageSelect, UserText } from '../components/text.jsx';
import { SaveStatus, UndoButtons } from '../prepare/prepare.jsx';
import { isWorkshopTitle } from '../present/question.js';
import { createAdminApi, openWorkshop } from '../start/admin_api.js';
import { savedHome } from '../start/home.js';
import { onlyVote } from '../state/ui.js';
import { openTranslations } from '../translations/table.jsx';
import { modesOf, switchMode } from './mode.js';
import { useIsPhone } from './use_is_phone.js';

/** A shorter loss of the connection is not worth a message. */
const LOST_MS = 3000;

export function Header() {
  const desk = useDesk(),
    { t, i18n, ui, theme, dialogs } = desk,
    { workshop, pages } = desk.state;
  const is_preparing = ui.mode === 'prepare',
    is_remote = useIsPhone() && ui.mode === 'present',
    repeats_question = ['present', 'results'].includes(ui.mode) && isWorkshopTitle(desk, onlyVote(desk.state)),
    home = savedHome();
  const rehearsal_id = useMemo(randomId, []); // a double click creates one rehearsal
  async function rehearse() {
    await desk.editor.flush();
    await createAdminApi(i18n, home?.key ?? '')
      .copy({ copy: desk.code, id: rehearsal_id, rehearsal: true })
      .then(openWorkshop, ({ message }) => desk.notices.refuse(message));
  }
  const modes = modesOf(desk).map((mode) => ({
    act: `mode-${mode}`,
    label: t(`mode_${mode}`),
    on: mode === ui.mode,
    run: () => switchMode(desk, mode),
  }));
  return (
    <header class="head row">
      <div class="head-start">
        {home && (
          <a
            class="icon-button"
            href={home.path}
            data-act="all-workshops"
            aria-label={t('all_workshops')}
            title={t('all_workshops')}
          >
            <Icon name="back" />
          </a>
        )}
        <h1 class={repeats_question ? 'visually-hidden' : 'head-title ellipsis'}>
          <UserText text={workshop?.title} />
        </h1>
        {workshop?.sample && <Chip class="chip-sample" text={t(workshop.rehearsal ? 'rehearsal' : 'sample')} />}
        <span class="chip chip-kept" role="status">
          {ui.link.phase !== 'open' && ui.link.lost_ms >= LOST_MS ? t('reconnecting') : null}
        </span>
        {is_preparing && <SaveStatus />}
      </div>
      {!is_remote && <Segmented label={t('modes')} list={modes} />}
      <div class="head-end">
        {is_preparing ? (
          <>
            <UndoButtons />
            <ChecklistButton />
            <Button act="workshop" label={t('settings')} run={dialogs.workshop} />
          </>
        ) : (
          <button
            type="button"
            class="button"
            data-act="addresses"
            title={t('addresses')}
            aria-haspopup="dialog"
            onClick={dialogs.addresses}
          >
            <span class="join-label soft">{t('join_code')}</span>
            <bdi class="code join-code">{joinCode(desk)}</bdi>
          </button>
        )}
        <Menu
          act="console-menu"
          label={t('console_menu')}
          list={[
            ...(is_remote ? modes : []),
            !is_preparing && { act: 'workshop', label: t('workshop_form'), icon: 'pencil', run: dialogs.workshop },
            (workshop?.languages.length ?? 0) > 1 && {
              act: 'translations',
              label: t('translations'),
              icon: 'list',
              run: () => openTranslations(desk),
            },
            is_preparing && { act: 'cards', label: t('voting_cards'), icon: 'qr', run: dialogs.cards },
            !workshop?.self_paced && {
              act: 'print-ballots',
              label: t('paper_print'),
              icon: 'list',
              run: dialogs.printBallots,
            },
            home && !workshop?.rehearsal && { act: 'rehearse', label: t('rehearse'), icon: 'play', run: rehearse },
            { act: 'links', label: t('addresses'), icon: 'link', run: dialogs.addresses },
            ['present', 'results'].includes(ui.mode) && {
              act: 'privacy',
              label: t('privacy'),
              icon: 'hidden',
              on: ui.hidden,
              run: () => desk.change({ hidden: !ui.hidden }),
            },
            {
              act: 'theme',
              label: t(theme.current === 'dark' ? 'theme_light' : 'theme_dark'),
              icon: theme.current === 'dark' ? 'sun' : 'moon',
              run: () => [theme.toggle(), desk.change({})],
            },
            { act: 'full', label: t('key_full'), icon: 'full', run: () => desk.commands.run('full') },
            { act: 'keys', label: t('keys_title'), icon: 'keys', run: dialogs.keys },
          ]}
        >
          <ExternalLink
            act="open-stage"
            class="button button-quiet"
            label={t('page_stage')}
            href={nearby(pages?.stage)}
          />
          <ExternalLink
            act="open-records"
            class="button button-quiet"
            label={t('page_records')}
            href={nearby(pages?.records)}
          />
          <HelpLink topic={ui.mode} />
          <LanguageSelect />
        </Menu>
      </div>
    </header>
  );
}
